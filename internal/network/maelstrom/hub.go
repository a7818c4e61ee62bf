package maelstrom

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net"
	"sync"
	"time"
)

const (
	typeError = "error"
	typeJoin  = "join" // the first message of a connection: src is the name of the node or client, dest the cluster

	// keptEmpty is how long a cluster without members is kept. Its services must keep their data while all nodes are down.
	keptEmpty = 10 * time.Minute
)

// Hub carries messages between the nodes, the clients and the services of clusters. A message cannot leave its cluster.
type Hub struct {
	listener net.Listener
	ctx      context.Context // ends with Close
	cancel   context.CancelFunc
	wg       sync.WaitGroup // goroutines

	mu       sync.Mutex // guards clusters
	clusters map[string]*cluster
}

// NewHub returns a hub that listens on a loopback port. The caller must call Close.
func NewHub() (*Hub, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, fmt.Errorf("listen for Maelstrom's nodes: %w", err)
	}
	h := &Hub{listener: listener, clusters: map[string]*cluster{}}
	h.ctx, h.cancel = context.WithCancel(context.Background())
	h.wg.Go(func() { acceptAll(h.ctx, listener, &h.wg, h.serve) })
	return h, nil
}

// Address returns host:port.
func (h *Hub) Address() string { return h.listener.Addr().String() }

// Close closes all connections.
func (h *Hub) Close() error {
	h.cancel()
	err := h.listener.Close()
	h.wg.Wait()
	return err
}

// acceptAll serves each connection in a goroutine of wg, until the listener is closed. A connection is closed when serve returns or its
// context ends.
func acceptAll(ctx context.Context, listener net.Listener, wg *sync.WaitGroup, serve func(context.Context, net.Conn)) {
	for ctx.Err() == nil {
		conn, err := listener.Accept()
		if errors.Is(err, net.ErrClosed) {
			return
		}
		if err != nil { // for example no file descriptors are left
			time.Sleep(redial)
			continue
		}
		wg.Go(func() {
			ctx, cancel := context.WithCancel(ctx)
			defer cancel()
			wg.Go(func() {
				<-ctx.Done()
				_ = conn.Close() // unblocks the reader; messages that are still queued are lost
			})
			serve(ctx, conn)
		})
	}
}

// serve handles the connection of a client or a relay until it ends.
func (h *Hub) serve(ctx context.Context, conn net.Conn) {
	in := newReader(conn)
	hello, err := in.next()
	if err != nil || hello.header().Type != typeJoin {
		return
	}
	m := newMember(hello.Src)
	m.put(newMessage(hello.Dest, m.name, map[string]any{"type": typeJoin + "_ok"})) // queued first, but sent only after the join
	c := h.cluster(hello.Dest)
	c.join(m)
	defer c.leave(m)
	h.wg.Go(func() { m.write(ctx, conn, nil) })
	for {
		message, err := in.next()
		if err != nil {
			return
		}
		c.send(message)
	}
}

// cluster returns the cluster with a name, which is made at its first use.
func (h *Hub) cluster(name string) *cluster {
	h.mu.Lock()
	defer h.mu.Unlock()
	c, ok := h.clusters[name]
	if !ok {
		maps.DeleteFunc(h.clusters, func(_ string, old *cluster) bool { return old.emptyFor() > keptEmpty })
		c = &cluster{members: map[string]*member{}, services: newServices(), changed: time.Now()}
		h.clusters[name] = c
	}
	return c
}
