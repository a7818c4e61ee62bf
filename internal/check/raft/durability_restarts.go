package raft

import (
	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

// recovery checks the restarts of one node. Each process must recover the log that the previous process had on disk.
type recovery struct {
	*check.Result
	committed map[uint64]commitReport
	applied   appliedIndexes
	log       nodeLog // the node's log before the current event
	compacted uint64  // on disk, the log began after this index
	ownIndex  uint64  // highest index that this node has applied
}

func restarts(r *check.Result) {
	committed, applied := committedEntries(r.Run), appliedIndexesOf(r.Run)
	for _, node := range r.Run.Nodes {
		n := recovery{Result: r, committed: committed, applied: applied}
		for _, p := range processes(r.Run, node) {
			if p.wiped {
				n = recovery{Result: r, committed: committed, applied: applied}
			}
			for e := range p.events() {
				n.event(p, e)
			}
		}
	}
}

func (n *recovery) event(p process, e observe.Event) {
	switch e.Event {
	case observe.EventStart:
		if p.restarted {
			n.firstEntry(p, e)
			n.lastEntry(e)
		}
		n.compacted = max(n.compacted, max(e.First, 1)-1)
	case observe.EventInstall:
		n.compacted = max(n.compacted, e.Last)
	case observe.EventApply:
		n.ownIndex = max(n.ownIndex, e.Last)
	}
	n.log.apply(e)
}

// firstEntry judges where a recovered log begins. It may begin earlier than last reported, if that compaction was not on disk
// yet. It may begin later, if a kill lost the event of a compaction or of an installed snapshot. A snapshot that a node stores
// while it stops does not move the beginning: it covers only entries on disk, and the compaction would follow its event.
func (n *recovery) firstEntry(p process, e observe.Event) {
	compacted := max(e.First, 1) - 1
	own := !p.complete && compacted <= n.ownIndex
	// A leader's snapshot replaces the log only if the disk does not have the committed entries up to its end.
	installed := compacted > min(n.log.committed, n.log.durable) && n.applied.elsewhere(e.Node, compacted, e.Mono)
	switch {
	case compacted < n.compacted:
		failEvent(n.Result, e, "%s restarted with a log that begins with entry %d, but it had already removed the entries before %d from its disk",
			e.Node, compacted+1, n.compacted+1)
	case compacted > n.log.compacted && !own && !installed:
		failEvent(n.Result, e, "%s restarted with a log that begins with entry %d; before, it began with entry %d, and no snapshot explains why the entries between are gone",
			e.Node, compacted+1, n.log.compacted+1)
	}
}

// lastEntry judges where a recovered log ends, and the term of its last entry.
func (n *recovery) lastEntry(e observe.Event) {
	held := n.log.at(e.Last)
	switch {
	case n.replaced(held, e):
	case e.Last < n.log.durable:
		failEvent(n.Result, e, "%s restarted with a log that ends at entry %d, but entries up to %d had been on its disk", e.Node, e.Last, n.log.durable)
	case e.Last > 0 && e.Last <= n.log.durable && held.known && held.entry.Term() != e.LastTerm:
		failEvent(n.Result, e, "%s restarted with entry %d of term %d, but before the restart that entry had term %d", e.Node, e.Last, e.LastTerm, held.entry.Term())
	}
}

// replaced reports whether a later leader may have replaced the end of the log just before a kill, so that no event shows it. This
// requires that the new last entry has a later term, that another node had it too, and that no committed entry is missing.
func (n *recovery) replaced(held slot, e observe.Event) bool {
	if held.known && held.entry.Term() >= e.LastTerm || !reportedElsewhere(n.Run, e.Node, position{e.Last, e.LastTerm}) {
		return false
	}
	for index := e.Last; index <= n.log.durable; index++ {
		gone, committed := n.log.at(index), n.committed[index]
		if gone.known && committed.event != nil && gone.matches(knownSlot(committed.entry)) {
			return false
		}
	}
	return true
}
