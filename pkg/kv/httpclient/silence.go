package httpclient

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"sync/atomic"
	"time"
)

// ErrSilent is wrapped by errors about a node that accepts connections but does not answer, such as a frozen process.
var ErrSilent = errors.New("the node does not answer")

// probe checks that a node answers within c.Silence. It sends "OPTIONS *", which an HTTP server answers by itself, without a token.
// It returns only errors that make the node unreachable. The request that follows reports all others.
func (c *Client) probe(ctx context.Context, node *url.URL) error {
	limited, cancel := context.WithTimeout(ctx, c.Silence)
	defer cancel()
	request := &http.Request{Method: http.MethodOptions, URL: &url.URL{Scheme: node.Scheme, Host: node.Host, Opaque: "*"}, Header: http.Header{}}
	response, err := c.http.Do(request.WithContext(limited))
	switch {
	case err == nil:
		_ = response.Body.Close() // any answer is enough
	case ctx.Err() == nil && limited.Err() != nil:
		return fmt.Errorf("%w within %v at %s", ErrSilent, c.Silence, node.Host)
	case Unreachable(err):
		return err
	}
	return nil
}

// watched sends a request, and ends it with ErrSilent if the node stops answering before the response's body is closed. A fixed timeout
// would also end requests that are only slow, such as a change of members or a large backup.
func (c *Client) watched(request *http.Request) (*http.Response, error) {
	ctx, end := context.WithCancelCause(request.Context())
	body := &watchedBody{end: end}
	go func() {
		for {
			select {
			case <-time.After(c.Silence / 4):
			case <-ctx.Done():
				return
			}
			before := body.received.Load() // a download can fill the link and delay the probe
			if err := c.probe(ctx, request.URL); errors.Is(err, ErrSilent) && body.received.Load() == before {
				end(err)
			}
		}
	}()
	response, err := c.http.Do(request.WithContext(ctx))
	if err != nil {
		end(nil)
		return nil, err
	}
	body.ReadCloser, response.Body = response.Body, body
	return response, nil
}

// watchedBody counts the bytes of a response, and ends the probes when it is closed.
type watchedBody struct {
	io.ReadCloser
	end      context.CancelCauseFunc
	received atomic.Int64
}

func (b *watchedBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	b.received.Add(int64(n))
	return n, err
}

func (b *watchedBody) Close() error {
	defer b.end(nil)
	return b.ReadCloser.Close()
}
