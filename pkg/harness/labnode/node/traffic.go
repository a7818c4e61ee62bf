package node

import (
	"reflect"
	"slices"
	"sync"
	"time"
)

// The RPCs of the Raft paper.
const (
	appendEntries   = "AppendEntries"
	requestVote     = "RequestVote"
	installSnapshot = "InstallSnapshot"
)

// traffic reads the requests that the node sends and receives. It counts the heartbeats, and passes on what concerns elections.
type traffic struct {
	leadership *leadership
	// Without these fields of AppendEntries, the figures that depend on them are not known.
	seesEntries, seesTerms bool

	mu       sync.Mutex             // guards the fields below
	sent     map[string]*heartbeats // by peer
	received int
}

// heartbeats counts the heartbeats to one peer.
type heartbeats struct {
	total  int
	peak   int         // within one second
	recent []time.Time // those within a second of the last, oldest first
}

func newTraffic(l *leadership, members []string, calls map[string]Call) *traffic {
	t := &traffic{leadership: l, sent: map[string]*heartbeats{}}
	for _, member := range members {
		if member != l.name {
			t.sent[member] = &heartbeats{}
		}
	}
	for _, call := range calls {
		if call.Name == appendEntries {
			t.seesEntries = t.seesEntries || call.Args["Entries"] != ""
			t.seesTerms = t.seesTerms || call.Args["Term"] != ""
		}
	}
	return t
}

// sends notes a request to a peer, whether or not it will arrive. "name" is that of the paper.
func (t *traffic) sends(peer, name string, request Envelope) {
	switch name {
	case requestVote:
		t.leadership.asksForVote(request.term())
	case appendEntries, installSnapshot:
		t.leadership.actsAsLeader(request.term())
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if h := t.sent[peer]; h != nil && isHeartbeat(name, request) {
		h.add(time.Now())
	}
}

// handled notes a request that Raft has handled.
func (t *traffic) handled(name string, request Envelope) {
	switch name {
	case requestVote:
		t.leadership.heardCandidate(request.term())
	case appendEntries, installSnapshot:
		sender, _ := request[keySender].(string)
		t.leadership.heardLeader(sender, request.term())
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if isHeartbeat(name, request) {
		t.received++
	}
}

// counts returns the heartbeats so far. In the result, "recent" has those of the last second.
func (t *traffic) counts() (sent map[string]heartbeats, received int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	sent = map[string]heartbeats{}
	for peer, h := range t.sent {
		sent[peer] = heartbeats{total: h.total, peak: h.peak, recent: slices.Clone(h.secondBefore(time.Now()))}
	}
	return sent, t.received
}

func (h *heartbeats) add(now time.Time) {
	h.total++
	h.recent = append(h.secondBefore(now), now)
	h.peak = max(h.peak, len(h.recent))
}

func (h *heartbeats) secondBefore(now time.Time) []time.Time {
	recent := h.recent
	for len(recent) > 0 && now.Sub(recent[0]) >= time.Second {
		recent = recent[1:]
	}
	return recent
}

func isHeartbeat(name string, request Envelope) bool {
	entries, _ := request["Entries"].([]any)
	return name == appendEntries && len(entries) == 0
}

// term returns the sender's term, or 0 if that field was not recognised.
func (e Envelope) term() int {
	switch v := reflect.ValueOf(e["Term"]); {
	case v.CanInt():
		return int(v.Int())
	case v.CanUint():
		return int(v.Uint())
	}
	return 0
}
