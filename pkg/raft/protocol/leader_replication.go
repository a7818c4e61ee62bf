package protocol

import (
	"slices"
	"time"
)

// maxHeartbeats is how many heartbeats to one peer may be in flight. At most maxChecks of them check an entry that the peer might still
// be syncing, which delays the reply. This leaves room for one heartbeat that a peer with a slow disk can answer at once.
const (
	maxHeartbeats = 3
	maxChecks     = 2
)

// smallBatch is a size in bytes. If the peer is near (see isNear), a smaller batch waits until no entries are in flight.
const smallBatch = 32 << 10

// Replicate returns what the leader should send to a peer now: entries as far as the window allows, a heartbeat if one is
// due, a confirmation of leadership if reads wait for it. Call it after each input and at ReplicateDeadline.
func (n *Node) Replicate(now time.Time, peer NodeID) Output {
	n.now = now
	p := n.progress[peer]
	if p != nil && !p.removeAt.IsZero() && !now.Before(p.removeAt) {
		delete(n.progress, peer)
		return n.take()
	}
	if p != nil && !now.Before(p.retryAt) {
		if !p.replaced {
			n.sendSnapshot(peer, p)
			n.sendEntries(peer, p)
			n.sendTimeoutNow(peer, p)
		}
		n.sendHeartbeat(peer, p)
		n.sendConfirm(peer, p)
	}
	return n.take()
}

// ReplicateDeadline returns when Replicate next has something to send to a peer, or zero if nothing is due until the next input.
func (n *Node) ReplicateDeadline(peer NodeID) time.Time {
	p := n.progress[peer]
	switch {
	case p == nil:
		return time.Time{}
	case n.now.Before(p.retryAt):
		return p.retryAt
	case !p.mayHeartbeat():
		return time.Time{}
	}
	return n.heartbeatDue(peer, p)
}

// HeartbeatWritten reports that a heartbeat was written to the connection. The interval to the next one starts now.
//
// A blocked connection may still hold a heartbeat that has timed out, and write it together with the next. Each of them then uses up an
// interval, so that the following second stays within the limit.
func (n *Node) HeartbeatWritten(now time.Time, to NodeID, requestID uint64) {
	n.lastHeartbeat[to] = maxTime(now, n.lastHeartbeat[to].Add(n.opts.HeartbeatInterval))
	if p := n.progress[to]; p != nil {
		if i := p.find(requestID); i >= 0 {
			p.inflight[i].written = true
		}
	}
}

func (n *Node) sendEntries(peer NodeID, p *progress) {
	window, limit := n.opts.MaxInflight, p.limit
	switch p.state {
	case StateSnapshot:
		return
	case StateProbe:
		window = 1
		if p.next != p.match+1 {
			limit = 1 // most probes fail until it is known where the logs match
		}
	}
	for n.log.first() <= p.next && p.next <= n.log.last().Index && p.count(sentEntries) < window {
		room := n.opts.MaxInflightBytes - p.inflightBytes()
		if room <= 0 {
			return
		}
		entries := prefix(n.nextFor(p), limit, min(room, n.opts.MaxBatchBytes))
		if len(entries) == 0 {
			return // the entries are not in memory; NextLoad will ask for them
		}
		size := DataBytes(entries)
		if p.isNear() && p.count(sentEntries) > 0 && size < smallBatch {
			return // the reply comes soon, and more entries can go with these
		}
		last := entries[len(entries)-1].Index
		n.sendAppend(peer, p, inflight{kind: sentEntries, prev: p.next - 1, last: last, bytes: size}, entries)
		if p.state == StateReplicate {
			p.next = last + 1
		}
	}
}

// mayHeartbeat reports whether another heartbeat may be sent: the last one was written to the connection, and fewer than
// maxHeartbeats are in flight.
func (p *progress) mayHeartbeat() bool {
	for _, f := range p.inflight {
		if f.kind == sentHeartbeat && !f.written {
			return false
		}
	}
	return p.count(sentHeartbeat) < maxHeartbeats
}

// heartbeatDue returns when the next heartbeat is due. A heartbeat is needed if the peer does not know the commit index, or if
// nothing was sent for an interval.
func (n *Node) heartbeatDue(peer NodeID, p *progress) time.Time {
	due := n.lastHeartbeat[peer].Add(n.opts.HeartbeatInterval)
	if p.commitSent < n.commitIndex {
		return due
	}
	return maxTime(due, p.lastSent.Add(n.opts.HeartbeatInterval))
}

func (n *Node) sendHeartbeat(peer NodeID, p *progress) {
	if n.now.Before(n.heartbeatDue(peer, p)) || !p.mayHeartbeat() {
		if p.commitSent < n.commitIndex && p.deferredCommit < n.commitIndex {
			p.deferredCommit = n.commitIndex
			n.emit(HeartbeatMerged{Peer: peer})
		}
		return
	}
	prev := p.next - 1
	switch checks := p.checksInFlight(prev); {
	case p.state == StateReplicate:
		prev = p.match // the peer has synced it, and answers at once
	case p.state == StateProbe && (checks >= maxChecks || checks > 0 && n.now.Sub(p.lastSent) < n.opts.HeartbeatInterval):
		prev = p.match // do not repeat a check that was just sent
	}
	if _, held := n.log.term(prev); !held {
		prev = 0 // this check always succeeds; a snapshot will follow
	}
	n.sendAppend(peer, p, inflight{kind: sentHeartbeat, prev: prev, last: prev}, nil)
}

// checksInFlight counts the consistency checks at prev that are in flight.
func (p *progress) checksInFlight(prev Index) int {
	count := 0
	for _, f := range p.inflight {
		if (f.kind == sentEntries || f.kind == sentHeartbeat) && f.prev == prev && f.epoch == p.epoch {
			count++
		}
	}
	return count
}

func (n *Node) sendAppend(peer NodeID, p *progress, f inflight, entries []Entry) {
	requestID := n.track(p, f)
	p.lastSent = n.now
	p.commitSent = n.commitIndex
	prev := n.log.position(f.prev)
	n.send(peer, requestID, AppendEntriesRequest{
		Term: n.hard.Term, LeaderID: n.opts.ID, LeaderURL: n.opts.LeaderURL,
		PrevLogIndex: prev.Index, PrevLogTerm: prev.Term, Entries: entries, LeaderCommit: n.commitIndex,
		ToDirectory: n.directoryOf(peer),
	})
}

// track adds a request to those in flight and returns its requestID. The reply will also confirm all reads that are
// registered by now.
func (n *Node) track(p *progress, f inflight) uint64 {
	f.requestID, f.epoch, f.round, f.sent = n.newRequestID(), p.epoch, n.reads.round, n.now
	p.inflight = append(p.inflight, f)
	p.roundSent = max(p.roundSent, f.round)
	return f.requestID
}

// matchReply matches a reply with the leader's request, which must be of one of kinds. It steps down if the reply has a later
// term. ok is false if the reply says nothing about this leadership: it has another term, is a second reply, or answers a
// request of an earlier leadership.
func (n *Node) matchReply(m Message, term Term, who Identity, kinds ...requestKind) (p *progress, f inflight, ok bool) {
	p = n.progress[m.From]
	if p != nil && n.isReplaced(m.From, who) {
		n.endUncounted(m)
		return nil, inflight{}, false
	}
	if n.seesHigherTerm(term) || p == nil {
		return nil, inflight{}, false
	}
	if f, ok = p.remove(m.RequestID); !ok || !slices.Contains(kinds, f.kind) || term != n.hard.Term {
		return nil, inflight{}, false
	}
	p.replaced = false
	n.recordIdentities(map[NodeID]Identity{m.From: who})
	p.roundAcked = max(p.roundAcked, f.round)
	return p, f, true
}

func (n *Node) handleAppendEntriesReply(m Message, reply AppendEntriesReply) {
	p, f, ok := n.matchReply(m, reply.Term, reply.Identity, sentEntries, sentHeartbeat)
	if !ok {
		return
	}
	n.pauseAfterQueuedHeartbeat(m.From, p, f)
	n.abandonChunk(p, f)
	p.accepted(n.now, f)
	if reply.Success {
		if f.last > p.match {
			p.advanced = n.now
		}
		p.succeeded(f, n.opts.MaxBatch)
		p.endRound(n.now, n.log.last().Index, n.opts.ElectionTimeout)
		n.advanceCommit()
		n.advanceChange()
	} else if reply.DiskFull {
		p.refused(f, n.now.Add(n.opts.HeartbeatInterval))
	} else if p.isCurrentRejection(f) {
		p.probe(logsDiffer, min(f.prev, n.resumeAt(f.prev, reply)))
	} else if p.wasOvertaken(f) {
		p.probe(requestLost, p.match+1)
	}
	n.finishReads()
}

// resumeAt returns the next index to try after a rejection at prev. It skips a whole conflicting term at once (§5.3).
func (n *Node) resumeAt(prev Index, reply AppendEntriesReply) Index {
	if reply.ConflictTerm == 0 {
		return reply.ConflictIndex
	}
	if last := n.log.lastUpToTerm(prev, reply.ConflictTerm); last >= reply.ConflictIndex {
		if term, _ := n.log.term(last); term == reply.ConflictTerm {
			return last + 1
		}
	}
	return reply.ConflictIndex
}

// requestFailed handles a request that will get no reply. The leader retries after an eighth of the heartbeat interval, and halves the
// batch limit if the request had several entries.
func (n *Node) requestFailed(p *progress, requestID uint64) {
	f, ok := p.lose(requestID)
	if !ok {
		return
	}
	p.retryAt = n.now.Add(n.opts.HeartbeatInterval / 8)
	p.countUnanswered(f)
	if f.kind == sentChunk {
		n.chunkFailed(p)
	}
	if f.kind == sentEntries && f.epoch == p.epoch {
		if f.last > f.prev+1 {
			p.limit = max(1, p.limit/2) // the batch may have been too large; a single entry cannot be split
		}
		if p.state == StateReplicate {
			p.probe(requestLost, p.match+1)
		} // else the probe is sent again
	}
}
