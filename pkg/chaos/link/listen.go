package link

import (
	"context"
	"errors"
	"net"
	"syscall"
	"time"

	"whitewater/pkg/chaos/event"
	"whitewater/pkg/chaos/socket"
)

// Serve starts one goroutine that calls accept for each connection in turn, until ln is closed. accept owns the connection.
func (n *Network) Serve(ln *net.TCPListener, accept func(*net.TCPConn)) {
	n.wg.Go(func() {
		for {
			client, err := ln.AcceptTCP()
			switch {
			case err == nil:
				accept(client)
			case isShortage(err):
				n.Logger.Warn("cannot accept", "address", ln.Addr(), "err", err)
				select {
				case <-n.ctx.Done():
				case <-time.After(20 * time.Millisecond): // until a descriptor is free
				}
			case errors.Is(err, syscall.ECONNABORTED):
			default:
				return
			}
		}
	})
}

func isShortage(err error) bool {
	return errors.Is(err, syscall.EMFILE) || errors.Is(err, syscall.ENFILE) || errors.Is(err, syscall.ENOBUFS) || errors.Is(err, syscall.ENOMEM)
}

// Go runs f in a goroutine for which Close waits. f must return soon after ctx ends. Call Go only from Serve's accept callback.
func (n *Network) Go(f func(ctx context.Context)) { n.wg.Go(func() { f(n.ctx) }) }

// Refuse resets a connection for which there is no link, and publishes the reason.
func (n *Network) Refuse(client *net.TCPConn, caller *event.Caller, reason string) {
	n.Events.Publish(event.Event{Kind: event.ConnectionRefused},
		event.ConnectionDetail{Client: client.RemoteAddr().String(), Caller: caller, Reason: reason, Reset: true})
	socket.Reset(client)
}

// ResetMoved resets the open connections whose client process now belongs to another link, as reported by `moved`. It does not wait for the
// connections.
func (l *Link) ResetMoved(moved func(event.Caller) bool) {
	for _, c := range l.open() {
		if c.caller != nil && moved(*c.caller) && c.close(true, reasonSource) {
			l.metrics.reset.Inc()
		}
	}
}
