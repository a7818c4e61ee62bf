package maelstrom

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"
)

// ErrNotSent means that a request did not leave the client. Such a request has no effect.
var ErrNotSent = errors.New("the request was not sent")

// Client calls the nodes of a cluster. It must not be used by several goroutines at a time.
type Client struct {
	name string
	hub  *hubLink
	last int64 // msg_id of the last request
}

// NewClient connects a client to the hub. Its name (c1, c2, …) must be unique in the cluster. The caller
// must call Close.
func NewClient(ctx context.Context, hub, cluster, name string) (*Client, error) {
	link, err := joinHub(ctx, hub, cluster, name)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrNotSent, err)
	}
	return &Client{name: name, hub: link}, nil
}

// Close closes the connection.
func (c *Client) Close() error { return c.hub.Close() }

// Call sends a request with these fields to a node, and returns the body of the response. An error that the node sent is an [*Error].
// After any other error the client must be closed.
func (c *Client) Call(ctx context.Context, node string, request map[string]any) (json.RawMessage, error) {
	if err := ctx.Err(); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrNotSent, err)
	}
	stop := context.AfterFunc(ctx, func() { _ = c.hub.SetDeadline(time.Unix(1, 0)) }) // unblocks the reader
	defer stop()
	c.last++
	request["msg_id"] = c.last
	if err := c.hub.send(newMessage(c.name, node, request)); err != nil {
		return nil, err
	}
	for stray := ""; ; {
		m, err := c.hub.next()
		if ctx.Err() != nil {
			return nil, fmt.Errorf("%s did not respond%s: %w", node, stray, ctx.Err())
		}
		if err != nil {
			return nil, err
		}
		h := m.header()
		if h.InReplyTo == nil || *h.InReplyTo > c.last || *h.InReplyTo < 1 {
			stray = fmt.Sprintf(" (it sent %.200s, but a response must have the number %d as its in_reply_to)", m.Body, c.last)
		}
		if h.InReplyTo == nil || *h.InReplyTo != c.last {
			continue // a response to an earlier request, or a duplicate response
		}
		if h.Type != typeError {
			return m.Body, nil
		}
		failure := &Error{}
		if err := json.Unmarshal(m.Body, failure); err != nil {
			return nil, fmt.Errorf("%s sent an error that cannot be read: %s", node, m.Body)
		}
		return nil, failure
	}
}
