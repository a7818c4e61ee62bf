package step

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/cluster"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
)

// conditions lists the conditions that depend on the state of the nodes, in the order in which they are awaited. The parameter "since" is
// the state from which counts start. "last" is the highest log index when the wait begins. p resolves selectors.
//
// Only running nodes count, because the last report of any other node is out of date. The conditions `behind`, `lagging` and
// `compacted.past` are exceptions: a log does not change while its node is not running.
func (a *Await) conditions(since cluster.Snapshot, last uint64, p selector.Pool, excused ...string) ([]condition, error) {
	c := conditionList{since: since, pool: p, excused: excused}
	c.add(a.Terms > 0, stage.MayHappen, plural.Count(a.Terms, "new term"), func(now cluster.Snapshot) bool {
		return now.MaxTerm() >= since.MaxTerm()+uint64(a.Terms)
	})
	c.add(a.LostTerms > 0, stage.MayHappen, plural.Count(a.LostTerms, "term")+" without a leader", func(now cluster.Snapshot) bool {
		return stage.LostTerms(since.MaxTerm(), now) >= a.LostTerms
	})
	c.one(a.Campaigning, stage.MayHappen, "to campaign", func(now cluster.Snapshot, n string) bool {
		return now.Views[n].Running && now.Views[n].Campaigns > since.Views[n].Campaigns
	})
	c.one(a.Leader, stage.MustHappen, "to lead", func(now cluster.Snapshot, n string) bool { return now.GroupOf(n).Leader() == n })
	c.one(a.Elected, stage.MustHappen, "to be elected", func(now cluster.Snapshot, n string) bool {
		return slices.ContainsFunc(now.Elections[len(since.Elections):], func(e cluster.Election) bool {
			return e.Node == n && now.Views[n].Leads() && now.Views[n].Term == e.Term
		})
	})
	notLeader := c.nodes(a.NotLeader)
	c.add(a.NotLeader.Given(), stage.MustHappen, named(notLeader, "and")+" not to lead", func(now cluster.Snapshot) bool {
		return !slices.ContainsFunc(notLeader, func(n string) bool { return now.Views[n].Leads() })
	})

	c.every(a.Truncated, stage.MayHappen, "to truncate the log", func(now, before cluster.View) bool { return now.Truncations > before.Truncations })
	c.every(a.Tail.Of, stage.MayHappen, "to have "+plural.Count(a.Tail.Entries, "uncommitted entry"), func(now, _ cluster.View) bool {
		return now.Last >= now.Commit+uint64(a.Tail.Entries)
	})
	behind := c.nodes(a.Behind.Of)
	c.add(a.Behind.Of.Given(), stage.MayHappen, fmt.Sprintf("%s to lack %s", a.Behind.Of, plural.Count(a.Behind.Entries, "entry")), func(now cluster.Snapshot) bool {
		return now.Committed >= lastIndex(behind, now)+uint64(a.Behind.Entries)
	})
	if a.Lagging.Of.Given() {
		c.all = append(c.all, lagging(a.Lagging, c.nodes(a.Lagging.Of)))
	}
	if a.Commits > 0 {
		c.all = append(c.all, committed(since, a.Commits))
	}
	of, past := c.nodes(a.Compacted.Of), c.nodes(a.Compacted.Past)
	c.add(a.Compacted.Of.Given(), stage.MayHappen, fmt.Sprintf("%s to compact the log past the end of %s", a.Compacted.Of, a.Compacted.Past), func(now cluster.Snapshot) bool {
		return allRun(of, now, func(n string) bool { return now.Views[n].Begins > max(last, lastIndex(past, now)) })
	})
	c.every(a.Snapshot, stage.MayHappen, "to take a snapshot", func(now, before cluster.View) bool { return now.Snapshots > before.Snapshots })
	// This must happen: a scenario first waits for `compacted`, so only a snapshot can bring these nodes up to date.
	c.every(a.Installed, stage.MustHappen, "to install a snapshot", func(now, before cluster.View) bool { return now.Installs > before.Installs })

	voters := c.nodes(a.Voters)
	c.add(a.Voters.Given(), stage.MustHappen, a.Voters.String()+" to be the voters", func(now cluster.Snapshot) bool { return areVoters(voters, now) })
	if a.CaughtUp.Given() {
		nodes := slices.DeleteFunc(c.nodes(a.CaughtUp), func(n string) bool { return slices.Contains(c.excused, n) })
		c.all = append(c.all, caughtUp(a.CaughtUp.String()+" to catch up", nodes))
	}
	return c.all, errors.Join(c.errs...)
}

// lagging holds when one of the nodes lags. It is met by the one that lags most, and by a running one if possible. It remembers that node,
// because a lag can be over a moment later.
func lagging(l LogCondition, nodes []string) condition {
	found := ""
	return condition{
		what: fmt.Sprintf("%s to lag by %s", l.Of, plural.Count(l.Entries, "entry")), mustHappen: stage.MayHappen,
		holds: func(now cluster.Snapshot) bool {
			for _, n := range nodes {
				v, best := now.Views[n], now.Views[found]
				better := found == "" || v.Running && !best.Running || v.Running == best.Running && v.Commit < best.Commit
				if better && now.GroupOf(n).Committed >= v.Commit+uint64(l.Entries) {
					found = n
				}
			}
			return found != ""
		},
		by: func(cluster.Snapshot) string { return found },
	}
}

// committed holds when n entries have been committed since the given state.
func committed(since cluster.Snapshot, n int) condition {
	sum := func(now cluster.Snapshot) (entries uint64) {
		for _, group := range now.PerGroup() {
			entries += group.Committed
		}
		return entries
	}
	return condition{
		what: plural.Count(n, "more committed entry"), mustHappen: stage.MustHappen, needsWrites: true,
		holds:    func(now cluster.Snapshot) bool { return sum(now) >= sum(since)+uint64(n) },
		progress: sum,
	}
}

// caughtUp holds when nodes have committed everything that any node of their group had committed when it was first tested.
func caughtUp(what string, nodes []string) condition {
	goals := map[string]*atomic.Uint64{}
	for _, n := range nodes {
		goals[n] = new(atomic.Uint64)
	}
	return condition{
		what: what, mustHappen: stage.MustHappen,
		holds: func(now cluster.Snapshot) bool {
			for n, goal := range goals {
				goal.CompareAndSwap(0, now.GroupOf(n).Committed)
			}
			return allRun(nodes, now, func(n string) bool { return now.Views[n].Commit >= goals[n].Load() })
		},
		progress: func(now cluster.Snapshot) (sum uint64) {
			for _, n := range nodes {
				sum += min(now.Views[n].Commit, goals[n].Load())
			}
			return sum
		},
	}
}

// AwaitCaughtUp waits until nodes have committed everything that any node has committed by now. "what" describes this in errors.
func AwaitCaughtUp(ctx context.Context, c *cluster.Cluster, what string, nodes []string, within time.Duration) error {
	return caughtUp(what, nodes).await(ctx, c, within)
}

// condition is something that an await waits for.
type condition struct {
	what        string // as in "timed out after 5s waiting for …"
	mustHappen  bool   // a correct cluster always meets the condition, so a timeout fails the run
	needsWrites bool   // but only while clients write
	holds       func(now cluster.Snapshot) bool
	by          func(now cluster.Snapshot) string // set only if one node is enough to meet the condition; returns that node, or ""
	progress    func(now cluster.Snapshot) uint64 // rises while the cluster gets nearer to the condition; nil: there is no such measure
}

// await returns once the condition holds, or after the given time without progress.
func (c condition) await(ctx context.Context, on *cluster.Cluster, within time.Duration) error {
	ctx, cancel := stage.Patient(ctx, within, func() uint64 {
		if c.progress == nil {
			return 0
		}
		return c.progress(on.Snapshot())
	})
	defer cancel()
	return stage.TimedOut(on.Await(ctx, c.what, c.holds), c.what, within, c.mustHappen)
}

// conditionList collects the conditions that one await step sets.
type conditionList struct {
	since   cluster.Snapshot
	pool    selector.Pool
	excused []string // nodes that need not catch up: they have a damaged file, or show no commit index
	all     []condition
	errs    []error // errors from resolving selectors
}

func (c *conditionList) nodes(s selector.Selector) []string {
	if !s.Given() {
		return nil
	}
	nodes, err := s.Pick(c.pool)
	c.errs = append(c.errs, err)
	return nodes
}

func (c *conditionList) add(given, must bool, what string, holds func(now cluster.Snapshot) bool) {
	if given {
		c.all = append(c.all, condition{what: what, mustHappen: must, holds: holds})
	}
}

// one adds a condition that one of the nodes must meet.
func (c *conditionList) one(s selector.Selector, must bool, what string, meets func(now cluster.Snapshot, node string) bool) {
	if !s.Given() {
		return
	}
	nodes := c.nodes(s)
	by := func(now cluster.Snapshot) string {
		if i := slices.IndexFunc(nodes, func(n string) bool { return meets(now, n) }); i >= 0 {
			return nodes[i]
		}
		return ""
	}
	c.all = append(c.all, condition{what: named(nodes, "or") + " " + what, mustHappen: must, holds: func(now cluster.Snapshot) bool { return by(now) != "" }, by: by})
}

// every adds a condition that holds when all selected nodes are running and meet it.
func (c *conditionList) every(s selector.Selector, must bool, what string, meets func(now, before cluster.View) bool) {
	nodes := c.nodes(s)
	c.add(s.Given(), must, named(nodes, "and")+" "+what, func(now cluster.Snapshot) bool {
		return allRun(nodes, now, func(n string) bool { return meets(now.Views[n], c.since.Views[n]) })
	})
}

// named lists nodes for a message, as in "n1, n2 or n3". A selector would not tell the reader which nodes were meant.
func named(nodes []string, conjunction string) string {
	switch last := len(nodes) - 1; {
	case last < 0:
		return "no node"
	case last == 0:
		return nodes[0]
	default:
		return strings.Join(nodes[:last], ", ") + " " + conjunction + " " + nodes[last]
	}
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
