package console

import (
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"whitewater/pkg/harness/load"
)

const (
	remembered = time.Minute // how far back the page shows roles and operations
	maxSpans   = 200         // maximum number of spans per node
	maxEvents  = 40
)

// history is what the console remembers between two observations.
type history struct {
	mu      sync.Mutex // guards all fields
	nodes   map[string]Node
	events  []Event // the newest first
	seconds []Second
	leader  string    // the last leader that an event named
	term    uint64    // the term in which that leader was elected
	written time.Time // when a write succeeded last, or the load began
}

// add records a new event.
func (h *history) add(e Event) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.addLocked(e)
}

func (h *history) addLocked(e Event) {
	h.events = slices.Insert(h.events, 0, e)
	h.events = h.events[:min(len(h.events), maxEvents)]
}

// count records an operation of a client.
func (h *history) count(op load.Operation) {
	h.mu.Lock()
	defer h.mu.Unlock()
	now := time.Now().Unix()
	if last := len(h.seconds) - 1; last < 0 || h.seconds[last].Unix != now {
		h.seconds = append(h.seconds, Second{Unix: now})
		h.seconds = slices.DeleteFunc(h.seconds, func(s Second) bool { return s.Unix < now-int64(remembered.Seconds()) })
	}
	last := &h.seconds[len(h.seconds)-1]
	if op.Outcome == load.OK {
		last.OK++
		if op.Kind.Write() {
			h.wroteLocked(time.Now())
		}
	} else {
		last.Failed++
	}
}

// wroteLocked records a successful write. It adds an event if no write had succeeded for longer than writeGap.
func (h *history) wroteLocked(now time.Time) {
	if gap := now.Sub(h.written); gap > writeGap {
		h.addLocked(Event{At: now, Text: fmt.Sprintf("Clients can write again. For %.1f s, no write had succeeded.", gap.Seconds())})
	}
	h.written = now
}

// expectWrites resets the time of the last write to now, so that time without a load does not count as an outage.
func (h *history) expectWrites() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.written = time.Now()
}

// lastWrite returns the time of the last successful write or of the load's start, whichever is later.
func (h *history) lastWrite() time.Time {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.written
}

// title returns the name of a node. It adds "the leader" if the node led at the last observation.
func (h *history) title(node string) string {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.nodes[node].Role == Leader {
		return node + ", the leader,"
	}
	return node
}

// voters returns the members at the last observation.
func (h *history) voters() []string {
	h.mu.Lock()
	defer h.mu.Unlock()
	last := State{Nodes: slices.Collect(maps.Values(h.nodes))}
	return slices.Clone(last.voters())
}

// complete fills in the past roles, events and operations of the new observation s. It also stores the nodes of s for the next call.
func (h *history) complete(s *State) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for i := range s.Nodes {
		n := &s.Nodes[i]
		before := h.nodes[n.ID]
		if !n.answers() {
			n.Term, n.Last, n.Commit, n.Applied, n.Members = before.Term, before.Last, before.Commit, before.Applied, before.Members
		}
		n.Past = continued(before.Past, Span{From: s.At, Role: n.Role, Term: n.Term})
		h.nodes[n.ID] = *n
		if n.Role == Leader && (n.Term > h.term || n.Term == 0 && n.ID != h.leader) {
			text := n.ID + " leads"
			if n.Term > 0 {
				text = fmt.Sprintf("%s was elected in term %d", n.ID, n.Term)
			}
			if h.leader != "" && h.leader != n.ID {
				text += ", in place of " + h.leader
			}
			h.leader, h.term = n.ID, n.Term
			h.addLocked(Event{At: s.At, Text: text + "."})
		}
	}
	s.Clients, s.Events = slices.Clone(h.seconds), slices.Clone(h.events)
}

// continued returns the spans after a new observation, without those that ended more than a minute ago.
func continued(past []Span, now Span) []Span {
	past = slices.Clone(past)
	if len(past) == 0 || past[len(past)-1].Role != now.Role || past[len(past)-1].Term != now.Term {
		past = append(past, now)
	}
	for len(past) > 1 && (now.From.Sub(past[1].From) > remembered || len(past) > maxSpans) {
		past = past[1:]
	}
	return past
}
