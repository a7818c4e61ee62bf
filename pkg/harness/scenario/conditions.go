package scenario

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"whitewater/pkg/harness/cluster"
	"whitewater/pkg/harness/observe"
)

// conditions lists the conditions that depend on the state of the nodes, in the order in which they are awaited. The parameter "since" is
// the state from which counts start. "last" is the highest log index when the wait begins. p resolves selectors.
//
// Only running nodes count, because the last report of any other node is out of date. The conditions `behind` and `compacted.past` are
// exceptions: a log does not change while its node is not running.
func (a *await) conditions(since cluster.Snapshot, last uint64, p pool) ([]condition, error) {
	c := conditionList{since: since, pool: p}
	c.add(a.Terms > 0, mayHappen, fmt.Sprintf("%d new terms", a.Terms), func(now cluster.Snapshot) bool {
		return now.MaxTerm() >= since.MaxTerm()+uint64(a.Terms)
	})
	c.add(a.LostTerms > 0, mayHappen, fmt.Sprintf("%d terms without a leader", a.LostTerms), func(now cluster.Snapshot) bool {
		return lostTerms(since.MaxTerm(), now) >= a.LostTerms
	})
	c.one(a.Campaigning, mayHappen, "to campaign", func(now cluster.Snapshot, n string) bool {
		return now.Views[n].Running && now.Views[n].Campaigns > since.Views[n].Campaigns
	})
	c.one(a.Leader, mustHappen, "to lead", func(now cluster.Snapshot, n string) bool { return now.Leader() == n })
	c.one(a.Elected, mustHappen, "to be elected", func(now cluster.Snapshot, n string) bool {
		return slices.ContainsFunc(now.Elections[len(since.Elections):], func(e cluster.Election) bool {
			return e.Node == n && now.Views[n].Leads() && now.Views[n].Term == e.Term
		})
	})
	notLeader := c.nodes(a.NotLeader)
	c.add(a.NotLeader.given(), mustHappen, a.NotLeader.String()+" not to lead", func(now cluster.Snapshot) bool {
		return !slices.ContainsFunc(notLeader, func(n string) bool { return now.Views[n].Leads() })
	})

	c.every(a.Truncated, mayHappen, "to truncate the log", func(now, before cluster.View) bool { return now.Truncations > before.Truncations })
	c.every(a.Tail.Of, mayHappen, fmt.Sprintf("to have %d uncommitted entries", a.Tail.Entries), func(now, _ cluster.View) bool {
		return now.Last >= now.Commit+uint64(a.Tail.Entries)
	})
	behind := c.nodes(a.Behind.Of)
	c.add(a.Behind.Of.given(), mayHappen, fmt.Sprintf("%s to lack %d entries", a.Behind.Of, a.Behind.Entries), func(now cluster.Snapshot) bool {
		return now.Committed >= lastIndex(behind, now)+uint64(a.Behind.Entries)
	})
	c.add(a.Commits > 0, mustHappen, fmt.Sprintf("%d more committed entries", a.Commits), func(now cluster.Snapshot) bool {
		return now.Committed >= since.Committed+uint64(a.Commits)
	})

	of, past := c.nodes(a.Compacted.Of), c.nodes(a.Compacted.Past)
	c.add(a.Compacted.Of.given(), mayHappen, fmt.Sprintf("%s to compact the log past the end of %s", a.Compacted.Of, a.Compacted.Past), func(now cluster.Snapshot) bool {
		return allRun(of, now, func(n string) bool { return now.Views[n].Begins > max(last, lastIndex(past, now)) })
	})
	c.every(a.Snapshot, mayHappen, "to take a snapshot", func(now, before cluster.View) bool { return now.Snapshots > before.Snapshots })
	// This must happen: a scenario first waits for `compacted`, so only a snapshot can bring these nodes up to date.
	c.every(a.Installed, mustHappen, "to install a snapshot", func(now, before cluster.View) bool { return now.Installs > before.Installs })

	voters := c.nodes(a.Voters)
	c.add(a.Voters.given(), mustHappen, a.Voters.String()+" to be the voters", func(now cluster.Snapshot) bool { return areVoters(voters, now) })
	caughtUp, goal := c.nodes(a.CaughtUp), uint64(0)
	c.add(a.CaughtUp.given(), mustHappen, a.CaughtUp.String()+" to catch up", func(now cluster.Snapshot) bool {
		goal = cmp.Or(goal, now.Committed) // set the goal once, after all earlier conditions were met
		return haveCommitted(caughtUp, goal, now)
	})
	return c.all, errors.Join(c.errs...)
}

// condition is something that an await waits for.
type condition struct {
	what       string // as in "timed out after 5s waiting for …"
	mustHappen bool   // a correct cluster always meets the condition, so a timeout fails the run
	holds      func(now cluster.Snapshot) bool
	by         func(now cluster.Snapshot) string // set only if one node is enough to meet the condition; returns that node, or ""
}

// conditionList collects the conditions that one await step sets.
type conditionList struct {
	since cluster.Snapshot
	pool  pool
	all   []condition
	errs  []error // errors from resolving selectors
}

func (c *conditionList) nodes(s Selector) []string {
	if !s.given() {
		return nil
	}
	nodes, err := s.pick(c.pool)
	c.errs = append(c.errs, err)
	return nodes
}

func (c *conditionList) add(given, must bool, what string, holds func(now cluster.Snapshot) bool) {
	if given {
		c.all = append(c.all, condition{what: what, mustHappen: must, holds: holds})
	}
}

// one adds a condition that one of the nodes must meet.
func (c *conditionList) one(s Selector, must bool, what string, meets func(now cluster.Snapshot, node string) bool) {
	if !s.given() {
		return
	}
	nodes := c.nodes(s)
	by := func(now cluster.Snapshot) string {
		if i := slices.IndexFunc(nodes, func(n string) bool { return meets(now, n) }); i >= 0 {
			return nodes[i]
		}
		return ""
	}
	c.all = append(c.all, condition{s.String() + " " + what, must, func(now cluster.Snapshot) bool { return by(now) != "" }, by})
}

// every adds a condition that holds when all selected nodes are running and meet it.
func (c *conditionList) every(s Selector, must bool, what string, meets func(now, before cluster.View) bool) {
	nodes := c.nodes(s)
	c.add(s.given(), must, s.String()+" "+what, func(now cluster.Snapshot) bool {
		return allRun(nodes, now, func(n string) bool { return meets(now.Views[n], c.since.Views[n]) })
	})
}

// allRun reports whether all nodes run and meet a condition.
func allRun(nodes []string, now cluster.Snapshot, meets func(node string) bool) bool {
	return !slices.ContainsFunc(nodes, func(n string) bool { return !now.Views[n].Running || !meets(n) })
}

// lastIndex is the highest index in the logs of nodes.
func lastIndex(nodes []string, now cluster.Snapshot) uint64 {
	last := uint64(0)
	for _, n := range nodes {
		last = max(last, now.Views[n].Last)
	}
	return last
}

// areVoters reports whether exactly these nodes are the voters, at least one of them runs, and each one that runs knows that no change
// is under way.
func areVoters(nodes []string, now cluster.Snapshot) bool {
	knows := func(c cluster.Configuration) bool { return c.Settled() && slices.Equal(c.IDs(observe.Voter), nodes) }
	running := slices.DeleteFunc(slices.Clone(nodes), func(n string) bool { return !now.Views[n].Running })
	return knows(now.Configuration()) && len(running) > 0 &&
		!slices.ContainsFunc(running, func(n string) bool { return !knows(now.Views[n].Configuration) })
}

// haveCommitted reports whether all nodes run and have committed everything up to an index.
func haveCommitted(nodes []string, index uint64, now cluster.Snapshot) bool {
	return allRun(nodes, now, func(n string) bool { return now.Views[n].Commit >= index })
}
