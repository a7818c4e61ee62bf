package maelstrom

import (
	"context"
	"errors"
	"fmt"
	"net"
	"sync"
	"time"
)

const (
	typeError = "error"
	typeJoin  = "join" // the first message of a connection: src is the name of the node or client, dest the cluster

	outgoing     = 1024 // messages that can wait for one member; further ones are lost
	writeTimeout = 10 * time.Second
)

// Hub carries messages between the nodes, the clients and the services of clusters. A message cannot leave its cluster.
type Hub struct {
	listener net.Listener
	ctx      context.Context // ends with Close
	cancel   context.CancelFunc
	wg       sync.WaitGroup // goroutines

	mu       sync.Mutex // guards the clusters and everything in them
	clusters map[string]*cluster
}

// cluster contains the members and the services of one cluster. It is kept until the hub closes, so that services keep their data when all
// members have left.
type cluster struct {
	members  map[string]*member
	services map[string]service
}

// member is a node or a client that is connected to the hub.
type member struct {
	name string
	out  chan Message
}

// NewHub returns a hub that listens on a loopback port. The caller must call Close.
func NewHub() (*Hub, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, fmt.Errorf("listen for Maelstrom's nodes: %w", err)
	}
	h := &Hub{listener: listener, clusters: map[string]*cluster{}}
	h.ctx, h.cancel = context.WithCancel(context.Background())
	h.wg.Go(h.accept)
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

func (h *Hub) accept() {
	for {
		conn, err := h.listener.Accept()
		if h.ctx.Err() != nil || errors.Is(err, net.ErrClosed) {
			if err == nil {
				_ = conn.Close() // nothing was written
			}
			return
		}
		if err != nil { // for example no file descriptors are left
			select {
			case <-h.ctx.Done():
			case <-time.After(10 * time.Millisecond):
			}
			continue
		}
		h.wg.Go(func() { h.serve(conn) })
	}
}

// serve handles one connection until it ends.
func (h *Hub) serve(conn net.Conn) {
	ctx, cancel := context.WithCancel(h.ctx)
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })() // unblocks the reader; messages that are still queued are lost
	defer cancel()
	in := newReader(conn)
	hello, err := in.next()
	if err != nil || hello.header().Type != typeJoin {
		return
	}
	m := &member{name: hello.Src, out: make(chan Message, outgoing)}
	m.put(newMessage(hello.Dest, m.name, map[string]any{"type": typeJoin + "_ok"})) // queued first, but sent only after the join
	c := h.join(hello.Dest, m)
	defer h.leave(c, m)
	h.wg.Go(func() {
		defer cancel()
		m.write(ctx, conn)
	})
	for {
		message, err := in.next()
		if err != nil {
			return
		}
		h.carry(c, message)
	}
}

// write writes the messages for a member until ctx ends or the connection fails.
func (m *member) write(ctx context.Context, conn net.Conn) {
	for {
		select {
		case <-ctx.Done():
			return
		case message := <-m.out:
			if conn.SetWriteDeadline(time.Now().Add(writeTimeout)) != nil {
				return
			}
			if _, err := conn.Write(message.line()); err != nil {
				return
			}
		}
	}
}

// join adds a member to a cluster. A restarted node replaces its earlier process, which has the same name.
func (h *Hub) join(name string, m *member) *cluster {
	h.mu.Lock()
	defer h.mu.Unlock()
	c, ok := h.clusters[name]
	if !ok {
		c = &cluster{members: map[string]*member{}, services: newServices()}
		h.clusters[name] = c
	}
	c.members[m.name] = m
	return c
}

func (h *Hub) leave(c *cluster, m *member) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if c.members[m.name] == m {
		delete(c.members, m.name)
	}
}

// carry delivers a message to a member or a service.
func (h *Hub) carry(c *cluster, m Message) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if to, ok := c.members[m.Dest]; ok {
		to.put(m)
		return
	}
	request, from := m.header(), c.members[m.Src]
	if request.MsgID == nil || request.InReplyTo != nil || from == nil {
		return // no reply is expected, or the sender has disconnected
	}
	body := (&Error{CodeNodeNotFound, m.Dest + " is not connected"}).body()
	if s, ok := c.services[m.Dest]; ok {
		body = s.handle(m.Src, m.Body)
	}
	body["in_reply_to"] = *request.MsgID
	from.put(newMessage(m.Dest, m.Src, body))
}

// put queues a message for a member. If the queue is full, the message is lost.
func (m *member) put(message Message) {
	select {
	case m.out <- message:
	default:
	}
}
