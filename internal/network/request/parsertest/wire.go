package parsertest

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/watch"
)

// Side is one end of a connection.
type Side int

// The sides.
const (
	Caller Side = iota
	Callee
)

// Network collects what a watcher finds in some connections.
type Network struct {
	watcher *watch.Watcher

	mu      sync.Mutex
	records []request.Record
	ports   uint16
}

// NewNetwork returns a network without connections.
func NewNetwork() *Network {
	n := &Network{}
	n.watcher = watch.New(func(r request.Record) { n.records = append(n.records, r) })
	return n
}

// Records ends the recording, and returns the requests in the order in which they were sent.
func (n *Network) Records() []request.Record {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.watcher.Close()
	slices.SortStableFunc(n.records, request.BySent)
	return n.records
}

// Want ends the recording, and compares it with lines such as "GET /a: error 404".
func (n *Network) Want(t *testing.T, lines ...string) {
	t.Helper()
	var got []string
	for _, r := range n.Records() {
		got = append(got, strings.TrimSpace(fmt.Sprintf("%s: %s %s", r.Name, r.Outcome, r.Status)))
	}
	if !slices.Equal(got, lines) {
		t.Errorf("got  %s\nwant %s", strings.Join(got, " | "), strings.Join(lines, " | "))
	}
}

// Wire is one connection.
type Wire struct {
	*Network
	flows [2]watch.Flow
	next  [2]uint32
}

// Dial opens a connection from api to db.
func (n *Network) Dial() *Wire {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.ports++
	w := &Wire{Network: n, next: [2]uint32{1, 1}}
	w.flows[Caller] = watch.Flow{From: "api", To: "db", FromPort: n.ports, ToPort: 80}
	w.flows[Callee] = watch.Flow{From: "db", To: "api", FromPort: 80, ToPort: n.ports}
	n.watcher.Sent(watch.Segment{Flow: w.flows[Caller], SYN: true})
	n.watcher.Sent(w.segment(Caller, ""))
	return w
}

// Send sends one segment, which arrives. It returns the moments at which a fault could have acted.
func (w *Wire) Send(side Side, data string) []request.Moment {
	w.mu.Lock()
	defer w.mu.Unlock()
	moments := slices.Clone(w.watcher.Sent(w.segment(side, data)))
	w.watcher.Sent(w.segment(1-side, ""))
	return moments
}

func (w *Wire) segment(side Side, data string) watch.Segment {
	s := watch.Segment{Flow: w.flows[side], Seq: w.next[side], ACK: true, Acked: w.next[1-side], Data: []byte(data)}
	w.next[side] += uint32(len(data))
	return s
}
