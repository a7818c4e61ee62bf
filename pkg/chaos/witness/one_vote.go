package witness

import (
	"cmp"
	"fmt"
	"slices"

	"whitewater/pkg/chaos/link"
)

// vote is a vote that a node granted in a reply, or a candidate's vote for itself. Pre-votes do not count.
type vote struct {
	term      uint64
	candidate string
	own       bool
	by        *sighting
}

// votes are the votes of one node in the latest terms.
type votes struct {
	limit     int
	byTerm    []vote
	forgotten uint64 // the highest term that has been removed
}

// checkVote checks that a node votes for at most one candidate in a term (§5.2), also after a restart. A RequestVote counts as the
// candidate's vote for itself, because a candidate saves that vote to disk before it sends the request.
func (c *cluster) checkVote(conn *connection, f *link.ObservedFrame, voter *node, b vote) {
	v := &voter.votes
	i, found := slices.BinarySearchFunc(v.byTerm, b.term, func(b vote, term uint64) int { return cmp.Compare(b.term, term) })
	field := "VoteGranted"
	if b.own {
		field = "CandidateID"
	}
	switch {
	case found && v.byTerm[i].candidate == b.candidate:
	case found:
		was := v.byTerm[i]
		c.w.findings.add(Finding{
			Rule: RuleOneVote, Cluster: c.id, Node: voter.name, Term: b.term,
			Summary: fmt.Sprintf("%s voted twice in term %d: for %s, and earlier for %s", voter.name, b.term, b.candidate, was.candidate),
			Message: conn.see(f).field(f, field).shown(), Earlier: was.by.shown(),
		})
	case b.term <= v.forgotten:
		c.w.counts.skip(skippedVotes)
	default:
		b.by = conn.see(f).field(f, field)
		v.byTerm = slices.Insert(v.byTerm, i, b)
		if len(v.byTerm) > v.limit {
			v.forgotten = v.byTerm[0].term
			v.byTerm = slices.Delete(v.byTerm, 0, 1)
		}
	}
}
