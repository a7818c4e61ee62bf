package raft

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"whitewater/internal/check"
	"whitewater/pkg/harness/observe"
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
	committed, leaders := commitTerms(r.Run), leaderships(r.Run)
	for _, l := range leaders {
		r.Judged++
		holdsCommitted(r, l, committed)
	}
	return fmt.Sprintf("%d leaders, each with all entries that were committed before its term", len(leaders))
}

func holdsCommitted(r *check.Result, l leadership, committed []commitTerm) {
	for _, c := range committed {
		if c.term >= l.term {
			continue
		}
		held := l.log.at(c.index)
		switch {
		case c.index > l.log.last():
			r.Fail(l.mono, l.node, "%s was elected in term %d with a log that ends at entry %d, but entry %d had been committed in term %d or earlier, as %s reported",
				l.node, l.term, l.log.last(), c.index, c.term, c.node)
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
	type key struct {
		index uint64
		entry observe.Entry
	}
	earliest := map[key]commitTerm{}
	for _, node := range r.Nodes {
		for _, e := range r.Events[node] {
			if e.Event != observe.EventCommit {
				continue
			}
			for i, entry := range e.Entries {
				k := key{e.First + uint64(i), entry}
				if c, seen := earliest[k]; !seen || e.Term < c.term {
					earliest[k] = commitTerm{index: k.index, entry: entry, term: e.Term, node: node}
				}
			}
		}
	}
	all := make([]commitTerm, 0, len(earliest))
	for _, c := range earliest {
		all = append(all, c)
	}
	slices.SortFunc(all, func(a, b commitTerm) int { return cmp.Compare(a.index, b.index) })
	return all
}

// leadership is the time in which a node was leader, with its log at the election.
type leadership struct {
	node        string
	incarnation string
	term        uint64
	mono        int64 // time of the election
	until       int64 // time of the next role or stop event; 0: none was reported
	log         nodeLog
}

// leaderships returns the leaderships of all nodes.
func leaderships(r *check.Run) []leadership {
	var all []leadership
	for _, node := range r.Nodes {
		var log nodeLog
		leads := false
		for _, e := range r.Events[node] {
			log.apply(e)
			if leads && e.Event == observe.EventAppend && e.Durable {
				all[len(all)-1].log.apply(e)
			}
			if e.Event != observe.EventRole && e.Event != observe.EventStart && e.Event != observe.EventStop {
				continue
			}
			if leads && e.Event != observe.EventStart {
				all[len(all)-1].until = e.Mono
			}
			leads = e.Event == observe.EventRole && e.Role == observe.RoleLeader
			if leads {
				all = append(all, leadership{node: e.Node, incarnation: e.Inc, term: e.Term, mono: e.Mono, log: log.clone()})
			}
		}
	}
	return all
}
