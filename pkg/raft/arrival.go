package raft

import (
	"slices"
	"time"

	"whitewater/pkg/raft/protocol"
)

// Arrival names a leader's request of which a follower has received a part. A Transport that can see this should report it to
// Replica.PeerReceives on the leader, once in each heartbeat interval. Otherwise each request must cross the link within its timeout,
// and within an election timeout.
type Arrival struct {
	Term         protocol.Term
	Snapshot     bool           // the request is InstallSnapshot, not AppendEntries
	PrevLogIndex protocol.Index // of AppendEntries
	Idle         time.Duration  // since the follower received the last byte
}

// PeerReceives reports that a peer, which knows no later term, is receiving a request. The timeouts of that request and of those behind it
// start again. If it returns true, this replica leads the request's term: tell that to LeaderSends on the peer.
func (r *Replica) PeerReceives(from protocol.NodeID, who protocol.Identity, a Arrival) bool {
	r.lock()
	defer r.mu.Unlock()
	now := time.Now()
	p := r.peers[from]
	if p == nil || r.ctx.Err() != nil {
		return false
	}
	if a.Snapshot {
		restartTimeouts(p.chunkCalls, now, a.Idle, true)
	} else {
		// If no call matches, the request was given up, and all calls wait behind it.
		first := max(0, slices.IndexFunc(p.calls, a.matches))
		restartTimeouts(p.calls[first:], now, a.Idle, true)
	}
	return r.node.PeerReceives(now, from, who, a.Term)
}

// LeaderSends reports that PeerReceives has returned true on the sender of a request, and restarts the election timer. head has
// the request's Term, LeaderID, LeaderURL and ToDirectory.
func (r *Replica) LeaderSends(from protocol.NodeID, head protocol.AppendEntriesRequest) {
	_ = r.step(func(n *protocol.Node, now time.Time) protocol.Output { // ErrStopped is harmless
		return n.LeaderSends(now, from, head)
	})
}

func (a Arrival) matches(c *call) bool {
	request, _ := c.message.Body.(protocol.AppendEntriesRequest)
	return len(request.Entries) > 0 && request.Term == a.Term && request.PrevLogIndex == a.PrevLogIndex
}
