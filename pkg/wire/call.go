package wire

import (
	"context"
	"errors"
	"fmt"
	"net/rpc"
	"sync"
	"time"
)

// keptEncoder is the largest encoder buffer that is kept for later requests.
const keptEncoder = 2 << 20

// Call is a call in flight. Its Wait must be called exactly once.
type Call struct {
	client  *Client
	ctx     context.Context
	method  string
	reply   any
	sent    func()
	started time.Time
	conn    *clientConn    // nil if the call failed before it was queued
	done    chan *rpc.Call // receives one value: net/rpc's result, or nil if the call failed earlier (see err)
	err     error
	// badReply is the error from decoding the reply, stored here because net/rpc keeps only the text of an error.
	// The codec sets badReply before the result is sent on done.
	badReply error

	mu        sync.Mutex // guards the fields below
	encoder   *encoder   // holds the request until it is written
	codec     *clientCodec
	id        uint64 // request id; valid once codec is set
	abandoned bool
}

// encode encodes args now, so that the application may change them once Client.Go returns.
func (c *Call) encode(args any) error {
	if err := c.ctx.Err(); err != nil {
		return err
	}
	if len(c.method) == 0 || len(c.method) > maxMethodBytes {
		return fmt.Errorf("%w: the method's name has %d bytes; allowed are 1 to %d", ErrUnencodable, len(c.method), maxMethodBytes)
	}
	c.encoder = c.client.encoders.Get().(*encoder)
	return c.encoder.encode(args)
}

// Wait blocks until the call ends. If the context ends first, Wait abandons the call but leaves the connection open.
// Nothing is written to the reply after Wait returns.
func (c *Call) Wait() error {
	var ended *rpc.Call
	select {
	case ended = <-c.done:
	case <-c.ctx.Done():
		c.abandon()
		ended = <-c.done
	}
	err := c.result(ended)
	c.client.finish(c, err)
	return err
}

// abandon ends the call early: c.done soon receives a value, even if the peer never replies.
func (c *Call) abandon() {
	if c.client.dequeue(c) {
		c.releaseEncoder()
		c.fail(c.ctx.Err())
		return
	}
	c.mu.Lock()
	c.abandoned = true
	codec, id := c.codec, c.id
	c.mu.Unlock()
	if codec != nil {
		codec.late.add(id, c)
		codec.abandon(id)
	}
}

// begin records that codec will now write the call as request id. It returns false if the call has been abandoned.
func (c *Call) begin(codec *clientCodec, id uint64) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.abandoned {
		return false
	}
	c.codec, c.id = codec, id
	return true
}

// releaseEncoder returns the encoder to the pool. It is called by the goroutine that took the call out of the queue.
func (c *Call) releaseEncoder() {
	c.mu.Lock()
	e := c.encoder
	c.encoder = nil
	c.mu.Unlock()
	if e != nil && cap(e.buf) <= keptEncoder {
		c.client.encoders.Put(e)
	}
}

// fail ends a call that net/rpc has not received.
func (c *Call) fail(err error) {
	c.err = err
	c.done <- nil
}

// result returns the error for the caller.
func (c *Call) result(ended *rpc.Call) error {
	var err error
	switch {
	case ended == nil:
		err = c.err
	case ended.Error == nil:
		return nil
	case c.badReply != nil:
		err = c.badReply
	default:
		err = c.translate(ended.Error)
	}
	return fmt.Errorf("call %s on %s: %w", c.method, c.client.options.Address, err)
}

// translate converts an error of net/rpc to one of this package's.
func (c *Call) translate(err error) error {
	if remote, ok := errors.AsType[rpc.ServerError](err); ok {
		if c.ctx.Err() != nil && remote == abandonedText {
			return c.ctx.Err()
		}
		return c.client.options.Codes.decode(string(remote))
	}
	c.mu.Lock()
	codec, abandoned := c.codec, c.abandoned
	c.mu.Unlock()
	if codec == nil { // the request was not written
		switch {
		case abandoned:
			return c.ctx.Err()
		case c.client.ctx.Err() != nil:
			return ErrClientClosed
		}
		return unreachable(err)
	}
	if cause, _ := codec.ended(); cause != nil {
		err = cause
	}
	return fmt.Errorf("%w: %w", ErrConnectionClosed, err)
}
