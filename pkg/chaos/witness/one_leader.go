package witness

import (
	"cmp"
	"fmt"
	"slices"

	"whitewater/pkg/chaos/link"
)

// termLeader is the leader of a term, from the LeaderID of a request that only leaders send.
type termLeader struct {
	term   uint64
	leader string
	by     *sighting
}

// leaders are the leaders of the latest terms.
type leaders struct {
	byTerm    []termLeader
	forgotten uint64 // the highest term that has been removed
}

// checkLeader checks that a term has one leader (§5.2). AppendEntries, InstallSnapshot, ConfirmLeader and TimeoutNow name the leader.
func (c *cluster) checkLeader(conn *connection, f *link.ObservedFrame, term uint64, leader []byte) {
	l := &c.leaders
	i, found := slices.BinarySearchFunc(l.byTerm, term, func(r termLeader, term uint64) int { return cmp.Compare(r.term, term) })
	switch {
	case found && l.byTerm[i].leader == string(leader):
	case found:
		was := l.byTerm[i]
		c.w.findings.add(Finding{
			Rule: RuleOneLeader, Cluster: c.id, Node: string(leader), Term: term,
			Summary: fmt.Sprintf("term %d has two leaders: %s, and earlier %s", term, leader, was.leader),
			Message: conn.see(f).field(f, "LeaderID").shown(), Earlier: was.by.shown(),
		})
	case term <= l.forgotten:
		c.w.counts.skip(skippedLeaders)
	default:
		r := termLeader{term: term, leader: string(leader), by: conn.see(f).field(f, "LeaderID")}
		l.byTerm = slices.Insert(l.byTerm, i, r)
		if len(l.byTerm) > c.w.limits.Terms {
			l.forgotten = l.byTerm[0].term
			l.byTerm = slices.Delete(l.byTerm, 0, 1)
		}
	}
}
