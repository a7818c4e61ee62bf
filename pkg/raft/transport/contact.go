package transport

import (
	"context"
	"errors"
	"slices"
	"time"

	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/wire"
)

// contact records the failed calls to one peer since its last successful call.
type contact struct {
	first, last time.Time // times of the first and the last failed call
	logged      []error   // the causes that were logged; each is logged once
}

// misconfigurations are errors that only the operator can correct.
var misconfigurations = []error{ErrNoAddress, ErrWrongCluster, ErrWrongReceiver}

// errNoAnswer represents, in contact.logged, every error that is not a misconfiguration.
var errNoAnswer = errors.New("no answer")

// called handles the result of a call to a peer. It logs when the peer stops answering and when it answers again. If the
// peer cannot be reached at its address and has another known address, later calls try the other address.
func (t *Transport) called(to protocol.NodeID, err error) {
	if errors.Is(err, wire.ErrClientClosed) || errors.Is(err, context.Canceled) {
		return // this node has ended the call
	}
	now := time.Now()
	t.mu.Lock()
	defer t.mu.Unlock()
	c := t.contacts[to]
	switch {
	case err == nil && c == nil:
		return
	case err == nil:
		delete(t.contacts, to)
		if len(c.logged) > 0 {
			t.opts.Logger.Info("peer answers again", "peer", string(to), "silent", c.last.Sub(c.first).Round(time.Millisecond))
		}
		return
	case c == nil:
		c = &contact{first: now}
		t.contacts[to] = c
	}
	c.last = now
	t.logFailureLocked(to, c, err)
	t.tryNextAddressLocked(to, now, err)
}

// logFailureLocked logs each cause of failure once, after calls to the peer have failed for Options.SilentAfter. It logs a
// misconfiguration at once, unless the peer has several addresses: another one may be correct.
func (t *Transport) logFailureLocked(to protocol.NodeID, c *contact, err error) {
	p := t.peers[to]
	if p != nil && p.removal != nil {
		return // it was removed from the cluster, and probably stopped
	}
	cause, text, wait := errNoAnswer, "peer does not answer", t.opts.SilentAfter
	for _, known := range misconfigurations {
		if errors.Is(err, known) {
			cause, text = known, "cannot call peer: correct its address on this node, or the peer's cluster id and node id"
			if p == nil || len(p.addresses) == 1 {
				wait = 0
			}
		}
	}
	if c.last.Sub(c.first) < wait || slices.Contains(c.logged, cause) {
		return
	}
	c.logged = append(c.logged, cause)
	address := ""
	if p != nil {
		address = p.address
	}
	details := []any{"peer", string(to), "address", address, "err", err}
	if errors.Is(err, context.DeadlineExceeded) {
		details = append(details, "if_slow", "raise --election-timeout, or --rpc-timeout if it is set")
	}
	t.opts.Logger.Warn(text, details...)
}

// tryNextAddressLocked switches to a peer's next address after the peer has been unreachable for a while. A timeout does
// not count, because the peer may only be slow.
func (t *Transport) tryNextAddressLocked(to protocol.NodeID, now time.Time, err error) {
	p := t.peers[to]
	if p == nil || t.closed || len(p.addresses) == 1 || errors.Is(err, context.DeadlineExceeded) ||
		now.Sub(p.created) < t.opts.SilentAfter/4 || now.Sub(t.contacts[to].first) < t.opts.SilentAfter/4 {
		return
	}
	next := (slices.Index(p.addresses, p.address) + 1) % len(p.addresses)
	t.removeLocked(to, p)
	t.peers[to] = t.newPeer(to, p.addresses, next)
}

// announced records the sender's address from a request, so that leaders and followers find a member that has moved. A sender that has
// a member's id but not that member's data directory is a duplicate. This method ignores a duplicate's address, and logs a warning if
// the duplicate keeps sending.
func (t *Transport) announced(h *Header) {
	t.mu.Lock()
	defer t.mu.Unlock()
	m, ok := t.members[h.From]
	switch {
	case !ok || t.closed:
	case m.Directory != "" && h.Directory != m.Directory:
		t.logDuplicateLocked(h, m)
	case h.Address != "" && len(h.Address) <= maxNameBytes && t.addresses[h.From].address != h.Address:
		t.movedLocked(h.From, h.Address)
	}
}

// announcement is the address in a member's latest request.
type announcement struct {
	address, previous string
	since             time.Time
	returns           int // how often in a row the member has quickly returned to its previous address
}

// suspectReturns is the number of quick returns that causes a warning. An operator who moves a member and moves it back causes fewer.
const suspectReturns = 3

// movedLocked makes later calls go to a member's new address. If the address keeps alternating, it logs a warning: two processes then run
// on copies of one data directory, so the directory's id cannot tell them apart.
func (t *Transport) movedLocked(id protocol.NodeID, address string) {
	old := t.addresses[id]
	next := announcement{address: address, previous: old.address, since: time.Now()}
	if address == old.previous && next.since.Sub(old.since) < 10*t.opts.SilentAfter {
		next.returns = old.returns + 1
	}
	if next.returns == suspectReturns {
		t.opts.Logger.Warn("two processes run as one member, probably on copies of one data directory: stop both, and replace the member",
			"peer", string(id), "address", old.address, "other_address", address)
	}
	t.addresses[id] = next
	t.connectLocked(id)
}

// logDuplicateLocked logs once that two processes have the same id. It first waits for Options.SilentAfter, because a node that was
// removed and added again looks like a duplicate until the configuration with its new directory arrives.
func (t *Transport) logDuplicateLocked(h *Header, m protocol.Member) {
	d := t.duplicates[h.From]
	if d.directory != h.Directory {
		t.duplicates[h.From] = duplicate{directory: h.Directory, since: time.Now()}
		return
	}
	if d.logged || time.Since(d.since) < t.opts.SilentAfter {
		return
	}
	d.logged = true
	t.duplicates[h.From] = d
	t.opts.Logger.Warn("two processes use the same id: stop the one that is not the member, or give it another --id",
		"peer", string(h.From), "directory", m.Directory, "address", m.Address, "other_directory", h.Directory, "other_address", h.Address)
}

// duplicate is a process that sends requests under a member's id from another data directory.
type duplicate struct {
	directory string
	since     time.Time // time of its first request
	logged    bool
}
