package protocol

// SnapshotAt describes a snapshot of the state after the entry at index, without size and checksum. ok is false if the
// entry is not committed and durable here, or not above the last snapshot.
func (n *Node) SnapshotAt(index Index) (at SnapshotMeta, ok bool) {
	term, ok := n.log.term(index)
	if !ok || index <= n.snapshot.Index || index > min(n.commitIndex, n.disk.durable) {
		return SnapshotMeta{}, false
	}
	return SnapshotMeta{Position: Position{Term: term, Index: index}, Configuration: n.configurationAt(index)}, true
}

// SnapshotStored reports that a snapshot of this node is durable. Entries that it covers leave the log, except the last SnapshotKeep of
// those in memory. With these, a slow follower can catch up without a snapshot. A snapshot older than the present one changes nothing.
// A leader also keeps what a follower needs after the snapshot that it was sent.
func (n *Node) SnapshotStored(meta SnapshotMeta) Output {
	if meta.Index <= n.snapshot.Index || meta.Index > n.commitIndex {
		return n.take()
	}
	n.snapshot = meta
	n.compactConfigurations(meta.Index)
	if meta.Index > n.lastApplied {
		n.restore = meta // storage returned a newer snapshot, which came from a leader and is ahead of the state machine
	}
	keep := Index(max(0, n.opts.SnapshotKeep))
	if n.DiskLow() {
		keep = 0
	}
	begin := min(meta.Index, max(meta.Index-min(keep, meta.Index), n.log.before().Index))
	for _, p := range n.progress {
		if n.keepsLogFor(p) {
			begin = min(begin, p.continuesAfter())
		}
	}
	if begin > n.log.compacted.Index {
		n.log.compact(begin)
		n.disk.compact = n.log.compacted
	}
	n.emit(SnapshotSaved{Term: n.hard.Term, Compacted: n.log.compacted, Meta: meta})
	return n.take()
}
