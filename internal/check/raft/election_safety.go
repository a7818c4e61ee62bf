package raft

import (
	"cmp"
	"context"
	"slices"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

// electionSafety: at most one leader is elected in a term (Figure 3, Election Safety), also over restarts.
//
// Two leaders at the same time are correct if their terms differ: an old leader may be cut off and not know of the new one.
// The metric raft_last_won_term shows winners whose event is missing.
func electionSafety(_ context.Context, r *check.Result) string {
	if !r.Run.OnlyMetrics {
		needEvents(r)
	}
	winners := map[uint64]winner{}
	var events []observe.Event
	for _, node := range r.Run.Nodes {
		events = slices.AppendSeq(events, r.Run.EventsOf(node).Rare())
	}
	slices.SortStableFunc(events, func(a, b observe.Event) int { return cmp.Compare(a.Mono, b.Mono) })
	for _, e := range events {
		if e.Event == observe.EventRole && e.Role == observe.RoleLeader {
			won(r, winners, e.Term, winner{node: e.Node, incarnation: e.Inc, mono: e.Mono, source: source(&e)})
		}
	}
	for _, node := range r.Run.Nodes {
		for _, s := range r.Run.Samples[node] {
			if term := s.Series["raft_last_won_term"]; term > 0 {
				won(r, winners, uint64(term), winner{node: node, mono: s.Mono, source: "raft_last_won_term"})
			}
		}
	}
	return plural.Count(len(winners), "term") + " with one leader" + plural.Agree(len(winners), "", " each")
}

// winner is a node that won an election.
type winner struct {
	node, source string
	incarnation  string // "" if a sample showed it
	mono         int64
}

func won(r *check.Result, winners map[uint64]winner, term uint64, w winner) {
	r.Judged++
	first, known := winners[term]
	switch {
	case !known:
		winners[term] = w
	case first.node != w.node:
		r.Fail(w.mono, w.node, "%s won the election of term %d (%s), but %s had already won it at %s (%s)",
			w.node, term, w.source, first.node, r.Run.Offset(first.mono), first.source)
	case w.incarnation != "" && first.incarnation != "" && first.incarnation != w.incarnation:
		r.Fail(w.mono, w.node, "%s won the election of term %d again after a restart (%s, first %s): it forgot its vote",
			w.node, term, w.source, first.source)
	}
}
