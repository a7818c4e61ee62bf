package maelstrom

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"os"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"
)

// waiting is the capacity of the message queues of a program and of each peer. If a peer's queue is full, new messages are lost.
const waiting = 1 << 14

// AnswerTime is how long a program may take to start and answer its first messages. On a busy machine that takes seconds.
const AnswerTime = 30 * time.Second

// Ready is the line that a relay prints once its program has answered the "init" message.
const Ready = "ready"

// relayClient is the name under which a relay itself calls its program.
const relayClient = "c0"

// RelayOptions configure RunRelay. Topology, Args and Messages are optional.
type RelayOptions struct {
	ID       string            // name of the node
	Listen   string            // host:port for other relays
	Peers    map[string]string // the address under which this relay reaches each other node
	Hub      string            // host:port
	Cluster  string            // name of the cluster at the hub
	Topology bool              // send the program a topology message
	Program  string            // path
	Args     []string          // arguments of the program
	Stdout   io.Writer         // receives the line Ready
	Stderr   io.Writer         // receives what the program writes to its standard error
	Messages io.Writer         // receives each message of the program as a line of JSON; nil: none
}

// relay runs a program as its child process and carries the program's messages.
type relay struct {
	options  RelayOptions
	nodes    []string // names of all nodes, sorted
	program  *program
	peers    map[string]*peer
	hub      *hubLink
	services []string     // names of the hub's services
	answers  chan Message // the program's answers to the relay's own requests
}

// RunRelay runs a program until ctx ends. It returns an error earlier if, for example, the program ends or writes a line that is not a
// message.
func RunRelay(ctx context.Context, o RelayOptions) error {
	// The kernel kills the program when the thread that started it ends, so this goroutine keeps its thread.
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	r := &relay{options: o, peers: map[string]*peer{}, services: Services(), answers: make(chan Message, 1)}
	r.nodes = slices.Sorted(maps.Keys(o.Peers))
	r.nodes = append(r.nodes, o.ID)
	slices.Sort(r.nodes)
	listener, err := net.Listen("tcp", o.Listen)
	if err != nil {
		return fmt.Errorf("listen for other nodes: %w", err)
	}
	defer context.AfterFunc(ctx, func() { _ = listener.Close() })()
	if r.hub, err = joinHub(ctx, o.Hub, o.Cluster, o.ID); err != nil {
		return errors.Join(err, listener.Close())
	}
	if r.program, err = startProgram(o); err != nil {
		return errors.Join(err, listener.Close(), r.hub.Close())
	}
	return r.run(ctx, cancel, listener)
}

// Try checks that a program works. It starts the program as the only node of a cluster, and stops it once it is ready. Only the options
// Hub, Cluster and Program are required.
func Try(ctx context.Context, o RelayOptions) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	o.ID, o.Listen, o.Stdout, o.Stderr = "n1", "127.0.0.1:0", callback(cancel), io.Discard
	return RunRelay(ctx, o)
}

// callback is a writer that calls a function.
type callback func()

func (call callback) Write(b []byte) (int, error) {
	call()
	return len(b), nil
}

// run carries messages until one of its goroutines fails or ctx ends.
func (r *relay) run(ctx context.Context, cancel context.CancelCauseFunc, listener net.Listener) error {
	var wg sync.WaitGroup
	part := func(work func(context.Context) error) {
		wg.Go(func() {
			if err := work(ctx); err != nil {
				cancel(err)
			}
		})
	}
	for node, address := range r.options.Peers {
		p := &peer{address: address, queue: make(chan []byte, waiting)}
		r.peers[node] = p
		part(p.send)
	}
	// Queue "init" before anything else can be queued, because a program expects it as its first message.
	r.program.put(ctx, r.request(map[string]any{"type": "init", "msg_id": 1, "node_id": r.options.ID, "node_ids": r.nodes}))
	part(func(ctx context.Context) error { return r.accept(ctx, listener, &wg) })
	part(r.fromHub)
	part(r.program.feed)
	part(r.fromProgram)
	part(r.start)
	<-ctx.Done()
	err := errors.Join(listener.Close(), r.hub.Close())
	if errors.Is(err, net.ErrClosed) {
		err = nil
	}
	cause := context.Cause(ctx)
	r.program.end(errors.Is(cause, errEnded))
	wg.Wait()
	if !errors.Is(cause, context.Canceled) {
		return r.program.explain(cause)
	}
	return err
}

// request returns a message from the relay to its program.
func (r *relay) request(body map[string]any) Message {
	return newMessage(relayClient, r.options.ID, body)
}

// start waits for the answer to "init", sends the topology if the program needs it, and then prints that the node is ready.
func (r *relay) start(ctx context.Context) error {
	if err := r.awaitAnswer(ctx, "init"); err != nil {
		return err
	}
	if r.options.Topology {
		r.program.put(ctx, r.request(map[string]any{"type": "topology", "msg_id": 2, "topology": Grid(r.nodes)}))
		if err := r.awaitAnswer(ctx, "topology"); err != nil {
			return err
		}
	}
	_, err := fmt.Fprintln(r.options.Stdout, Ready)
	return err
}

// awaitAnswer waits until the program has answered a request of the relay.
func (r *relay) awaitAnswer(ctx context.Context, requestType string) error {
	select {
	case <-ctx.Done():
		return context.Cause(ctx)
	case <-time.After(AnswerTime):
		return fmt.Errorf("it did not answer %s within %v", requestType, AnswerTime)
	case answer := <-r.answers:
		if want := requestType + "_ok"; answer.header().Type != want {
			return fmt.Errorf("it answered %s with %s: the answer must have the type %s", requestType, answer.Body, want)
		}
		return nil
	}
}

// clientName matches the name of any client, whether or not it is still connected.
var clientName = regexp.MustCompile(`^c[0-9]+$`)

// fromProgram reads messages from the program's standard output and forwards each to its destination.
func (r *relay) fromProgram(ctx context.Context) error {
	for {
		m, err := r.program.out.next()
		switch {
		case ctx.Err() != nil:
			return nil
		case errors.Is(err, io.EOF), errors.Is(err, os.ErrClosed):
			return errEnded
		case err != nil:
			return fmt.Errorf("its standard output has a line that is not a message: %w: write logs to standard error", err)
		}
		if m.Src == "" {
			m.Src = r.options.ID
		}
		if err := r.program.note(sent, m); err != nil {
			return err
		}
		if err := r.carry(ctx, m); err != nil {
			return err
		}
	}
}

// carry sends a message of the program to its destination.
func (r *relay) carry(ctx context.Context, m Message) error {
	peer, isPeer := r.peers[m.Dest]
	switch {
	case isPeer:
		frame, err := encode(m)
		if err != nil {
			return fmt.Errorf("its message to %s cannot be sent: %w", m.Dest, err)
		}
		peer.put(frame)
	case m.Dest == r.options.ID:
		r.program.put(ctx, m)
	case m.Dest == relayClient:
		select {
		case r.answers <- m:
		case <-ctx.Done():
		}
	case clientName.MatchString(m.Dest), slices.Contains(r.services, m.Dest):
		return r.hub.send(m)
	default:
		return fmt.Errorf("it sent a message to %q, which does not exist: the cluster has the nodes %s, clients, and the services %s",
			m.Dest, strings.Join(r.nodes, ", "), strings.Join(r.services, ", "))
	}
	return nil
}

// fromHub carries the messages of clients and services to the program.
func (r *relay) fromHub(ctx context.Context) error {
	for {
		m, err := r.hub.next()
		if ctx.Err() != nil {
			return nil
		}
		if err != nil {
			return fmt.Errorf("the connection to the harness ended: %w", err)
		}
		r.program.put(ctx, m)
	}
}

// Grid arranges the nodes in a square grid, row by row, and returns the neighbours of each.
func Grid(nodes []string) map[string][]string {
	side := 1
	for side*side < len(nodes) {
		side++
	}
	neighbours := map[string][]string{}
	for i, node := range nodes {
		neighbours[node] = []string{}
		for j, other := range nodes {
			if i/side == j/side && (i-j == 1 || j-i == 1) || i-j == side || j-i == side {
				neighbours[node] = append(neighbours[node], other)
			}
		}
	}
	return neighbours
}

// hubLink is the connection of a node or a client to the hub.
type hubLink struct {
	net.Conn
	reader
}

// joinHub connects to the hub under a name.
func joinHub(ctx context.Context, address, cluster, name string) (*hubLink, error) {
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, fmt.Errorf("connect to the harness: %w", err)
	}
	link := &hubLink{conn, newReader(conn)}
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })() // unblocks link.next
	err = link.send(newMessage(name, cluster, map[string]any{"type": typeJoin}))
	if err == nil {
		_, err = link.next() // from now on, messages to this name arrive
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("join the harness: %w", err), conn.Close())
	}
	return link, nil
}

func (l *hubLink) send(m Message) error {
	if _, err := l.Write(m.line()); err != nil {
		return fmt.Errorf("send to the harness: %w", err)
	}
	return nil
}
