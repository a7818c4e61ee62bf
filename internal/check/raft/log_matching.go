package raft

import (
	"context"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

// logMatching: logs that hold an entry with the same index and term hold the same entries up to it (Figure 3, Log Matching).
// Terms never decrease along a log, no log has a gap, and a leader never truncates its own (Leader Append-Only).
//
// Each appended entry, and each entry of the final logs, is compared with the first entry seen with the same index and term. Both must
// have the same checksum and the same previous entry. By induction, all earlier entries then match too. A log that begins after a
// snapshot is compared from there on. Entries at the same index may differ if their terms differ.
func logMatching(_ context.Context, r *check.Result) string {
	needEvents(r)
	m := logMatcher{Result: r, first: pages[appended]{}}
	for _, node := range r.Run.Nodes {
		m.node(node)
	}
	return plural.Count(r.Judged, "entry") + " compared; those with the same index and term are equal"
}

// logMatcher compares the logs of all nodes.
type logMatcher struct {
	*check.Result
	first pages[appended]
}

// appended is an entry in a node's log.
type appended struct {
	*origin
	entry  observe.Entry
	before slot
}

// node follows the log of one node through its events.
func (m *logMatcher) node(node string) {
	var log nodeLog
	role, incarnation := "", "" // incarnation is from the latest start event; without one, the end of the log is not known
	for e := range m.Run.EventsOf(node).All() {
		switch e.Event {
		case observe.EventStart:
			role, incarnation = "", e.Inc
		case observe.EventRole:
			role = e.Role
		case observe.EventTruncate:
			if role == observe.RoleLeader {
				failEvent(m.Result, e, "%s truncated its own log from entry %d while it was leader", node, e.From)
			}
		case observe.EventAppend:
			if e.First > log.last()+1 && e.Inc == incarnation {
				failEvent(m.Result, e, "%s appended entry %d, but its log ended at entry %d: the log has a gap", node, e.First, log.last())
			}
		}
		log.apply(e)
		if e.Event == observe.EventAppend {
			from := originOf(&e)
			for index := e.First; index <= e.Last; index++ {
				m.compare(&log, index, appended{origin: from})
			}
		}
	}
	m.finalLog(node, &log)
}

// compare compares the log's entry at an index with the first one of the same index and term.
func (m *logMatcher) compare(log *nodeLog, index uint64, a appended) {
	here := log.at(index)
	if !here.known || here.termOnly {
		return
	}
	a.entry, a.before = here.entry, log.at(index-1)
	m.Judged++
	if a.before.known && a.before.entry.Term() > a.entry.Term() {
		m.Fail(a.mono, a.node, "the log of %s has term %d at entry %d and the lower term %d after it (%s)",
			a.node, a.before.entry.Term(), index-1, a.entry.Term(), a.origin)
	}
	p := position{index: index, term: a.entry.Term()}
	first := m.first.get(p)
	switch {
	case first.origin == nil:
		m.first.set(p, a)
	case first.entry != a.entry:
		m.Fail(a.mono, a.node, "entry %d of term %d has checksum %08x on %s (%s), but %08x on %s (%s)",
			index, p.term, a.entry.Checksum(), a.node, a.origin, first.entry.Checksum(), first.node, first.origin)
	case !first.before.matches(a.before):
		m.Fail(a.mono, a.node, "the entry before entry %d of term %d has %v on %s (%s), but %v on %s (%s)",
			index, p.term, a.before, a.node, a.origin, first.before, first.node, first.origin)
	case a.before.moreSpecific(first.before):
		m.first.set(p, a)
	}
}

// finalLog calls compare for each entry of a node's final log. "reported" is the same log, rebuilt from the node's events.
func (m *logMatcher) finalLog(node string, reported *nodeLog) {
	final := m.Run.Logs[node]
	from := &origin{node: node, event: "final log", mono: m.Run.End}
	log := reported // its memory is used again; compare reads only the final entries and the one before them
	log.resize(max(final.First, 1) - 1)
	for i, e := range final.Entries {
		if want := final.First + uint64(i); e.Index != want {
			m.Fail(0, node, "the final log of %s has entry %d where entry %d belongs", node, e.Index, want)
			return
		}
		log.slots = append(log.slots, knownSlot(observe.Entry{e.Term, uint64(e.Checksum)}))
		m.compare(log, e.Index, appended{origin: from})
	}
}
