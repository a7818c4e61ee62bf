package protocol

import (
	"cmp"
	"slices"
	"time"
)

// reads are a leader's linearizable reads (§8, thesis §6.4). Each is registered with the commit index of that moment and
// gets the number of a round. Requests carry the number of the last round, and when a majority has replied to such requests
// in this term, the reads up to that round are confirmed.
type reads struct {
	round   uint64 // round number of the newest read
	pending []pendingRead
	early   []pendingRead // reads that wait for the first commit of this term
}

// pendingRead is a read of this node, or one that a follower asked for.
type pendingRead struct {
	id    uint64  // the id given to Read; 0 for a follower's read
	from  Message // the follower's request; else zero
	round uint64
	index Index
	lease bool // a lease replaces the confirmation
}

func (r pendingRead) isLocal() bool { return r.from.Body == nil }

// Read begins a linearizable read under an id that the caller chose. A later Output.Reads reports the result.
func (n *Node) Read(now time.Time, id uint64) Output {
	n.now = now
	switch {
	case n.role == Leader:
		n.registerRead(pendingRead{id: id})
	case n.leader == "":
		n.endRead(id, 0, ErrNoLeader)
	default:
		n.forwarded.waiting = append(n.forwarded.waiting, id)
		n.forwardReads()
	}
	return n.take()
}

// CancelRead forgets a read that nobody waits for any more, so that nothing is sent for it.
func (n *Node) CancelRead(id uint64) {
	is := func(other uint64) bool { return other == id }
	isRead := func(r pendingRead) bool { return r.isLocal() && r.id == id }
	n.forwarded.waiting = slices.DeleteFunc(n.forwarded.waiting, is)
	n.forwarded.asked = slices.DeleteFunc(n.forwarded.asked, is)
	n.reads.pending = slices.DeleteFunc(n.reads.pending, isRead)
	n.reads.early = slices.DeleteFunc(n.reads.early, isRead)
}

// registerRead notes a read with the present commit index. Before an entry of this term is committed, that index may be too
// low: earlier leaders may have committed more (§8).
func (n *Node) registerRead(r pendingRead) {
	if term, _ := n.log.term(n.commitIndex); term != n.hard.Term {
		n.reads.early = append(n.reads.early, r)
		return
	}
	if n.holdsLease() {
		r.index, r.lease = n.commitIndex, true
		n.finishRead(r)
		return
	}
	n.reads.round++
	r.round, r.index = n.reads.round, n.commitIndex
	n.reads.pending = append(n.reads.pending, r)
	n.finishReads()
}

func (n *Node) registerEarlyReads() {
	early := n.reads.early
	n.reads.early = nil
	for _, r := range early {
		n.registerRead(r)
	}
}

// finishReads ends the reads that a majority has confirmed.
func (n *Node) finishReads() {
	if n.role != Leader || len(n.reads.pending) == 0 {
		return
	}
	confirmed := reachedBy(n.quorum, func(id NodeID) uint64 {
		if id == n.opts.ID {
			return n.reads.round
		}
		return n.progress[id].roundAcked
	}, cmp.Compare[uint64])
	for len(n.reads.pending) > 0 && n.reads.pending[0].round <= confirmed {
		n.finishRead(n.reads.pending[0])
		n.reads.pending = n.reads.pending[1:]
	}
}

func (n *Node) finishRead(r pendingRead) {
	if r.isLocal() {
		n.out.Reads = append(n.out.Reads, ReadResult{ID: r.id, Index: r.index, Lease: r.lease})
		return
	}
	n.sendDurable(r.from.From, r.from.RequestID, ReadIndexReply{
		Term: n.hard.Term, Success: true,
		ReadIndex: r.index, LeaderCommit: n.commitIndex, LeaderURL: n.opts.LeaderURL,
	})
}

// sendConfirm asks a peer to confirm this leadership if reads need a confirmation and no request in flight will bring one.
func (n *Node) sendConfirm(peer NodeID, p *progress) {
	if len(n.reads.pending) == 0 || !n.config().Votes(peer) || max(p.roundSent, p.roundAcked) >= n.reads.round || p.count(sentConfirm) > 0 {
		return
	}
	n.send(peer, n.track(p, inflight{kind: sentConfirm}), ConfirmLeaderRequest{Term: n.hard.Term, LeaderID: n.opts.ID})
}

// handleConfirmation handles a reply that tells a leader only the peer's term.
func (n *Node) handleConfirmation(m Message, term Term, who Identity, kind requestKind) {
	if _, _, ok := n.matchReply(m, term, who, kind); ok {
		n.finishReads()
	}
}

// handleReadIndex registers a read for a follower.
func (n *Node) handleReadIndex(m Message, req ReadIndexRequest) {
	if n.role != Leader || req.Term > n.hard.Term {
		n.sendDurable(m.From, m.RequestID, ReadIndexReply{Term: n.hard.Term})
		return
	}
	n.registerRead(pendingRead{from: m})
}

// dropReads ends a leader's reads when it stops leading.
func (n *Node) dropReads() {
	for _, r := range slices.Concat(n.reads.pending, n.reads.early) {
		if r.isLocal() {
			n.endRead(r.id, 0, ErrNotLeader)
		} else {
			n.sendDurable(r.from.From, r.from.RequestID, ReadIndexReply{Term: n.hard.Term})
		}
	}
	n.reads.pending, n.reads.early = nil, nil
}

func (n *Node) endRead(id uint64, index Index, err error) {
	n.out.Reads = append(n.out.Reads, ReadResult{ID: id, Index: index, Err: err})
}
