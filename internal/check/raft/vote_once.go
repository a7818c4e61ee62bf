package raft

import (
	"cmp"
	"context"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

// voteOnce: a node votes for at most one candidate in a term (§5.2), also after a restart.
//
// A node may vote for the same candidate again, because the first reply can be lost. Pre-votes do not count. A node whose disk was wiped
// may vote again; the membership check fails if a leader needed that vote.
func voteOnce(_ context.Context, r *check.Result) string {
	needEvents(r)
	for _, node := range r.Run.Nodes {
		votes := map[uint64]observe.Event{} // the node's first vote in each term
		for e := range r.Run.EventsOf(node).Rare() {
			first, voted := votes[e.Term]
			switch {
			case e.Event == observe.EventWipe:
				clear(votes)
			case e.Event == observe.EventStart && voted && e.VotedFor != first.Candidate:
				failEvent(r, e, "%s restarted in term %d with a vote for %s, but it had voted for %s (%s): it can now vote twice",
					node, e.Term, cmp.Or(e.VotedFor, "nobody"), first.Candidate, source(&first))
			case e.Event != observe.EventVote || !e.Granted:
			case !voted:
				r.Judged++
				votes[e.Term] = e
			default:
				r.Judged++
				if first.Candidate != e.Candidate {
					failEvent(r, e, "%s voted for %s in term %d, but it had already voted for %s at %s (%s)",
						node, e.Candidate, e.Term, first.Candidate, r.Run.Offset(first.Mono), source(&first))
				}
			}
		}
	}
	return plural.Count(r.Judged, "vote") + ", at most one candidate for each node and term"
}
