package raft

import (
	"context"
	"fmt"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

// witnessAgreement: the nodes' events contain every vote and every leader that the proxy's witness saw on the wire.
//
// A node writes the event of a vote or election before it sends the resulting messages, so a missing event is an error of the node. An
// event without a message is allowed: a message may never have reached the proxy, and the witness forgets the oldest terms.
func witnessAgreement(_ context.Context, r *check.Result) string {
	needEvents(r)
	if !needWitness(r) {
		return ""
	}
	type vote struct {
		node string
		candidacy
	}
	votes, leaders := map[vote]bool{}, map[candidacy]bool{}
	for _, node := range r.Run.Nodes {
		for e := range r.Run.EventsOf(node).Rare() {
			switch {
			case e.Event == observe.EventVote && e.Granted:
				votes[vote{node, candidacy{e.Term, e.Candidate}}] = true
			case e.Event == observe.EventRole && e.Role == observe.RoleLeader:
				leaders[candidacy{e.Term, node}] = true
			}
		}
	}
	for _, c := range r.Run.Witness.Clusters {
		r.Judged += len(c.Votes) + len(c.Leaders)
		for _, v := range c.Votes {
			if !votes[vote{v.Node, candidacy{v.Term, v.Candidate}}] {
				r.Fail(v.Mono, v.Node, "%s sent a vote for %s in term %d, but its events contain no such vote", v.Node, v.Candidate, v.Term)
			}
		}
		for _, l := range c.Leaders {
			if !leaders[candidacy{l.Term, l.Leader}] {
				r.Fail(l.Mono, l.Leader, "%s sent messages as leader of term %d, but its events contain no such election", l.Leader, l.Term)
			}
		}
	}
	return fmt.Sprintf("%d %s in the nodes' events",
		r.Judged, plural.Agree(r.Judged, "vote or leader on the wire is", "votes and leaders on the wire are"))
}
