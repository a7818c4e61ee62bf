package wire

import (
	"net"
	"sync"
)

// Conn is one connection of a Server, as the registered RPC methods see it.
type Conn struct {
	socket net.Conn // as accepted
	conn   net.Conn // as ServerOptions.Authenticate returned it
	client string
	done   chan struct{}

	mu      sync.Mutex // guards the fields below
	cause   error      // why the connection ended; nil while it is open
	left    uint64     // the highest seq that has called Leave
	waiting map[uint64]chan struct{}
}

// Arriver is implemented by the argument (a pointer) of an RPC method that needs to know the order in which requests arrived.
//
// The server calls Arrived for one request at a time, before the request's method starts. seq counts from 1 on each connection, and counts
// only requests whose arguments implement Arriver. Arrived must not block.
type Arriver interface {
	Arrived(conn *Conn, seq uint64)
}

// RemoteAddr returns the peer's network address. It does not identify the caller.
func (c *Conn) RemoteAddr() net.Addr { return c.socket.RemoteAddr() }

// Client returns the name that ServerOptions.Authenticate has returned, or "".
func (c *Conn) Client() string { return c.client }

// Done is closed when no more requests can arrive over the connection. Responses may still be sent.
func (c *Conn) Done() <-chan struct{} { return c.done }

// Enter blocks until all requests with a lower seq have called Leave. net/rpc runs the requests of a connection
// concurrently; with Enter and Leave a method handles them in order of arrival. Every request that has a seq must call
// both, or the later ones block forever.
func (c *Conn) Enter(seq uint64) {
	c.mu.Lock()
	if c.left+1 >= seq {
		c.mu.Unlock()
		return
	}
	turn := make(chan struct{})
	if c.waiting == nil {
		c.waiting = make(map[uint64]chan struct{})
	}
	c.waiting[seq] = turn
	c.mu.Unlock()
	<-turn
}

// Leave lets the request after seq enter.
func (c *Conn) Leave(seq uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.left = seq
	if turn, ok := c.waiting[seq+1]; ok {
		delete(c.waiting, seq+1)
		close(turn)
	}
}

// close closes the connection at once.
func (c *Conn) close(cause error) {
	c.setCause(cause)
	_ = c.socket.Close() // it fails only if the connection is closed already
}

// setCause records why the connection ends. It returns the first cause recorded.
func (c *Conn) setCause(cause error) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.cause == nil {
		c.cause = cause
	}
	return c.cause
}
