package maelstrom

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
)

// waiting is the capacity of the message queues of a program and of each peer. If a peer's queue is full, new messages are lost.
const waiting = 1 << 14

// RelayOptions configure RunRelay. ID, Program, Stdout and Stderr are required. So are either Listen, Hub and Cluster, or Socket, Nodes and
// Messages.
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

	Nodes  []string // all nodes, in the order that the program is told; default: ID and Peers, sorted
	Shape  string   // one of [Topologies]; default: the first
	Dir    string   // the program's working directory; default: the relay's
	Socket string   // of a [Network], which then carries all messages; Messages must be an *os.File
	// StderrFile is the path of a file to which the program itself appends its standard error, in place of Stderr.
	StderrFile string
}

// relay runs a program as its child process and carries the program's messages.
type relay struct {
	options  RelayOptions
	program  *program
	greeting *greeting
	log      *messageLog
	in       chan Message // messages that wait to be written to the program
	peers    map[string]*peer
	hub      *hubLink
	ready    atomic.Bool
	called   atomic.Bool // by a client
}

// RunRelay runs a program until ctx ends. It returns an error earlier if, for example, the program ends or writes a line that is not a
// message.
func RunRelay(ctx context.Context, o RelayOptions) error {
	if o.Socket != "" {
		return onOneThread(func() error { return runAttached(ctx, o) })
	}
	listener, err := net.Listen("tcp", o.Listen)
	if err != nil {
		return fmt.Errorf("listen for other nodes: %w", err)
	}
	return onOneThread(func() error { return runRelay(ctx, o, listener) })
}

// onOneThread keeps the thread of a function that starts a program, because the kernel kills the program when that thread ends.
func onOneThread(run func() error) error {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	return run()
}

// runRelay closes the listener.
func runRelay(ctx context.Context, o RelayOptions, listener net.Listener) (err error) {
	if len(o.Nodes) == 0 {
		o.Nodes = slices.Sorted(slices.Values(append(slices.Collect(maps.Keys(o.Peers)), o.ID)))
	}
	r := &relay{options: o, peers: map[string]*peer{}, in: make(chan Message, waiting), log: &messageLog{to: o.Messages, unbuffered: true}}
	r.greeting = newGreeting(o, r.put)
	if r.hub, err = joinHub(ctx, o.Hub, o.Cluster, o.ID); err != nil {
		return errors.Join(err, listener.Close())
	}
	if r.program, err = startProgram(o); err != nil {
		return errors.Join(err, listener.Close(), r.hub.Close())
	}
	return r.run(ctx, listener)
}

// run carries messages until one of its goroutines fails or ctx ends.
func (r *relay) run(ctx context.Context, listener net.Listener) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var wg sync.WaitGroup
	part := func(work func(context.Context) error) {
		wg.Go(func() {
			if err := work(ctx); err != nil {
				cancel(err)
			}
		})
	}
	for node, address := range r.options.Peers {
		p := &peer{address: address, queue: make(chan []byte, waiting), allUp: &r.called}
		r.peers[node] = p
		part(p.send)
	}
	r.greeting.begin(ctx) // before anything else can be queued
	wg.Go(func() { acceptAll(ctx, listener, &wg, r.serve) })
	part(r.fromHub)
	part(r.feed)
	part(func(ctx context.Context) error {
		return forEachMessage(r.options.ID, r.options.Nodes, newReader(r.program.stdout), r.log, func(m Message) error { return r.carry(ctx, m) })
	})
	part(func(ctx context.Context) error {
		return r.greeting.finish(ctx, func() error { r.ready.Store(true); return nil })
	})
	<-ctx.Done()
	_, _, _ = listener.Close(), r.hub.Close(), r.program.stdin.Close() // these unblock the goroutines, and lose nothing that is needed
	err := r.program.end(context.Cause(ctx))
	_ = r.program.stdout.Close() // a child of the program may still have the other end
	wg.Wait()
	return err
}

// put gives the program a message.
func (r *relay) put(ctx context.Context, m Message) {
	select {
	case r.in <- m:
	case <-ctx.Done():
	}
}

// feed writes the waiting messages to the program.
func (r *relay) feed(ctx context.Context) error {
	for id := int64(0); ; id++ {
		select {
		case <-ctx.Done():
			return nil
		case m := <-r.in:
			if err := r.log.note(received, m); err != nil {
				return err
			}
			if _, err := r.program.stdin.Write(m.appendLine(nil, id)); err != nil {
				return nil // the program has ended or is ending, which the reader of its output reports
			}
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
		r.put(ctx, m)
	case m.Dest == relayClient:
		r.greeting.answer(m)
	default:
		return r.hub.send(m)
	}
	return nil
}

// fromHub carries the messages of clients and services to the program. A client that calls during a restart gets no answer.
func (r *relay) fromHub(ctx context.Context) error {
	for {
		m, err := r.hub.next()
		if err != nil {
			return fmt.Errorf("the connection to the harness ended: %w", err)
		}
		if isClient(m.Src) {
			r.called.Store(true)
		}
		if r.ready.Load() || !isClient(m.Src) {
			r.put(ctx, m)
		}
	}
}
