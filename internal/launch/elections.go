package launch

import (
	"cmp"
	"slices"
	"sync"

	"whitewater/internal/cluster"
	"whitewater/internal/evidence/churn"
)

// electionCounter counts the elections of a running cluster from its nodes' events. It measures no times. Several goroutines may use it.
type electionCounter struct {
	snapshot func() cluster.Snapshot

	mu        sync.Mutex  // guards the fields below
	meter     churn.Meter // it remembers the terms of nodes that are wiped later
	counted   int         // how many of the snapshot's elections the meter has seen
	isStopped bool
}

// count returns the elections so far, or nil before the first leader.
func (c *electionCounter) count() *churn.Churn {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.update()
	return c.meter.Churn(0)
}

// stop leaves out all later elections, as the result of a run does after the end of its load.
func (c *electionCounter) stop() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.update()
	c.isStopped = true
}

func (c *electionCounter) update() {
	if c.isStopped {
		return
	}
	now := c.snapshot()
	byTerm := func(a, b cluster.Election) int { return cmp.Compare(a.Term, b.Term) }
	for _, e := range slices.SortedFunc(slices.Values(now.Elections[c.counted:]), byTerm) {
		c.meter.See(churn.Sighting{Node: e.Node, Term: e.Term, Leads: true})
	}
	c.counted = len(now.Elections)
	for node, view := range now.Views {
		c.meter.See(churn.Sighting{Node: node, Term: view.Term})
	}
}
