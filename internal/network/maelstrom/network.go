package maelstrom

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"
)

// NetworkOptions configure a [Network]. Only Nodes is required.
type NetworkOptions struct {
	Nodes []string
	// Latency draws the delay of one message. As in Maelstrom, the messages of services have one, and those of clients do not.
	Latency func() time.Duration
	// Sent and Received are called with each message. They must be quick, and safe for several goroutines.
	Sent, Received func(Message)
}

// Network carries all messages of one cluster of a hub. It delays them, loses them on links that are cut, and counts them.
type Network struct {
	options  NetworkOptions
	cluster  *cluster
	folder   string // of the socket
	listener net.Listener
	cancel   context.CancelFunc
	wg       sync.WaitGroup
	sooner   chan struct{} // the next message is due sooner than before

	// The cluster's lock guards these.
	started  map[string]bool // nodes that have had a process
	cuts     map[string]map[[2]string]bool
	hits     map[string]uint64
	underWay delays
	traffic  Traffic
}

// Traffic is what a network has carried.
type Traffic struct {
	Clients Counts // messages from or to a client
	Servers Counts // all others, also those of services
	// BetweenNodes is how many of the latter a node has sent to another node.
	BetweenNodes uint64
	// Delayed messages have arrived, in all, Overdue later than their latency demands. That is the fault of this machine.
	Delayed uint64
	Overdue time.Duration
}

// Counts counts messages. The difference was lost, or is still under way.
type Counts struct{ Sent, Received uint64 }

func (t *Traffic) of(m Message) *Counts {
	if isClient(m.Src) || isClient(m.Dest) {
		return &t.Clients
	}
	return &t.Servers
}

// NewNetwork makes the hub carry the messages between the nodes of a cluster, too. Their relays need [Network.Socket]. The caller must
// call Close.
func (h *Hub) NewNetwork(cluster string, o NetworkOptions) (*Network, error) {
	folder, err := os.MkdirTemp("", "maelstrom") // only this user can enter it
	if err != nil {
		return nil, err
	}
	n := &Network{
		options: o, cluster: h.cluster(cluster), folder: folder, sooner: make(chan struct{}, 1),
		started: map[string]bool{}, cuts: map[string]map[[2]string]bool{}, hits: map[string]uint64{},
	}
	if n.listener, err = net.Listen("unix", n.Socket()); err != nil {
		return nil, errors.Join(fmt.Errorf("listen for the nodes: %w: if the path is too long, set TMPDIR", err), os.RemoveAll(folder))
	}
	n.cluster.mu.Lock()
	defer n.cluster.mu.Unlock()
	n.cluster.network = n
	for _, node := range o.Nodes { // what is sent to a node before its first start waits for it
		n.cluster.members[node] = newMember(node)
	}
	ctx, cancel := context.WithCancel(h.ctx)
	n.cancel = cancel
	n.wg.Go(func() { n.deliverDue(ctx) })
	n.wg.Go(func() { acceptAll(ctx, n.listener, &n.wg, n.attach) })
	return n, nil
}

// Socket returns the value for [RelayOptions.Socket].
func (n *Network) Socket() string { return filepath.Join(n.folder, "socket") }

// Close ends the network. The nodes' files of messages are then complete.
func (n *Network) Close() error {
	n.cancel()
	err := n.listener.Close()
	n.wg.Wait()
	return errors.Join(err, os.RemoveAll(n.folder))
}

// Cut makes links lose all messages until Heal is called with the name. A link is a sender and a receiver.
func (n *Network) Cut(name string, links [][2]string) {
	n.cluster.mu.Lock()
	defer n.cluster.mu.Unlock()
	n.cuts[name] = map[[2]string]bool{}
	for _, link := range links {
		n.cuts[name][link] = true
	}
}

// Heal ends a cut. It ignores a name that no cut has.
func (n *Network) Heal(name string) {
	n.cluster.mu.Lock()
	defer n.cluster.mu.Unlock()
	delete(n.cuts, name)
}

// Hits returns how many messages the cuts of each name have lost.
func (n *Network) Hits() map[string]uint64 {
	n.cluster.mu.Lock()
	defer n.cluster.mu.Unlock()
	return maps.Clone(n.hits)
}

// Traffic returns the counts so far.
func (n *Network) Traffic() Traffic {
	n.cluster.mu.Lock()
	defer n.cluster.mu.Unlock()
	return n.traffic
}

// Calls returns [Traffic.BetweenNodes].
func (n *Network) Calls() uint64 { return n.Traffic().BetweenNodes }

// passesAtOnce takes a message that is being sent. If it returns false, the message is lost or will be delivered later. As in Maelstrom,
// src says where a message comes from, whichever node has written it. The caller holds the cluster's lock.
func (n *Network) passesAtOnce(m Message) bool {
	counts := n.traffic.of(m)
	if counts.Sent++; n.options.Sent != nil {
		n.options.Sent(m)
	}
	if counts == &n.traffic.Clients {
		return true
	}
	if m.Src != m.Dest && slices.Contains(n.options.Nodes, m.Src) && slices.Contains(n.options.Nodes, m.Dest) {
		n.traffic.BetweenNodes++
	}
	lost := false
	for name, links := range n.cuts {
		if links[[2]string{m.Src, m.Dest}] {
			n.hits[name]++
			lost = true
		}
	}
	if lost || n.options.Latency == nil {
		return !lost
	}
	if n.underWay.add(m, time.Now().Add(n.options.Latency())) {
		select {
		case n.sooner <- struct{}{}:
		default: // it has been woken already
		}
	}
	return false
}

// arrive counts a message that reaches its receiver. The caller holds the cluster's lock.
func (n *Network) arrive(m Message) {
	if n.traffic.of(m).Received++; n.options.Received != nil {
		n.options.Received(m)
	}
}

// deliverDue delivers each delayed message at its time, until ctx ends.
func (n *Network) deliverDue(ctx context.Context) {
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-n.sooner:
		case <-timer.C:
		}
		n.cluster.mu.Lock()
		now := time.Now()
		for len(n.underWay.heap) > 0 && !n.underWay.heap[0].due.After(now) {
			d := n.underWay.next()
			n.traffic.Delayed, n.traffic.Overdue = n.traffic.Delayed+1, n.traffic.Overdue+now.Sub(d.due)
			n.cluster.deliverLocked(d.Message)
		}
		if len(n.underWay.heap) > 0 {
			timer.Reset(time.Until(n.underWay.heap[0].due))
		}
		n.cluster.mu.Unlock()
	}
}
