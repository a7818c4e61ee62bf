package protocol

import "time"

// keepsLogFor reports whether compaction must spare the entries that a peer needs after its snapshot. Without them, a peer that takes
// longer to receive a snapshot than the leader takes to make the next one would never catch up. The log stays bounded: the leader gives
// up on a peer that is silent or falls too far behind, and when its own disk is low.
func (n *Node) keepsLogFor(p *progress) bool {
	return p.gotSnapshot && p.continuesAfter() >= n.log.compacted.Index &&
		p.repliedSince(n.givenUpBefore()) && int64(p.backlog) <= n.maxBacklog() && !n.DiskLow()
}

// continuesAfter returns the last index that the peer has, or will have from the snapshot that it is receiving.
func (p *progress) continuesAfter() Index { return max(p.match, p.sending.meta.Index) }

// givenUpBefore returns how old a peer's last sign of life may be. On a slow link, even heartbeats wait behind chunks.
func (n *Node) givenUpBefore() time.Time { return n.now.Add(-10 * n.opts.ElectionTimeout) }

// maxBacklog is at least the size of a snapshot, because up to there it costs less to send the entries.
func (n *Node) maxBacklog() int64 {
	if n.opts.SnapshotBytes < 0 {
		return max(n.snapshot.Size, defaultSnapshotBytes)
	}
	return max(n.snapshot.Size, int64(n.opts.SnapshotBytes))
}

// growBacklogs counts entries that the leader is about to append.
func (n *Node) growBacklogs(entries []Entry) {
	for _, p := range n.progress {
		if !p.gotSnapshot {
			continue
		}
		if p.match == n.log.last().Index {
			p.backlog = 0 // entries whose replies were lost have not been subtracted
		}
		p.backlog += LogBytes(entries)
	}
}
