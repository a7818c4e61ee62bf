package transport

import (
	"bytes"
	"context"
	"io"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"whitewater/pkg/wire"
)

// narrowNet is a network in memory, for virtual time. Like chaosproxy, it limits the requests of each connection.
type narrowNet struct {
	rate         int // bytes per second
	buffered     int // how many requests a connection accepts while it delivers another one
	ports        map[string]*port
	stalledUntil atomic.Int64 // in Unix nanoseconds; large requests stand still until then
	relays       sync.WaitGroup
}

// port is one node's listener and dialler.
type port struct {
	net      *narrowNet
	id       string
	incoming chan net.Conn
	closed   chan struct{}
	once     sync.Once

	bytes atomic.Int64 // of all requests to this node
	deaf  atomic.Bool  // requests to this node are dropped
	lose  atomic.Bool  // the next large request to this node is dropped
}

type namedConn struct {
	net.Conn
	dialler string
}

func (p *port) Addr() net.Addr { return &net.UnixAddr{Name: p.id} }

func (p *port) Close() error {
	p.once.Do(func() { close(p.closed) })
	return nil
}

func (p *port) Accept() (net.Conn, error) {
	select {
	case conn := <-p.incoming:
		return conn, nil
	case <-p.closed:
		return nil, net.ErrClosed
	}
}

// RemoteAddr names the node that has dialled.
func (c namedConn) RemoteAddr() net.Addr { return &net.UnixAddr{Name: c.dialler} }

// dialler implements Security, which is how a Transport gets other connections than TCP.
type dialler struct{ from *port }

func (dialler) Accept(_ context.Context, conn net.Conn) (net.Conn, string, error) {
	return conn, conn.RemoteAddr().String(), nil
}

func (d dialler) Dial(_ context.Context, _, address string) (net.Conn, error) {
	n := d.from.net
	to := n.ports[address]
	client, near := net.Pipe()
	far, server := net.Pipe()
	select {
	case to.incoming <- namedConn{server, d.from.id}:
	case <-to.closed:
		return nil, net.ErrClosed
	}
	queue := make(chan []byte, n.buffered)
	n.relays.Go(func() { to.enqueue(near, queue) })
	n.relays.Go(func() { n.deliver(queue, far) })
	n.relays.Go(func() {
		_, _ = io.Copy(near, far)
		_ = near.Close()
	})
	return client, nil
}

func (p *port) enqueue(from net.Conn, queue chan<- []byte) {
	defer close(queue)
	scanner := wire.NewScanner(from, wire.Limits{})
	for {
		frame, err := scanner.Next()
		if err != nil {
			return
		}
		p.bytes.Add(int64(len(frame.Raw)))
		lost := len(frame.Raw) > 10_000 && p.lose.Swap(false)
		if !lost && !p.deaf.Load() {
			queue <- bytes.Clone(frame.Raw)
		}
	}
}

func (n *narrowNet) deliver(queue <-chan []byte, to net.Conn) {
	defer to.Close()
	for frame := range queue {
		for piece := range slices.Chunk(frame, n.rate/10) {
			time.Sleep(time.Duration(len(piece)) * time.Second / time.Duration(n.rate))
			if len(frame) > 10_000 {
				time.Sleep(time.Until(time.Unix(0, n.stalledUntil.Load())))
			}
			_, _ = to.Write(piece) // after an error, the queue must still be emptied
		}
	}
}
