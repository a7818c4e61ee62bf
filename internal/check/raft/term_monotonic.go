package raft

import (
	"context"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

// termMonotonic: the term of a node never decreases, also over a restart.
//
// A node that is killed may forget a term that it had only in memory, as nothing depended on it yet. So across a restart, the check
// compares only terms that must have been on disk. Within a process it compares all samples, and the events that show the current term.
// Vote and append events are left out: they are written after the sync, when the node may already be in a higher term.
func termMonotonic(_ context.Context, r *check.Result) string {
	for _, node := range r.Run.Nodes {
		durable := uint64(0)
		for _, p := range processes(r.Run, node) {
			if p.wiped {
				durable = 0
			}
			durable = termsIncrease(r, p, durable)
		}
		for _, samples := range samplesByProcess(r.Run.Samples[node]) {
			neverDecreases(r, node, samples, "raft_term")
		}
	}
	return "no term decreased in " + plural.Count(r.Judged, "observation")
}

// termsIncrease judges one process. durable is the highest term on disk before the process started. The result is the highest term on
// disk when it ended.
func termsIncrease(r *check.Result, p process, durable uint64) uint64 {
	before := uint64(0)
	for e := range p.events() {
		r.Judged++
		if e.Event == observe.EventStart && e.Term < durable {
			failEvent(r, e, "%s restarted in term %d, but term %d had been on its disk", e.Node, e.Term, durable)
		}
		switch e.Event {
		case observe.EventStart, observe.EventRole, observe.EventLeader, observe.EventCommit, observe.EventSnapshot:
			if e.Term < before {
				failEvent(r, e, "%s went back from term %d to term %d", e.Node, before, e.Term)
			}
			before = e.Term
		}
		durable = max(durable, durableTerm(e))
	}
	return durable
}

// durableTerm returns the term that must have been on disk when e was written, 0 if e shows none.
func durableTerm(e observe.Event) uint64 {
	switch {
	case e.Event == observe.EventStart,
		e.Event == observe.EventVote,
		e.Event == observe.EventInstall,
		e.Event == observe.EventRole && e.Role == observe.RoleLeader:
		return e.Term
	case e.Event == observe.EventAppend && e.Durable && len(e.Entries) > 0:
		return e.Entries[len(e.Entries)-1].Term()
	case e.Event == observe.EventSnapshot:
		return e.LastTerm
	}
	return 0
}
