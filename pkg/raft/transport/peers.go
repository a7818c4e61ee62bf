package transport

import (
	"errors"
	"iter"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/wire"
)

// peer has the connections to one member at one address.
type peer struct {
	addresses []string // all known ones, the most likely first
	address   string   // the one that is used
	created   time.Time
	control   *wire.Client // all requests except snapshot chunks, in order
	snapshots *wire.Client // snapshot chunks, which would delay the other requests, and calls that must not wait behind entries
	calls     sync.WaitGroup
	removal   *time.Timer // removes the peer after Options.Linger; nil for a member. Transport.mu guards it

	receiving atomic.Pointer[time.Time] // when the peer last reported that entries arrive slowly; nil: never
	leads     atomic.Bool               // the peer has answered this node's last such report as the leader

	mu      sync.Mutex // guards removed
	removed bool       // stops updates of the connection metric, which a new peer with the same id might now use
}

// newPeer returns a peer that is dialled at one of its addresses.
func (t *Transport) newPeer(id protocol.NodeID, addresses []string, use int) *peer {
	address := addresses[use]
	p := &peer{addresses: addresses, address: address, created: time.Now()}
	metrics := t.opts.Metrics.client(id)
	if setState := metrics.State; setState != nil {
		metrics.State = func(state wire.ConnState) {
			p.mu.Lock()
			defer p.mu.Unlock()
			if !p.removed {
				setState(state)
			}
		}
	}
	metrics.Late = func(_ string, took time.Duration) { t.repliedLate(id, time.Now(), took) }
	p.control = t.newClient(id, address, metrics)
	metrics.State = nil // the metric shows the control connection
	metrics.Late = nil  // a late chunk does not disturb elections
	p.snapshots = t.newClient(id, address, metrics)
	return p
}

// close ends all calls to the peer and waits for them.
func (p *peer) close() error {
	err := errors.Join(p.control.Close(), p.snapshots.Close())
	p.calls.Wait()
	return err
}

// SetMembers replaces the members' configuration. If a member's Address is empty, the transport dials the address from the
// member's requests or from Options.Peers.
//
// If an address changes, the calls to the old one end with wire.ErrClientClosed. A removed member can be called for
// another Options.Linger, so that it learns of its removal. SetMembers never blocks, because the replica calls
// it under its lock.
func (t *Transport) SetMembers(members []protocol.Member) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.closed {
		return
	}
	t.members = make(map[protocol.NodeID]protocol.Member, len(members))
	for _, m := range members {
		t.members[m.ID] = m
	}
	maps.DeleteFunc(t.addresses, func(id protocol.NodeID, _ announcement) bool { return t.members[id].ID == "" })
	maps.DeleteFunc(t.timings, func(id protocol.NodeID, _ Timing) bool { return t.members[id].ID == "" })
	maps.DeleteFunc(t.duplicates, func(id protocol.NodeID, d duplicate) bool { return t.members[id].Directory == d.directory })
	for _, ids := range []iter.Seq[protocol.NodeID]{maps.Keys(t.peers), maps.Keys(t.members), maps.Keys(t.opts.Peers)} {
		for _, id := range slices.Collect(ids) {
			t.connectLocked(id)
		}
	}
}

// addressesLocked returns a peer's addresses, the most likely first: from its own requests, from the configuration, from Options.Peers.
func (t *Transport) addressesLocked(id protocol.NodeID) []string {
	preset := t.opts.Peers[id]
	if t.opts.FixedPeers && preset != "" {
		return []string{preset}
	}
	var all []string
	for _, address := range []string{t.addresses[id].address, t.members[id].Address, preset} {
		if address != "" && !slices.Contains(all, address) {
			all = append(all, address)
		}
	}
	return all
}

// connectLocked makes the calls to a peer go to its current address. If no address is known, the peer is removed later.
func (t *Transport) connectLocked(id protocol.NodeID) {
	if id == t.opts.ID {
		return
	}
	p, addresses := t.peers[id], t.addressesLocked(id)
	if len(addresses) == 0 {
		if p != nil && p.removal == nil {
			t.removeLaterLocked(id, p)
		}
		return
	}
	if p != nil && p.removal != nil {
		p.removal.Stop()
		p.removal = nil
	}
	switch {
	case p == nil:
	case slices.Equal(p.addresses, addresses):
		return
	case p.address == addresses[0]:
		p.addresses = addresses
		return
	default:
		t.removeLocked(id, p)
	}
	t.peers[id] = t.newPeer(id, addresses, 0)
	t.logBypassLocked(id, addresses[0])
}

// logBypassLocked warns once that a peer is not dialled at its address in Options.Peers. The transport cannot tell whether that address
// is a proxy's or is out of date.
func (t *Transport) logBypassLocked(id protocol.NodeID, address string) {
	given := t.opts.Peers[id]
	if given == "" || given == address || t.bypassed[id] {
		return
	}
	t.bypassed[id] = true
	t.opts.Logger.Warn("calls to peer bypass its address in --peers: if that is a proxy, add --fixed-peers",
		"peer", string(id), "given", given, "advertised", address)
}

func (t *Transport) removeLaterLocked(id protocol.NodeID, p *peer) {
	p.removal = time.AfterFunc(t.opts.Linger, func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		if !t.closed && p.removal != nil && t.peers[id] == p {
			t.removeLocked(id, p)
		}
	})
}

// removeLocked removes the peer and closes its connections on another goroutine.
func (t *Transport) removeLocked(id protocol.NodeID, p *peer) {
	delete(t.peers, id)
	p.mu.Lock()
	p.removed = true
	p.mu.Unlock()
	t.closing.Go(func() {
		if err := p.close(); err != nil {
			t.opts.Logger.Warn("closing the connections to a former address failed", "peer", string(id), "address", p.address, "err", err)
		}
		t.mu.Lock()
		defer t.mu.Unlock()
		if t.peers[id] == nil {
			delete(t.contacts, id)
			delete(t.slow, id)
			t.opts.Metrics.removePeer(id)
		}
	})
}

// startCall returns the peer for one call. The caller must call calls.Done when the call has ended.
func (t *Transport) startCall(to protocol.NodeID) (*peer, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	p, ok := t.peers[to]
	switch {
	case t.closed:
		return nil, wire.ErrClientClosed
	case !ok:
		return nil, ErrNoAddress
	}
	p.calls.Add(1)
	return p, nil
}
