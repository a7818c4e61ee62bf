package maelstrom

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"sync"
)

// typeReady is the type of the message with which a relay tells a network that its program is ready.
const typeReady = "ready"

// attach serves the connection of a relay. The relay passes the pipes of its program and the file for its messages. From then on it talks
// to the program as the client c0, and is told if the program breaks the protocol. Its first message is "init".
func (n *Network) attach(ctx context.Context, conn net.Conn) {
	files, err := receiveFiles(conn)
	if err != nil {
		return // the relay sees that the connection has ended
	}
	stdin, stdout, log := files[0], files[1], &messageLog{to: files[2]}
	ctx, cancel := context.WithCancel(ctx)
	var wg sync.WaitGroup
	defer func() {
		cancel()
		_, _ = stdin.Close(), stdout.Close() // unblocks both goroutines
		wg.Wait()
		_, _ = log.flush(), files[2].Close() // the relay has ended, and no verdict needs these messages
	}()
	in := newReader(conn)
	first, err := in.next()
	if err != nil {
		return
	}
	node, relay := n.enter(first), newMember(relayClient)
	defer n.cluster.leave(node)
	wg.Go(func() { relay.write(ctx, conn, nil) })
	wg.Go(func() { node.write(ctx, stdin, func(m Message) { _ = log.note(received, m) }) }) // the next note of a sent message reports an error
	wg.Go(func() {
		if err := n.read(node.name, stdout, log, relay); !errors.Is(err, errEnded) { // the relay sees an exit itself
			relay.put(newMessage(hubName, relayClient, map[string]any{"text": err.Error()}))
		}
	})
	for m, err := in.next(); err == nil; m, err = in.next() {
		if m.header().Type != typeReady {
			n.cluster.send(m)
			continue
		}
		n.cluster.mu.Lock()
		node.restarting = false
		n.cluster.mu.Unlock()
		relay.put(newMessage(node.name, relayClient, map[string]any{"type": typeReady + "_ok"}))
	}
}

// hubName is the src of the message with which a network ends a relay.
const hubName = "hub"

// enter makes the receiver of "init" a member, with that as its first message.
func (n *Network) enter(first Message) *member {
	c, node := n.cluster, newMember(first.Dest)
	c.mu.Lock()
	defer c.mu.Unlock()
	early := c.members[node.name]
	c.members[node.name], node.restarting, n.started[node.name] = node, n.started[node.name], true
	if c.sendLocked(first); early != nil && !node.restarting {
		node.put(early.take()...)
	}
	return node
}

// read carries what a program writes, until it ends or breaks the protocol.
func (n *Network) read(node string, stdout io.Reader, log *messageLog, relay *member) error {
	return forEachMessage(node, n.options.Nodes, newReader(stdout), log, func(m Message) error {
		if m.Dest != relayClient {
			n.cluster.send(m)
			return nil
		}
		n.cluster.mu.Lock()
		defer n.cluster.mu.Unlock()
		n.passesAtOnce(m) // as all messages of clients do
		n.arrive(m)
		relay.put(m)
		return nil
	})
}

// runAttached is the relay's side of [Network.attach].
func runAttached(ctx context.Context, o RelayOptions) error {
	conn, err := new(net.Dialer).DialContext(ctx, "unix", o.Socket)
	if err != nil {
		return fmt.Errorf("connect to the harness: %w", err)
	}
	link := &hubLink{conn, newReader(conn)}
	p, err := startProgram(o)
	if err != nil {
		return errors.Join(err, conn.Close())
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var wg sync.WaitGroup
	g := newGreeting(o, func(_ context.Context, m Message) { _ = link.send(m) }) // the reader below reports a closed connection
	if err := handOver(conn, p, o.Messages); err != nil {
		cancel(err)
	}
	g.begin(ctx)
	wg.Go(func() {
		ready := func() error {
			g.send(ctx, map[string]any{"type": typeReady})
			return g.await(ctx, typeReady)
		}
		if err := g.finish(ctx, ready); err != nil {
			cancel(err)
		}
	})
	wg.Go(func() { cancel(fromNetwork(link, g)) })
	select {
	case <-p.exited:
		cancel(errEnded)
	case <-ctx.Done():
	}
	_ = conn.Close() // unblocks the reader
	wg.Wait()
	return p.end(context.Cause(ctx))
}

// handOver passes the pipes of a program to the network, and closes them here.
func handOver(conn net.Conn, p *program, messages io.Writer) error {
	log, ok := messages.(*os.File)
	if !ok {
		return errors.New("with a socket, the messages must go to a file")
	}
	return errors.Join(sendFiles(conn, p.stdin, p.stdout, log), p.stdin.Close(), p.stdout.Close())
}

// fromNetwork reads the program's answers to the relay, and returns why the network has ended the relay.
func fromNetwork(link *hubLink, g *greeting) error {
	for {
		m, err := link.next()
		switch {
		case err != nil:
			return fmt.Errorf("the connection to the harness ended: %w", err)
		case m.Src == hubName:
			var why Error
			if err := json.Unmarshal(m.Body, &why); err != nil {
				return err
			}
			return errors.New(why.Text)
		}
		g.answer(m)
	}
}
