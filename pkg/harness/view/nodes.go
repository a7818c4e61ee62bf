package view

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/observe"
)

// Limits on how much a Run keeps for one node.
const (
	maxPoints = 2000 // for Commit and for Applied; more than a screen is wide in pixels
	maxEvents = 2000
)

// nodes reads the event logs.
func (r *reader) nodes() {
	r.events = map[string][]observe.Event{}
	for _, l := range r.result.Leaders {
		r.run.Elections = append(r.run.Elections, Election{At: r.since(l.Mono), Node: l.Node, Term: l.Term})
	}
	for _, id := range r.nodeIDs() {
		events, err := observe.ReadEvents(filepath.Join(r.dir, id, "events.jsonl"))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			r.missing("The events of %s are missing: %v.", id, err)
		}
		r.events[id] = events
		r.run.Nodes = append(r.run.Nodes, r.node(id))
	}
	if len(slices.Concat(slices.Collect(maps.Values(r.events))...)) == 0 {
		r.missing("The nodes write no events, so their votes, indexes and snapshots are not shown.")
	}
}

// nodeIDs returns the nodes that have a folder, in order.
func (r *reader) nodeIDs() []string {
	folders, err := os.ReadDir(r.dir)
	if err != nil {
		r.missing("The nodes' folders cannot be read: %v.", err)
	}
	var ids []string
	for _, f := range folders {
		if f.IsDir() && f.Name() != "proxy" && f.Name() != "jepsen" { // the command "harness export" adds the folder "jepsen"
			ids = append(ids, f.Name())
		}
	}
	slices.SortFunc(ids, func(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) })
	return ids
}

// node builds the timeline of a node from its events.
func (r *reader) node(id string) Node {
	events := r.events[id]
	b := laneBuilder{reader: r, node: Node{ID: id, Commit: []Point{}, Applied: []Point{}, Events: []Event{}}}
	for i, e := range events {
		if e.Event == observe.EventStart && i > 0 {
			b.down(events[i-1].Mono, e.Mono)
		}
		b.event(e)
	}
	if len(events) > 0 {
		b.down(events[len(events)-1].Mono, 0)
	} else {
		b.node.Spans = r.spansWithoutEvents(id)
	}
	b.node.Commit, b.node.Applied = thin(b.node.Commit), thin(b.node.Applied)
	return b.node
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
		b.node.Commit = append(b.node.Commit, Point{at, int64(e.Last)})
	case observe.EventApply:
		b.node.Applied = append(b.node.Applied, Point{at, int64(e.Last)})
	}
	if e.Event != observe.EventWipe {
		b.become(at, role, e.Term)
	}
	if text := describe(e); text != "" && len(b.node.Events) < maxEvents {
		b.node.Events = append(b.node.Events, Event{At: at, Kind: e.Event, Text: text})
	}
}

// down notes that the node has no process between its last event and the next start. "next" is 0 if the node never started again.
func (b *laneBuilder) down(last, next int64) {
	at := b.since(b.exit(b.node.ID, last, next))
	spans := b.node.Spans
	b.become(at, Down, spans[len(spans)-1].Term)
	if next == 0 {
		b.node.Spans[len(b.node.Spans)-1].To = max(at, b.run.End)
	}
	b.node.Commit = append(b.node.Commit, Point{at, -1})
	b.node.Applied = append(b.node.Applied, Point{at, -1})
}

// exit returns the time at which a node's process ended. "last" is the time of its last event, and "next" is the time of the next start, or
// 0. If no kill or exit was recorded, the result is the time of the last event, or the end of the run if the process was still running.
func (r *reader) exit(node string, last, next int64) int64 {
	ended := last
	if events := r.events[node]; next == 0 && events[len(events)-1].Event != observe.EventStop {
		ended = max(last, r.result.Clock+int64(r.run.Took)) // it ran until the harness ended it
	}
	for _, f := range r.result.Faults {
		if kills(f) && slices.Contains(f.Nodes, node) && f.From > last && (next == 0 || f.From < next) {
			return f.From
		}
	}
	for _, exit := range r.exits(node) {
		if exit > last && (next == 0 || exit < next) {
			return exit
		}
	}
	return ended
}

// exits returns the times at which a node exited by itself.
func (r *reader) exits(node string) []int64 {
	for _, f := range r.result.Findings {
		if f.Check == "node-exit" && f.Node == node {
			return append([]int64{f.When}, f.Later...)
		}
	}
	return nil
}

// spansWithoutEvents returns what is known of a node that writes no events: when it was killed, and when it was elected.
func (r *reader) spansWithoutEvents(id string) []Span {
	other := Running
	if len(r.run.Elections) > 0 {
		other = "follower"
	}
	changes := []Span{{Role: other}}
	for _, e := range r.run.Elections {
		role := other
		if e.Node == id {
			role = observe.RoleLeader
		}
		changes = append(changes, Span{From: e.At, Role: role, Term: e.Term})
	}
	for _, f := range r.result.Faults {
		if kills(f) && slices.Contains(f.Nodes, id) {
			changes = append(changes, Span{From: r.since(f.From), Role: Down})
			if f.To != 0 {
				changes = append(changes, Span{From: r.since(f.To), Role: restarted})
			}
		}
	}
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

// restarted marks the end of a fault that killed a node.
const restarted = "restarted"

func kills(f check.Fault) bool {
	return slices.Contains([]string{check.FaultKill, check.FaultPower, check.FaultRestart, "stop"}, f.Kind)
}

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
