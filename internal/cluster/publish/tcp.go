package publish

import (
	"context"
	"io"
	"net"
	"sync"

	"whitewater/internal/base/sleep"
	"whitewater/internal/system"
)

func (f *Forwarder) serveStreams(ctx context.Context, socket net.Listener, p system.PublishedPort) {
	for ctx.Err() == nil {
		if client, err := socket.Accept(); err == nil {
			f.running.Go(func() { f.connect(ctx, client, p) })
		} else {
			_ = sleep.For(ctx, errorPause)
		}
	}
}

// connect copies both directions until each has ended. A failure reaches the other side as a reset, so that it cannot look like the end of
// a complete reply.
func (f *Forwarder) connect(ctx context.Context, client net.Conn, p system.PublishedPort) {
	node, err := f.dial(ctx, p.Protocol, p.Node, p.Target)
	if err != nil {
		reset(client)
		return
	}
	defer context.AfterFunc(ctx, func() { reset(client, node) })()
	pass := func(to, from net.Conn) {
		if _, err := io.Copy(to, from); err != nil {
			reset(client, node)
		} else if stream, ok := to.(*net.TCPConn); ok {
			_ = stream.CloseWrite() // the other direction notices a broken connection
		}
	}
	var replies sync.WaitGroup
	replies.Go(func() { pass(client, node) })
	pass(node, client)
	replies.Wait()
	_, _ = client.Close(), node.Close() // they may have been reset
}

// reset ends connections, which may be closed already.
func reset(all ...net.Conn) {
	for _, conn := range all {
		if stream, ok := conn.(*net.TCPConn); ok {
			_ = stream.SetLinger(0)
		}
		_ = conn.Close()
	}
}
