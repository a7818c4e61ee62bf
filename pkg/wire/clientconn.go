package wire

import (
	"context"
	"fmt"
	"net"
	"net/rpc"
	"runtime"
	"slices"
	"time"
)

// clientConn is one connection of a Client, from before its dial until its end. Its goroutine dials, and then gives the
// queued calls to net/rpc in order. A goroutine of net/rpc reads the responses. Client.mu guards all fields.
type clientConn struct {
	client *Client
	socket net.Conn // nil until the dial has succeeded
	queue  []*Call
	wake   chan struct{} // capacity 1: receives when a call was queued
}

// dialLocked creates the connection for new calls. They are queued while it dials.
func (c *Client) dialLocked() {
	c.conn = &clientConn{client: c, wake: make(chan struct{}, 1)}
	c.options.Metrics.State(Connecting)
	c.wg.Go(c.conn.run)
}

func (cc *clientConn) addLocked(call *Call) {
	call.conn = cc
	cc.queue = append(cc.queue, call)
	select {
	case cc.wake <- struct{}{}:
	default:
	}
}

// removeLocked removes call from the queue. It returns false if call is not in it.
func (cc *clientConn) removeLocked(call *Call) bool {
	i := slices.Index(cc.queue, call)
	if i >= 0 {
		cc.queue = slices.Delete(cc.queue, i, i+1)
	}
	return i >= 0
}

// take returns the next queued call, or nil.
func (cc *clientConn) take() *Call {
	cc.client.mu.Lock()
	defer cc.client.mu.Unlock()
	if len(cc.queue) == 0 {
		return nil
	}
	call := cc.queue[0]
	cc.queue[0] = nil
	cc.queue = cc.queue[1:]
	return call
}

func (cc *clientConn) run() {
	c := cc.client
	conn, err := c.dial()
	c.options.Metrics.Dialed(err)
	if err != nil {
		cc.end(fmt.Errorf("dial: %w", err), false)
		return
	}
	c.mu.Lock()
	cc.socket = conn
	if c.conn == cc {
		c.options.Metrics.State(Connected)
	}
	c.mu.Unlock()
	c.options.Logger.Debug("connected", "peer", c.options.Address)
	cc.serve(conn)
}

func (c *Client) dial() (net.Conn, error) {
	ctx, cancel := context.WithTimeout(c.ctx, c.options.DialTimeout)
	defer cancel()
	return c.options.Dial(ctx, c.options.Address)
}

// serve sends calls over conn until it is closed.
func (cc *clientConn) serve(conn net.Conn) {
	codec := newClientCodec(conn, cc.client)
	stop := context.AfterFunc(cc.client.ctx, func() { _ = codec.Close() })
	defer stop()
	client := rpc.NewClientWithCodec(codec)
	for {
		calls := 0
		for call := cc.take(); call != nil; call = cc.take() {
			client.Go(call.method, call, call, call.done)
			calls++
		}
		codec.flush()
		select {
		case <-cc.wake:
			if calls > 1 || cc.client.isBusy() {
				runtime.Gosched() // lets runnable goroutines add their requests to the same write
			}
		case <-codec.done:
			cc.end(codec.ended())
			return
		}
	}
}

// end fails the calls that are still queued. "worked" says whether the connection has received a response.
func (cc *clientConn) end(cause error, worked bool) {
	c := cc.client
	c.options.Logger.Debug("disconnected", "peer", c.options.Address, "err", cause)
	c.mu.Lock()
	queue := cc.queue
	cc.queue = nil
	if c.conn == cc {
		c.conn = nil
		c.backOffLocked(cause, worked)
	}
	err := unreachable(cause)
	if c.closed {
		err = ErrClientClosed
	}
	c.mu.Unlock()
	for _, call := range queue {
		call.releaseEncoder()
		call.fail(err)
	}
}

// backOffLocked chooses the time of the next dial: at once after a connection that worked, otherwise after a random
// wait ("full jitter"), so that many clients that lose the same peer do not dial it at the same time.
func (c *Client) backOffLocked(cause error, worked bool) {
	if worked {
		c.failures = 0
		c.options.Metrics.State(Idle)
		return
	}
	limit := c.options.BackoffMin
	for range c.failures {
		if limit *= 2; limit >= c.options.BackoffMax {
			limit = c.options.BackoffMax
			break
		}
	}
	c.failures++
	c.lastErr = cause
	c.retryAt = c.options.Now().Add(time.Duration(c.options.Rand.Int64N(int64(limit) + 1)))
	c.options.Metrics.State(Backoff)
}
