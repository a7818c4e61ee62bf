package protocol

import "cmp"

// advanceCommit commits what a majority has on disk (§5.3, §5.4.2).
func (n *Node) advanceCommit() {
	if n.awaitsEvidence() { // if disks were lost, this cluster is about to stop, and its writes will be thrown away
		return
	}
	index := reachedBy(n.quorum, func(id NodeID) Index {
		if id == n.opts.ID {
			return n.disk.durable
		}
		return n.progress[id].match
	}, cmp.Compare[Index])
	// §5.4.2, Figure 8: only entries of the current term commit by counting replicas. Earlier entries commit with them.
	if term, ok := n.log.term(index); !ok || term != n.hard.Term {
		return
	}
	n.commitTo(index)
	n.registerEarlyReads()
	n.finishReads() // the configuration may have changed to a smaller quorum
	n.advanceChange()
}

// commitTo moves the commit index forward, never back. Every role uses it.
func (n *Node) commitTo(index Index) {
	if index <= n.commitIndex {
		return
	}
	first := n.commitIndex + 1
	entries := n.log.slice(first, index)
	n.commitIndex = index
	n.pendingBytes = max(0, n.pendingBytes-DataBytes(entries))
	n.emit(EntriesCommitted{Term: n.hard.Term, Role: n.role, First: first, Last: n.log.position(index), Entries: entries})
	if at := n.configIndex(); first <= at && at <= index {
		n.emit(ConfigurationChanged{Term: n.hard.Term, Index: at, Configuration: n.config(), Committed: true})
	}
}
