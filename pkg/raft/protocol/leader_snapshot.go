package protocol

import "time"

// snapshotTransfer is a snapshot that a leader sends to a follower. One chunk is in flight at a time. The reply says where the next one
// must begin, so that the leader need not repeat earlier chunks when one is lost.
type snapshotTransfer struct {
	meta     SnapshotMeta
	offset   int64
	advanced time.Time // when the peer last stored a chunk
}

// sendSnapshot sends the next chunk to a peer whose next entry is not in the log any more. The request has no data yet:
// the caller of Replicate adds it.
func (n *Node) sendSnapshot(peer NodeID, p *progress) {
	if p.state != StateSnapshot {
		if p.next >= n.log.first() || n.snapshot.IsZero() || n.snapshotSenders() >= n.opts.MaxSnapshotSenders || n.mustWait(p) {
			return
		}
		p.become(entriesGone)
		p.sending = snapshotTransfer{meta: n.snapshot}
		p.gotSnapshot, p.backlog = true, 0
	}
	if p.count(sentChunk) > 0 {
		return
	}
	meta := p.sending.meta
	n.send(peer, n.track(p, inflight{kind: sentChunk, last: meta.Index}), InstallSnapshotRequest{
		Term: n.hard.Term, LeaderID: n.opts.ID, LeaderURL: n.opts.LeaderURL,
		LastIncludedIndex: meta.Index, LastIncludedTerm: meta.Term, Configuration: meta.Configuration,
		Size: meta.Size, Checksum: meta.Checksum, Offset: p.sending.offset, ToDirectory: n.directoryOf(peer),
	})
}

// mustWait reports whether another peer that needs a snapshot has replied more recently. This keeps unreachable peers from delaying the
// snapshots of reachable ones.
func (n *Node) mustWait(p *progress) bool {
	for _, other := range n.progress {
		if n.needsSnapshot(other) && other.contact.After(p.contact) {
			return true
		}
	}
	return false
}

// needsSnapshot reports whether a peer needs a snapshot that is not being sent yet.
func (n *Node) needsSnapshot(p *progress) bool {
	return p.state != StateSnapshot && !p.replaced && p.next < n.log.first()
}

func (n *Node) snapshotSenders() int {
	count := 0
	for _, p := range n.progress {
		if p.state == StateSnapshot {
			count++
		}
	}
	return count
}

// SendsSnapshot reports whether a snapshot is being sent to peer.
func (n *Node) SendsSnapshot(peer NodeID) bool {
	p := n.progress[peer]
	return p != nil && p.state == StateSnapshot
}

// chunkFailed handles a chunk that got no reply or was not stored. The chunk is sent again later, unless another peer is waiting for a
// snapshot, or there is a newer one and this transfer is stuck. The follower keeps the chunks that it has.
func (n *Node) chunkFailed(p *progress) {
	if p.state != StateSnapshot {
		return
	}
	wanted := false
	for _, other := range n.progress {
		wanted = wanted || n.needsSnapshot(other)
	}
	worthFinishing := n.keepsLogFor(p) && p.sending.advanced.After(n.givenUpBefore())
	if wanted || p.sending.meta != n.snapshot && !worthFinishing {
		p.become(snapshotDropped)
	}
}

// abandonChunk stops waiting for a chunk that was sent during a silence of the peer, so that the leader sends it again. The peer has
// answered a later request, so the chunk was most likely lost. Waiting for its deadline would delay the snapshot by more than a second.
// A chunk from the last moment of the silence may be crossing a narrow link, so the peer gets time to report that.
func (n *Node) abandonChunk(p *progress, answered inflight) {
	interval := n.opts.HeartbeatInterval
	if n.now.Sub(p.contact) > 2*interval {
		p.silentUntil = answered.sent
	}
	for _, f := range p.inflight {
		if f.kind != sentChunk || !f.sent.Before(p.silentUntil) || p.wasReceiving(f) {
			continue
		}
		reportMayCome := p.silentUntil.Sub(f.sent) <= interval && n.now.Sub(f.sent) < 3*interval
		if !reportMayCome {
			p.lose(f.requestID)
		}
		return
	}
}

func (n *Node) handleInstallSnapshotReply(m Message, reply InstallSnapshotReply) {
	p, f, ok := n.matchReply(m, reply.Term, reply.Identity, sentChunk)
	if !ok || p.state != StateSnapshot || p.sending.meta.Index != f.last {
		return
	}
	p.accepted(n.now, f)
	if reply.Installed {
		n.emit(SnapshotSent{Peer: m.From, Meta: p.sending.meta})
		p.become(snapshotInstalled)
		p.match = max(p.match, f.last)
		p.next = p.match + 1
		n.advanceCommit()
	} else {
		next := min(max(0, reply.NextOffset), p.sending.meta.Size)
		if next == p.sending.offset { // the peer did not store the chunk: its disk may be full
			p.retryAt = n.now.Add(n.opts.HeartbeatInterval)
			n.chunkFailed(p)
		} else {
			p.sending.offset, p.sending.advanced = next, n.now
		}
	}
	n.finishReads()
}
