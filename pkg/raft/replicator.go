package raft

import (
	"runtime"
	"time"

	"whitewater/pkg/raft/engine"
	"whitewater/pkg/raft/protocol"
)

// peer holds what is needed to send requests to one other node.
type peer struct {
	id     protocol.NodeID
	work   signal              // there may be something to send
	sent   <-chan struct{}     // closed when the last request on the control connection was sent; guarded by Replica.mu
	chunks *engine.ChunkReader // reads the snapshot that is being sent

	// The calls in flight on each connection, in the order of sending; guarded by Replica.mu.
	calls, chunkCalls []*call

	// What the replicator saw when it last asked the protocol; guarded by Replica.mu.
	due        time.Time // its timer fires then; zero: it has no timer
	installing bool      // a snapshot is being sent
}

// peerLocked returns the peer with this id and starts its replicator if it is new. The peer need not be in the
// configuration: if this node has just joined, it may send requests before it has received any configuration.
func (r *Replica) peerLocked(id protocol.NodeID) *peer {
	p := r.peers[id]
	if p == nil {
		sent := make(chan struct{})
		close(sent)
		p = &peer{id: id, work: newSignal(), sent: sent, chunks: r.engine.NewChunkReader()}
		r.peers[id] = p
		r.wg.Go(func() { r.runReplicator(p) })
	}
	return p
}

// wakeReplicators makes each replicator ask the protocol what to send.
func (r *Replica) wakeReplicators() {
	for _, p := range r.peers {
		p.work.raise()
	}
}

// replicateAll sends what the protocol wants to send. While proposals crowd in, it leaves that to the replicators, which let more of them
// gather. Otherwise it wakes only a replicator that has to change its timer or to clean up.
func (r *Replica) replicateAll(now time.Time) {
	if r.proposals.crowded {
		r.wakeReplicators()
		return
	}
	for _, p := range r.peers {
		r.sendDue(now, p)
		due := r.node.ReplicateDeadline(p.id)
		sooner := !due.IsZero() && (p.due.IsZero() || due.Before(p.due))
		if sooner || p.installing != r.node.SendsSnapshot(p.id) || !r.node.Tracks(p.id) {
			p.work.raise()
		}
	}
}

// sendDue does not call advance, which would replicate to all peers again.
func (r *Replica) sendDue(now time.Time, p *peer) {
	r.deliver(now, r.engine.Step(now, func(n *protocol.Node, now time.Time) protocol.Output { return n.Replicate(now, p.id) }))
}

// runReplicator sends one peer what the protocol wants to send it. It never waits for a reply. It ends when the protocol no longer tracks
// the peer; see protocol.Node.Tracks.
func (r *Replica) runReplicator(p *peer) {
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()
	for {
		due, installing, member := r.replicate(p)
		switch {
		case !member:
			p.chunks.Close()
			return
		case !installing:
			p.chunks.Release()
		}
		var fire <-chan time.Time
		if !due.IsZero() {
			timer.Reset(time.Until(due))
			fire = timer.C
		}
		select {
		case <-p.work:
			runtime.Gosched() // lets runnable goroutines add their proposals to the same request
		case <-fire:
			r.count(func(s *stats) { s.late("heartbeat", time.Since(due)) })
		case <-r.ctx.Done():
			return
		}
	}
}

// replicate sends what is due. It returns the time for the next call (zero: wait until there is work), whether a snapshot is
// being sent, and whether the protocol still tracks the peer.
func (r *Replica) replicate(p *peer) (due time.Time, installing, member bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	now := time.Now()
	r.appendQueuedLocked(now)
	r.sendDue(now, p)
	r.stats.busy["replicate"] += time.Since(now)
	if member = r.node.Tracks(p.id); !member {
		delete(r.peers, p.id)
		r.stats.forget(p.id)
	}
	p.due, p.installing = r.node.ReplicateDeadline(p.id), r.node.SendsSnapshot(p.id)
	return p.due, p.installing, member
}
