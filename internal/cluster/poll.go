package cluster

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// statusPoll is the time between two readings of a node's state.
const statusPoll = 30 * time.Millisecond

// After restTime without a change, a fault or a wait for the state, the time between two readings is idlePoll.
const restTime, idlePoll = 2 * time.Second, time.Second

// termLag is how much later than its role a new leader may show its term. Within this time, a higher term is not another election.
const termLag = 300 * time.Millisecond

// poller reads the status pages of nodes that write no events, and updates their views.
type poller struct {
	roster  *roster
	pages   func(*Node) []observe.StatusPage
	logger  *slog.Logger
	readers []*observe.StatusReader
	polls   sync.WaitGroup // for poll, one per node
	cancel  context.CancelFunc
}

// start begins to poll. Call stop also after an error.
func (p *poller) start() error {
	var ctx context.Context
	ctx, p.cancel = context.WithCancel(context.Background())
	for _, n := range p.roster.nodes {
		if n.spec.Events != "" || len(n.spec.Status) == 0 {
			continue
		}
		reader, err := observe.NewStatusReader(p.pages(n))
		if err != nil {
			return err
		}
		p.readers = append(p.readers, reader)
		p.polls.Go(func() { p.poll(ctx, n, reader) })
	}
	return nil
}

// stop ends the polling, if it has begun.
func (p *poller) stop() {
	if p.cancel != nil {
		p.cancel()
	}
	p.polls.Wait()
	for _, r := range p.readers {
		r.Close()
	}
}

// resume ends a skip. It gives the nodes a moment to answer, so that the next step does not choose by their old roles.
func (p *poller) resume(ctx context.Context) {
	w := p.roster.watcher
	w.awaits.Add(1)
	defer w.awaits.Add(-1)
	if p.roster.skipping.Store(false); len(p.readers) > 0 {
		_ = sleep.For(ctx, 2*askPoll) // the caller looks at ctx
	}
}

// statusPages returns the pages that show the node's state.
func (s *starter) statusPages(n *Node) []observe.StatusPage {
	var pages []observe.StatusPage
	for _, st := range n.spec.Status {
		page := observe.StatusPage{URL: st.URL, Body: st.Body, Leads: st.Leader, Term: st.Term, Commit: st.Commit, Group: st.Group, TLS: s.caller.TLS}
		if st.Run != nil || st.Ask != "" {
			page.Source = &statusSource{starter: s, node: n, status: st}
		}
		pages = append(pages, page)
	}
	return pages
}

// assumeRole gives a node that has just started the role that it has until its status says otherwise. So a node that leads again counts as
// elected, even if no reading has seen it as a follower.
func (s *starter) assumeRole(n *Node) {
	if n.helper || s.opts.System.Has(system.EventLog) && !s.opts.NoEvents || !s.opts.System.ShowsLeader() {
		return
	}
	shown := slices.ContainsFunc(n.system.Status, func(st system.Status) bool { return st.Leader != "" })
	status := observe.Status{Leads: new(!shown && n.ID == s.opts.System.FixedLeaderNode())}
	if group := s.opts.System.FixedGroup(slices.Index(s.roster.nodes, n)); group != "" {
		status.Group = &group
	}
	s.roster.watcher.update(n.ID, status)
}

// poll reads the state of one node while it runs. A node that does not respond keeps its last state: it may still lead.
func (p *poller) poll(ctx context.Context, n *Node, reader *observe.StatusReader) {
	node, ticker := n.ID, time.NewTicker(statusPoll)
	defer ticker.Stop()
	for last := time.Now(); ; {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
		if p.roster.skipping.Load() || time.Since(last) < idlePoll && p.roster.watcher.isIdle() {
			continue
		}
		if last = time.Now(); !p.roster.serverRuns(n) {
			p.lookForStray(ctx, node, reader)
			continue
		}
		status, err := reader.Read(ctx)
		if err != nil {
			p.logger.Debug("no state", "node", node, "err", err)
			p.roster.watcher.unread(node, err)
			continue
		}
		p.roster.watcher.update(node, status)
	}
}

// lookForStray notes if a node that is paused or down gives its status.
func (p *poller) lookForStray(ctx context.Context, node string, reader *observe.StatusReader) {
	asked := record.Monotonic()
	nodes, _ := p.roster.find([]string{node}) // the poller has the name from the roster
	p.roster.mu.Lock()
	// A command may read the status from the node's files, so only a page or an ask shows life.
	asksNode := nodes[0].state != Absent && slices.ContainsFunc(nodes[0].spec.Status, func(s system.Status) bool { return s.Run == nil })
	p.roster.mu.Unlock()
	if !asksNode {
		return
	}
	if _, err := reader.Read(ctx); err != nil {
		return
	}
	p.roster.mu.Lock()
	defer p.roster.mu.Unlock()
	nodes[0].stray = asked
}

// update changes the view of a node that writes no events.
func (w *watcher) update(node string, s observe.Status) {
	w.mu.Lock()
	defer w.mu.Unlock()
	v := w.views[node]
	v.Unread = ""
	if s.Term != nil {
		v.Term = *s.Term
	}
	if s.Group != nil {
		v.Group = *s.Group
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
	if old := w.views[node]; old.Role != v.Role || old.Term != v.Term || old.Commit != v.Commit {
		w.stirred = time.Now()
	}
	w.views[node] = v
	w.wake()
}

// Attend says that a step begins, and whether a fault is active. The status is then read at full speed.
func (c *Cluster) Attend(faulty bool) {
	c.watcher.mu.Lock()
	defer c.watcher.mu.Unlock()
	c.watcher.stirred, c.watcher.faulty = time.Now(), faulty
}

func (w *watcher) isIdle() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return !w.faulty && w.awaits.Load() == 0 && time.Since(w.stirred) > restTime
}

// unread notes why the status of a node could not be read.
func (w *watcher) unread(node string, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	v := w.views[node]
	v.Unread = err.Error()
	w.views[node] = v
}

// forget empties the view of a node that writes no events and has lost its data.
func (w *watcher) forget(node string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.views[node] = w.views[node].reset()
}
