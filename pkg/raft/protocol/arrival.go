package protocol

import "time"

// On a narrow link, a large request can take longer than an election timeout, and heartbeats wait behind it. The follower then reports
// that the request is arriving, and the leader answers that it still leads. Both only postpone timers: they acknowledge no entry, confirm
// no read and extend no lease.

// maxUnanswered is how many tries of a request may arrive and get no reply, before the peer's reports stop counting as contact. One can be
// due to a broken connection. If all replies are lost, the reports of endless repetitions must not keep the leader in office.
const maxUnanswered = 2

// PeerReceives reports that a peer is receiving a request that this node sent in term, and that the peer knows no later term. It returns
// whether this node leads that term and counts the peer as reachable.
func (n *Node) PeerReceives(now time.Time, peer NodeID, who Identity, term Term) bool {
	p := n.progress[peer]
	if p == nil || term != n.hard.Term {
		return false
	}
	if p.replaced || n.isReplaced(peer, who) {
		return false
	}
	p.receiving = now
	if p.unanswered >= maxUnanswered {
		return false
	}
	p.contact = now
	p.replied = true
	return true
}

// LeaderSends reports that PeerReceives has returned true on the sender of a request. Arriving bytes alone would not show that the leader
// is alive, because a link can hold many seconds of data. head has the request's Term, LeaderID, LeaderURL and ToDirectory.
func (n *Node) LeaderSends(now time.Time, from NodeID, head AppendEntriesRequest) Output {
	n.now = now
	if head.ToDirectory != n.opts.Identity.Directory {
		return n.take() // only a whole request can show that its sender belongs to this cluster
	}
	m := Message{From: from, To: n.opts.ID, Body: head}
	if n.faultOfHeader(m) == "" && n.acceptsLeader(m, head.Term, head.LeaderID) {
		n.follow(head.LeaderID, head.LeaderURL)
		// These reports go on for a while after a link has stopped, so the longest timeouts would make the election late.
		n.setElectionTimer(n.opts.ElectionTimeout, n.opts.ElectionTimeout*3/2)
	}
	return n.take()
}

// wasReceiving reports whether the peer has reported an arriving request since f was sent. That was f, or one that f may wait behind.
func (p *progress) wasReceiving(f inflight) bool { return p.receiving.After(f.sent) }

// countUnanswered notes a failed request if the peer was receiving it. Requests that were in flight together count as one try.
func (p *progress) countUnanswered(f inflight) {
	hasData := f.kind == sentEntries || f.kind == sentChunk
	if hasData && f.epoch == p.epoch && p.wasReceiving(f) {
		p.unanswered++
	}
}

// skipArrivingProbe moves p.next past a probe that is still on its way when another request has shown that the logs match. A probe that
// the other request has overtaken is most likely lost, and a small one costs little, so these are sent again.
func (p *progress) skipArrivingProbe(answered inflight) {
	for _, f := range p.inflight {
		if f.kind != sentEntries || f.epoch != p.epoch {
			continue
		}
		largeAndLater := f.bytes >= smallBatch && f.requestID > answered.requestID
		if largeAndLater || p.wasReceiving(f) {
			p.next = max(p.next, f.last+1)
		}
	}
}

// pauseAfterQueuedHeartbeat delays the next heartbeat if f is one that has waited behind a large request. Up to maxHeartbeats arrive
// together then, and the peer would otherwise receive more than ten in the following second.
func (n *Node) pauseAfterQueuedHeartbeat(peer NodeID, p *progress, f inflight) {
	interval := n.opts.HeartbeatInterval
	if f.kind == sentHeartbeat && p.wasReceiving(f) && n.now.Sub(f.sent) > interval {
		n.lastHeartbeat[peer] = maxTime(n.lastHeartbeat[peer], n.now.Add(interval/2))
	}
}
