package raft

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

// leaderCompleteness: the log of a leader holds, at its election, every entry that was committed in an earlier term
// (Figure 3, Leader Completeness).
//
// If a node in term t reports an entry as committed, the entry was committed in term t or earlier. So every leader of a later term must
// have it, and the check needs no clock. An append event with Durable set can appear after the election, although its entries were already
// on disk when the node won. These entries count as part of the log at the election. The check skips entries of unknown content. It also
// skips entries that the leader's snapshot covers, because state-machine-safety judges snapshots.
func leaderCompleteness(_ context.Context, r *check.Result) string {
	needEvents(r)
	committed := commitTerms(r.Run)
	for _, node := range r.Run.Nodes {
		logsAtElections(r.Run.EventsOf(node), func(l leadership, log *nodeLog) {
			r.Judged++
			holdsCommitted(r, l, log, committed)
		})
	}
	return fmt.Sprintf("%s%s with all entries that were committed before its term", plural.Count(r.Judged, "leader"), plural.Agree(r.Judged, "", ", each"))
}

func holdsCommitted(r *check.Result, l leadership, log *nodeLog, committed []commitTerm) {
	for _, c := range committed {
		if c.term >= l.term {
			continue
		}
		held := log.at(c.index)
		switch {
		case c.index > log.last():
			r.Fail(l.mono, l.node, "%s was elected in term %d with a log that ends at entry %d, but entry %d had been committed in term %d or earlier, as %s reported",
				l.node, l.term, log.last(), c.index, c.term, c.node)
			return
		case !held.matches(knownSlot(c.entry)):
			r.Fail(l.mono, l.node, "%s was elected in term %d with a different entry %d than the one that had been committed in term %d or earlier: %v instead of %v, as %s reported",
				l.node, l.term, c.index, c.term, held, c.entry, c.node)
			return
		}
	}
}

// commitTerm is a committed entry with the lowest term in which a node reported it as committed.
type commitTerm struct {
	index uint64
	entry observe.Entry
	term  uint64
	node  string
}

// commitTerms returns the committed entries, ordered by index.
func commitTerms(r *check.Run) []commitTerm {
	var all []commitTerm
	for _, node := range r.Nodes {
		known := all // from the nodes before this one, ordered by index
		for e := range r.EventsOf(node).All() {
			if e.Event != observe.EventCommit {
				continue
			}
			for i, entry := range e.Entries {
				c := commitTerm{index: e.First + uint64(i), entry: entry, term: e.Term, node: node}
				at, found := slices.BinarySearchFunc(known, c, compareCommitted)
				if !found || c.term < known[at].term {
					all = append(all, c)
				}
			}
		}
		slices.SortStableFunc(all, func(a, b commitTerm) int { return cmp.Or(compareCommitted(a, b), cmp.Compare(a.term, b.term)) })
		all = slices.CompactFunc(all, func(a, b commitTerm) bool { return compareCommitted(a, b) == 0 })
	}
	return all
}

func compareCommitted(a, b commitTerm) int {
	if a.index != b.index {
		return cmp.Compare(a.index, b.index)
	}
	return slices.Compare(a.entry[:], b.entry[:])
}

// leadership is the time in which a node was leader.
type leadership struct {
	node        string
	incarnation string
	term        uint64
	mono        int64 // time of the election
	until       int64 // time of the next role or stop event; 0: none was reported
}

func leadershipOf(e observe.Event) leadership {
	return leadership{node: e.Node, incarnation: e.Inc, term: e.Term, mono: e.Mono}
}

// changesRole reports whether an event ends the role that the node had, and whether the node is leader after it.
func changesRole(e observe.Event) (changes, leads bool) {
	changes = e.Event == observe.EventRole || e.Event == observe.EventStart || e.Event == observe.EventStop
	return changes, e.Event == observe.EventRole && e.Role == observe.RoleLeader
}

// leaderships returns the leaderships of all nodes.
func leaderships(r *check.Run) []leadership {
	var all []leadership
	for _, node := range r.Nodes {
		led := false
		for e := range r.EventsOf(node).Rare() {
			changes, leads := changesRole(e)
			if !changes {
				continue
			}
			if led && e.Event != observe.EventStart {
				all[len(all)-1].until = e.Mono
			}
			if led = leads; leads {
				all = append(all, leadershipOf(e))
			}
		}
	}
	return all
}

// logsAtElections calls visit with each leadership of a node and its log at the election. The log is valid only during the call.
func logsAtElections(events *check.Events, visit func(leadership, *nodeLog)) {
	var log, atElection nodeLog
	var current leadership
	led := false
	for e := range events.All() {
		log.apply(e)
		if led && e.Event == observe.EventAppend && e.Durable {
			atElection.apply(e)
		}
		changes, leads := changesRole(e)
		if !changes {
			continue
		}
		if led {
			visit(current, &atElection)
		}
		if led = leads; leads {
			current = leadershipOf(e)
			atElection.copyFrom(&log)
		}
	}
	if led {
		visit(current, &atElection)
	}
}
