package raft

import (
	"context"
	"fmt"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

// stateMachineSafety: no two nodes, and no two processes of one node, commit or apply different entries at the same index
// (Figure 3, State Machine Safety). A process commits and applies every entry in order. It begins with entry 1, or after the
// end of its snapshot, and a snapshot ends at an entry that was applied.
//
// Entries may be skipped in two places: up to the end of a leader's snapshot, and after a start, up to the newest snapshot that the
// node reported. A newer snapshot can be on its disk without an event; see unreportedSnapshot. The check accepts such a snapshot only if
// some node had applied exactly up to its last index, and the restarted node's metrics do not contradict it.
func stateMachineSafety(_ context.Context, r *check.Result) string {
	s := safety{Result: r, committed: committedEntries(r.Run), applied: appliedIndexesOf(r.Run), snapshots: snapshotIndexesOf(r.Run), allEvents: needEvents(r)}
	for _, node := range r.Run.Nodes {
		s.snapshot = 0
		for _, p := range processes(r.Run, node) {
			if p.wiped {
				s.snapshot = 0
			}
			s.process(p)
		}
	}
	return fmt.Sprintf("%s, %s same wherever it was committed or applied",
		plural.Count(len(s.committed), "entry"), plural.Agree(len(s.committed), "the", "each the"))
}

type safety struct {
	*check.Result
	committed map[uint64]commitReport
	applied   appliedIndexes
	snapshots appliedIndexes
	allEvents bool   // no node's events are missing
	snapshot  uint64 // last index of the newest known snapshot of the node being checked
}

// progress is how far one process has committed, or applied.
type progress struct {
	verb  string
	index uint64
	known bool // false until the first event after a start
	// stored is the last entry that the process found on its disk. Its first commit event omits those that it has not loaded into memory.
	stored uint64
}

func (s *safety) process(p process) {
	committed, applied := progress{verb: "committed"}, progress{verb: "applied"}
	for e := range p.events() {
		switch e.Event {
		case observe.EventStart:
			committed.stored = e.Last
		case observe.EventCommit:
			s.advance(&committed, p, e)
			committed.stored = 0
		case observe.EventApply:
			s.advance(&applied, p, e)
			s.Judged += len(e.Entries)
		case observe.EventSnapshot:
			s.snapshotEnd(e)
			s.snapshot = max(s.snapshot, e.Last)
			if s.snapshots.elsewhere(e.Node, e.Last, e.Mono) { // it may be a leader's; see appliedBehindCommit
				applied.index = max(applied.index, e.Last)
			}
		case observe.EventInstall:
			s.snapshotEnd(e)
			for _, to := range []*progress{&committed, &applied} {
				to.index, to.known = max(to.index, e.Last), true
			}
			s.snapshot = max(s.snapshot, e.Last)
		}
	}
}

// advance judges one commit or apply event.
func (s *safety) advance(to *progress, p process, e observe.Event) {
	before := e.First - 1
	switch {
	case before > max(to.index, s.snapshot) && before <= to.stored: // the apply events must list the omitted entries
	case to.known && before != to.index:
		failEvent(s.Result, e, "%s %s entry %d directly after entry %d; a process must not skip or repeat entries", e.Node, to.verb, e.First, to.index)
	case !to.known && before != s.snapshot && !s.unreportedSnapshot(p, before):
		failEvent(s.Result, e, "the first entry that %s %s after its start is entry %d instead of entry %d, the next one after its snapshot",
			e.Node, to.verb, e.First, s.snapshot+1)
	case !to.known:
		s.snapshot = before
	}
	to.index, to.known = e.Last, true
	for i, entry := range e.Entries {
		index := e.First + uint64(i)
		if first := s.committed[index]; first.entry != entry {
			failEvent(s.Result, e, "%s %s a different entry %d than %s: %v on %s, but %v on %s (%s)",
				e.Node, to.verb, index, first.event.node, entry, e.Node, first.entry, first.event.node, first.event)
		}
	}
}

// unreportedSnapshot reports whether a process can have started from a snapshot that ends at index, although no event reported that
// snapshot. The previous process may have been killed before it wrote the event, or finished storing the snapshot while it stopped. Or it
// stored a leader's snapshot and did not install it, because its log had caught up meanwhile.
func (s *safety) unreportedSnapshot(p process, index uint64) bool {
	start := p.first()
	if !p.restarted || start.Event != observe.EventStart || index < s.snapshot || index+1 < start.First || index > start.Last {
		return false
	}
	since, own := s.applied[start.Node][index]
	own = own && since < start.Mono
	return (own || s.applied.elsewhere(start.Node, index, start.Mono)) && s.metricsShowSnapshot(p, index)
}

// metricsShowSnapshot reports whether the first sample of a process shows a snapshot that reaches index. Without a sample it
// returns true.
func (s *safety) metricsShowSnapshot(p process, index uint64) bool {
	from, to := p.first().Mono, p.last().Mono
	for _, sample := range s.Run.Samples[p.first().Node] {
		value, has := sample.Series["raft_snapshot_index"]
		if has && sample.Mono > from && sample.Mono < to {
			return uint64(value) >= index
		}
	}
	return true
}

// snapshotEnd judges the last entry of a snapshot, which must have been committed before.
func (s *safety) snapshotEnd(e observe.Event) {
	first := s.committed[e.Last]
	switch {
	case first.event != nil && first.entry.Term() != e.LastTerm:
		failEvent(s.Result, e, "%s has a snapshot that ends at entry %d of term %d, but on %s that entry has term %d (%s)",
			e.Node, e.Last, e.LastTerm, first.event.node, first.entry.Term(), first.event)
	case s.allEvents && (first.event == nil || first.event.mono > e.Mono):
		failEvent(s.Result, e, "%s has a snapshot that ends at entry %d of term %d, which no node had committed", e.Node, e.Last, e.LastTerm)
	}
}
