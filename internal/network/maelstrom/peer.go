package maelstrom

import (
	"context"
	"fmt"
	"net"
	"sync/atomic"
	"time"

	"whitewater/pkg/wire"
)

const (
	methodHello = "hello" // asks whether the other relay can be reached
	emptyMap    = 0x80    // in MessagePack

	helloTimeout = time.Second
	writeTimeout = 10 * time.Second
	redial       = 20 * time.Millisecond
)

// peer sends messages to another relay.
type peer struct {
	address string
	queue   chan []byte
	allUp   *atomic.Bool // a client has called, so all nodes have started
}

// put queues a frame. If the queue is full, the frame is lost.
func (p *peer) put(frame []byte) {
	select {
	case p.queue <- frame:
	default:
	}
}

// send sends what is queued until ctx ends. While the other relay may not have started yet, messages wait. Later, a message is
// lost if there is no connection.
func (p *peer) send(ctx context.Context) error {
	var c *peerConn
	defer func() { c.close() }()
	for reached := false; ; {
		select {
		case <-ctx.Done():
			return nil
		case frame := <-p.queue:
			if c.isGone() {
				c.close()
				c = p.dial(ctx)
			}
			for !reached && !p.allUp.Load() && ctx.Err() == nil {
				if reached = c.hello(ctx); !reached {
					c.close()
					c = p.dialAgain(ctx)
				}
			}
			c.write(frame)
		}
	}
}

// dialAgain pauses and then dials, because the other relay may still be starting.
func (p *peer) dialAgain(ctx context.Context) *peerConn {
	select {
	case <-ctx.Done():
		return nil
	case <-time.After(redial):
		return p.dial(ctx)
	}
}

// peerConn is a connection to another relay. A nil *peerConn means that there is no connection.
type peerConn struct {
	conn     net.Conn
	answered chan struct{} // closed with the first response
	gone     chan struct{} // closed when the connection has ended
}

func (p *peer) dial(ctx context.Context) *peerConn {
	ctx, cancel := context.WithTimeout(ctx, helloTimeout)
	defer cancel()
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", p.address)
	if err != nil {
		return nil
	}
	c := &peerConn{conn: conn, answered: make(chan struct{}), gone: make(chan struct{})}
	go c.discard()
	return c
}

// discard reads the responses, which only show that the other relay is running.
func (c *peerConn) discard() {
	defer close(c.gone)
	in := wire.NewScanner(c.conn, limits)
	for first := true; ; first = false {
		if _, err := in.Next(); err != nil {
			return
		}
		if first {
			close(c.answered)
		}
	}
}

// hello reports whether the other relay responds.
func (c *peerConn) hello(ctx context.Context) bool {
	if c == nil {
		return false
	}
	c.write(wire.AppendRequest(nil, 0, methodHello, []byte{emptyMap}))
	select {
	case <-c.answered:
		return true
	case <-c.gone:
	case <-time.After(helloTimeout):
	case <-ctx.Done():
	}
	return false
}

// write sends a frame, or closes the connection if that fails.
func (c *peerConn) write(frame []byte) {
	if c == nil {
		return
	}
	err := c.conn.SetWriteDeadline(time.Now().Add(writeTimeout))
	if err == nil {
		_, err = c.conn.Write(frame)
	}
	if err != nil {
		_ = c.conn.Close() // the message is lost
	}
}

func (c *peerConn) isGone() bool {
	if c == nil {
		return true
	}
	select {
	case <-c.gone:
		return true
	default:
		return false
	}
}

// close closes the connection and waits for its goroutine.
func (c *peerConn) close() {
	if c != nil {
		_ = c.conn.Close() // nobody waits for a response
		<-c.gone
	}
}

// serve receives messages from another relay until the connection ends.
func (r *relay) serve(ctx context.Context, conn net.Conn) {
	in := wire.NewScanner(conn, limits)
	for {
		frame, err := in.Next()
		if err != nil || frame.Kind != wire.Request {
			return
		}
		if hello := frame.Method == methodHello && len(frame.Body) == 1; !hello { // a program's "hello" is longer: it has fieldSrc
			m, err := decode(r.options.ID, frame.Body)
			if err != nil {
				fmt.Fprintf(r.options.Stderr, "harness: lost a message of type %s: %v\n", frame.Method, err)
				return
			}
			r.put(ctx, m)
		}
		if _, err := conn.Write(wire.AppendEmptyResponse(nil, frame.ID)); err != nil {
			return
		}
	}
}
