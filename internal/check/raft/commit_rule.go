package raft

import (
	"context"
	"fmt"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

// commitRule: a leader counts replicas only to commit entries of its own term. Older entries are committed with them
// (§5.4.2, Figure 8).
//
// So the last entry of every commit by a leader has the leader's term. Commits by followers are not judged.
func commitRule(_ context.Context, r *check.Result) string {
	needEvents(r)
	for _, node := range r.Run.Nodes {
		for e := range r.Run.EventsOf(node).All() {
			if e.Event != observe.EventCommit || e.Role != observe.RoleLeader || len(e.Entries) == 0 {
				continue
			}
			r.Judged++
			if term := e.Entries[len(e.Entries)-1].Term(); term != e.Term {
				failEvent(r, e, "%s, the leader of term %d, committed up to entry %d, which is of term %d: a later leader may still replace it",
					node, e.Term, e.Last, term)
			}
		}
	}
	return fmt.Sprintf("%s by %s up to an entry of the leader's own term",
		plural.Count(r.Judged, "commit"), plural.Agree(r.Judged, "a leader,", "leaders, each"))
}
