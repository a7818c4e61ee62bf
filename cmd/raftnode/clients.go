package main

import (
	"net"
	"sync"

	"whitewater/pkg/kv/api"
	"whitewater/pkg/wire"
)

// maxClients limits the connections that use the binary client protocol or have not sent anything yet. HTTP connections do not count.
const maxClients = 16384

// serveClients serves both the binary client protocol and HTTP on the client port. The first byte of a connection shows which protocol it
// uses.
func (n *node) serveClients() error {
	web := &handover{Listener: n.http, conns: make(chan net.Conn), closed: make(chan struct{})}
	n.calls = wire.NewServer(wire.ServerOptions{
		Limits:   wire.Limits{MaxFrameBytes: n.config.kv.MaxKeyBytes + n.config.kv.MaxValueBytes + 4<<10, MaxValues: 64},
		MaxConns: maxClients, MaxInflight: 4096,
		Authenticate: api.AdmitAny(n.config.kv.Tokens), Other: web.give, Logger: n.logger,
	})
	if err := n.calls.Register(api.Service, n.service.Calls()); err != nil {
		return err
	}
	n.server = newHTTPServer(n.service, n.config.kv.MaxKeyBytes, n.logger)
	n.loops.Go(func() { n.ended("client", n.calls.Serve(n.http)) })
	n.loops.Go(func() { n.ended("http", n.server.Serve(web)) })
	n.closers = append(n.closers, n.calls.Close, n.server.Close)
	return nil
}

// handover is the listener of the HTTP server. Its Accept returns the connections that the wire server passes to handover.give.
type handover struct {
	net.Listener // only Addr is used
	conns        chan net.Conn
	close        sync.Once
	closed       chan struct{}
}

func (h *handover) give(conn net.Conn) {
	select {
	case h.conns <- conn:
	case <-h.closed:
		_ = conn.Close() // nothing was written
	}
}

// Accept implements net.Listener.
func (h *handover) Accept() (net.Conn, error) {
	select {
	case conn := <-h.conns:
		return conn, nil
	case <-h.closed:
		return nil, net.ErrClosed
	}
}

// Close implements net.Listener.
func (h *handover) Close() error {
	h.close.Do(func() { close(h.closed) })
	return nil
}
