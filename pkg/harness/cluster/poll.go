package cluster

import (
	"context"
	"slices"
	"time"

	"whitewater/pkg/harness/observe"
	"whitewater/pkg/harness/record"
)

// statusPoll is the time between two readings of a node's state.
const statusPoll = 30 * time.Millisecond

// termLag is how much later than its role a new leader may show its term. Within this time, a higher term is not another election.
const termLag = 300 * time.Millisecond

// pollStatus starts to poll the status pages of nodes that write no events, and updates their views. stop ends the polling.
func (c *Cluster) pollStatus() (stop func(), err error) {
	ctx, cancel := context.WithCancel(context.Background())
	var readers []*observe.StatusReader
	for _, n := range c.nodes {
		if c.opts.NoEvents || n.spec.Events != "" || len(n.spec.Status) == 0 {
			continue
		}
		reader, err := observe.NewStatusReader(n.statusPages())
		if err != nil {
			cancel()
			return func() {}, err
		}
		readers = append(readers, reader)
		c.polls.Go(func() { c.poll(ctx, n.ID, reader) })
	}
	return func() {
		cancel()
		c.polls.Wait()
		for _, r := range readers {
			r.Close()
		}
	}, nil
}

// statusPages returns the pages that show the node's state.
func (n *Node) statusPages() []observe.StatusPage {
	var pages []observe.StatusPage
	for _, s := range n.spec.Status {
		pages = append(pages, observe.StatusPage{URL: s.URL, Body: s.Body, Leads: s.Leader, Term: s.Term, Commit: s.Commit})
	}
	return pages
}

// poll reads the state of one node while it runs. A node that does not respond keeps its last state: it may still lead.
func (c *Cluster) poll(ctx context.Context, node string, reader *observe.StatusReader) {
	ticker := time.NewTicker(statusPoll)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
		if c.State(node) != Running {
			continue
		}
		status, err := reader.Read(ctx)
		if err != nil {
			c.opts.Logger.Debug("no state", "node", node, "err", err)
			continue
		}
		c.watcher.update(node, status)
	}
}

// update changes the view of a node that writes no events.
func (w *watcher) update(node string, s observe.Status) {
	w.mu.Lock()
	defer w.mu.Unlock()
	v := w.views[node]
	if s.Term != nil {
		v.Term = *s.Term
	}
	if s.Commit != nil {
		v.Commit = max(v.Commit, *s.Commit)
		w.committed = max(w.committed, v.Commit)
	}
	if s.Leads != nil {
		elected := *s.Leads && (v.Role != observe.RoleLeader || !slices.ContainsFunc(w.elections, func(e Election) bool { return e.Node == node && e.Term == v.Term }))
		v.OldRole, v.Role = v.Role, "follower"
		if *s.Leads {
			v.Role = observe.RoleLeader
		}
		switch last := len(w.elections) - 1; {
		case !elected:
		case v.OldRole == observe.RoleLeader && w.elections[last].Node == node && record.Monotonic()-w.elections[last].Mono < int64(termLag):
			w.elections = append(w.elections[:last:last], Election{Node: node, Term: v.Term, Mono: w.elections[last].Mono}) // snapshots share the old array
		default:
			w.elections = append(w.elections, Election{Node: node, Term: v.Term, Mono: record.Monotonic()})
		}
	}
	w.views[node] = v
	w.wake()
}

// forget empties the view of a node that writes no events and has lost its data.
func (w *watcher) forget(node string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.views[node] = w.views[node].reset()
}
