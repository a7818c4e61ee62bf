package view

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"time"

	"whitewater/internal/evidence/observe"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// Limits on how much a Run keeps for one node.
const (
	maxPoints = 2000 // for Commit and for Applied; more than a screen is wide in pixels
	maxEvents = 2000
)

// nodes reads the event logs.
func (r *reader) nodes() {
	r.lives = lives{result: r.result, took: r.run.Took, events: map[string][]observe.Event{}}
	for _, l := range r.result.Leaders {
		r.run.Elections = append(r.run.Elections, Election{At: r.since(l.Mono), Node: l.Node, Term: l.Term, Group: l.Group})
	}
	lost, written := r.run.lostIndexes(), false
	s, err := r.folder.System()
	if err != nil {
		s = &system.System{}
		r.run.missing("The system file cannot be read: %v.", err)
	}
	for _, n := range r.started(s) {
		r.run.Nodes = append(r.run.Nodes, r.node(s, n, lost))
		written = written || len(r.lives.events[n.ID]) > 0
	}
	switch {
	case !written && s.Has(system.Copies):
		r.run.missing("The nodes write no events, so their votes, indexes and snapshots are not shown.")
	case written && !s.Has(system.EventLog):
		r.run.missing("The nodes do not report their votes and logs. An entry is shown as committed when the node has applied it.")
	}
}

// nodeIDs returns the names of the nodes, in order.
func (r *Run) nodeIDs() (ids []string) {
	for _, n := range r.Nodes {
		ids = append(ids, n.ID)
	}
	return ids
}

// started returns the nodes in order. Events is set only for a log with every role, not for a list of what a node applied.
func (r *reader) started(s *system.System) []runfolder.Node {
	nodes := slices.Clone(r.course.Nodes)
	if !s.LogsRoles() {
		for i := range nodes {
			nodes[i].Events = ""
		}
	}
	return nodes
}

// node builds the timeline of a node from its events. "lost" has the indexes of lost writes, sorted.
func (r *reader) node(s *system.System, n runfolder.Node, lost []uint64) Node {
	b := laneBuilder{reader: r, node: Node{ID: n.ID, Commit: []Point{}, Applied: []Point{}, Events: []Event{}}}
	d := digest{lost: lost}
	if n.Events != "" {
		err := observe.EachEvent(r.folder.Path(n.Events), func(e observe.Event) {
			if e.Event == observe.EventStart && d.last.Seq != 0 {
				b.down(d.last.Mono, e.Mono)
			}
			if s.Has(system.EventLog) {
				b.event(e)
				d.add(e)
			} else {
				b.labEvent(e)
				d.last = observe.Event{Seq: e.Seq, Mono: e.Mono} // a start without indexes would read as an empty log
			}
		})
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			r.run.missing("The events of %s are incomplete: %v.", n.ID, err)
		}
	}
	d.flush()
	if r.lives.events[n.ID] = d.kept; len(d.kept) > 0 {
		b.down(d.last.Mono, 0)
	} else {
		b.node.Spans = r.spansWithoutEvents(s, n.ID)
	}
	b.node.Commit, b.node.Applied = thin(b.node.Commit), thin(b.node.Applied)
	return b.node
}

// point adds a point to a line. Points that follow each other very closely replace each other, so that a line has a bounded length and
// still has the point before each gap.
func (b *laneBuilder) point(line []Point, p Point) []Point {
	if n := len(line); n > maxPoints && line[n-1].Value >= 0 && p.At-line[n-2].At < b.run.Took/maxPoints {
		line = line[:n-1]
	}
	return append(line, p)
}

// laneBuilder builds a Node from its events, in order.
type laneBuilder struct {
	*reader
	node Node
}

// become begins a new span if the role or the term has changed. If role is "", the node keeps its role.
func (b *laneBuilder) become(at time.Duration, role string, term uint64) {
	spans := b.node.Spans
	if n := len(spans); n > 0 {
		last := &spans[n-1]
		if role = cmp.Or(role, last.Role); role == last.Role && term == last.Term {
			last.To = at
			return
		}
		last.To = at
	}
	b.node.Spans = append(spans, Span{From: at, To: at, Role: role, Term: term})
}

func (b *laneBuilder) event(e observe.Event) {
	at, role := b.since(e.Mono), ""
	switch e.Event {
	case observe.EventStart:
		role = "follower"
	case observe.EventRole:
		role = e.Role
	case observe.EventCommit:
		b.node.Commit = b.point(b.node.Commit, Point{at, int64(e.Last)})
	case observe.EventApply:
		b.node.Applied = b.point(b.node.Applied, Point{at, int64(e.Last)})
	}
	if e.Event != observe.EventWipe {
		b.become(at, role, e.Term)
	}
	b.list(e, describe(e))
}

// list adds an event to those of the node, unless its text is empty.
func (b *laneBuilder) list(e observe.Event, text string) {
	if text != "" && len(b.node.Events) < maxEvents {
		b.node.Events = append(b.node.Events, Event{At: b.since(e.Mono), Kind: e.Event, Text: text})
	}
}

// down notes that the node has no process between its last event and the next start. "next" is 0 if the node never started again.
func (b *laneBuilder) down(last, next int64) {
	at := b.since(b.lives.exit(b.node.ID, last, next))
	term := uint64(0)
	if n := len(b.node.Spans); n > 0 {
		term = b.node.Spans[n-1].Term
	}
	b.become(at, Down, term)
	if next == 0 {
		b.node.Spans[len(b.node.Spans)-1].To = max(at, b.run.End)
	}
	b.node.Commit = append(b.node.Commit, Point{at, -1})
	b.node.Applied = append(b.node.Applied, Point{at, -1})
}

// spansWithoutEvents returns what is known of a node that writes no events: when it was killed, and when it was elected.
func (r *reader) spansWithoutEvents(s *system.System, id string) []Span {
	other, i := Running, max(0, slices.Index(system.NodeNames(s, 0), id)) // only services need their position
	if s.Roles.Of(i).Once {
		return []Span{{Role: Down, To: r.run.End}}
	}
	if len(r.run.Elections) > 0 && s.Votes(i) {
		other = "follower"
	}
	changes := []Span{{Role: other}}
	for _, e := range r.run.Elections {
		if e.Group != r.course.GroupOf(id) {
			continue
		}
		role := other
		if e.Node == id {
			role = observe.RoleLeader
		}
		changes = append(changes, Span{From: e.At, Role: role, Term: e.Term})
	}
	for _, f := range r.result.Faults {
		if f.Kills() && slices.Contains(f.Nodes, id) {
			changes = append(changes, Span{From: r.since(f.From), Role: Down})
			if f.To != 0 {
				changes = append(changes, Span{From: r.since(f.To), Role: restarted})
			}
		}
	}
	for _, exit := range r.lives.exits(id) {
		changes = append(changes, Span{From: r.since(exit), Role: Down})
	}
	changes = append(changes, r.supervised(id)...)
	slices.SortStableFunc(changes, func(a, b Span) int { return cmp.Compare(a.From, b.From) })
	b, down, term := laneBuilder{reader: r}, false, uint64(0)
	for _, c := range changes {
		term = max(term, c.Term)
		switch {
		case c.Role == restarted:
			down = false
			b.become(c.From, other, term)
		case !down:
			down = c.Role == Down
			b.become(c.From, c.Role, term)
		}
	}
	b.node.Spans[len(b.node.Spans)-1].To = r.run.End
	return b.node.Spans
}

// supervised returns when a node exited and when its supervisor started it again.
func (r *reader) supervised(id string) (changes []Span) {
	for _, e := range r.course.Exits {
		if e.Node != id || !e.Restarted || e.Process != "" || e.Mono < r.result.Start {
			continue
		}
		if changes = append(changes, Span{From: r.since(e.Mono), Role: Down}); e.Back != 0 {
			changes = append(changes, Span{From: r.since(e.Back), Role: restarted})
		}
	}
	return changes
}

// restarted marks the end of a fault that killed a node.
const restarted = "restarted"

// thin reduces the points to about maxPoints. It always keeps the last point, and those at which the node went down.
func thin(points []Point) []Point {
	every := 1 + len(points)/maxPoints
	kept := points[:0]
	for i, p := range points {
		if i%every == 0 || p.Value < 0 || i+1 == len(points) || points[i+1].Value < 0 {
			kept = append(kept, p)
		}
	}
	return kept
}

// describe returns an event as text, or "" for one that only moves an index.
func describe(e observe.Event) string {
	switch e.Event {
	case observe.EventStart:
		if e.Last == 0 {
			return fmt.Sprintf("starts with an empty log, in term %d", e.Term)
		}
		return fmt.Sprintf("starts with entries %d to %d on disk, in term %d", e.First, e.Last, e.Term)
	case observe.EventRole:
		return fmt.Sprintf("is %s of term %d, was %s (%s)", e.Role, e.Term, e.OldRole, e.Reason)
	case observe.EventVote:
		if e.Granted {
			return fmt.Sprintf("votes for %s in term %d", e.Candidate, e.Term)
		}
		return fmt.Sprintf("refuses its vote to %s in term %d", e.Candidate, e.Term)
	case observe.EventLeader:
		if e.Leader == "" {
			return "knows no leader"
		}
		return fmt.Sprintf("follows leader %s of term %d", e.Leader, e.Term)
	case observe.EventTruncate:
		return fmt.Sprintf("removes its entries from %d on", e.From)
	case observe.EventSnapshot:
		return fmt.Sprintf("takes a snapshot up to entry %d", e.Last)
	case observe.EventInstall:
		return fmt.Sprintf("installs a snapshot up to entry %d", e.Last)
	case observe.EventStop:
		return "stops: " + e.Reason
	case observe.EventWipe:
		return "loses its data directory"
	}
	return ""
}
