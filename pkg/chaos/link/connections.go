package link

import (
	"cmp"
	"slices"
	"sync/atomic"
	"time"

	"whitewater/pkg/chaos/event"
	"whitewater/pkg/chaos/toxic"
)

// Connection is an open connection, as the control API shows it.
type Connection struct {
	Number          uint64   `json:"number"` // counts the connections of the link, from 1
	ClientAddress   string   `json:"client_address"`
	UpstreamAddress string   `json:"upstream_address,omitempty"` // absent until the upstream is dialled
	AgeMS           int64    `json:"age_ms"`
	Accept          []string `json:"accept,omitempty"` // the accept_delay toxics for which it still waits
	Upstream        Traffic  `json:"upstream"`
	Downstream      Traffic  `json:"downstream"`

	Caller *event.Caller `json:"caller,omitempty"` // the process that opened it, if several links share the address
}

// Traffic describes one direction of a connection.
type Traffic struct {
	ReceivedBytes uint64   `json:"received_bytes"` // from its sender
	SentBytes     uint64   `json:"sent_bytes"`     // to its receiver
	HeldBytes     int64    `json:"held_bytes"`     // bytes that wait in faults and toxics
	Toxics        []string `json:"toxics"`         // names of the toxics that affect this direction, in order
}

// Connections returns the open connections in the order in which they were accepted.
func (l *Link) Connections() []Connection {
	shown := []Connection{}
	p := l.policy()
	if p == nil {
		return shown
	}
	for _, c := range l.open() {
		shown = append(shown, c.shown(p))
	}
	slices.SortFunc(shown, func(a, b Connection) int { return cmp.Compare(a.Number, b.Number) })
	return shown
}

func (c *conn) shown(p *Policy) Connection {
	c.mu.Lock()
	pumps, server := c.pumps, c.server
	c.mu.Unlock()
	age := time.Since(c.since)
	shown := Connection{
		Number:        c.number,
		ClientAddress: c.client.RemoteAddr().String(),
		Caller:        c.caller,
		AgeMS:         age.Milliseconds(),
		Upstream:      c.traffic(pumps[upstream], p.stream[upstream]),
		Downstream:    c.traffic(pumps[downstream], p.stream[downstream]),
	}
	if server != nil {
		if addr := server.RemoteAddr(); addr != nil { // see socket.Dial
			shown.UpstreamAddress = addr.String()
		}
	} else if toxic.DelayAtAccept(p.accept, c.link.site(upstream, c.number)) > age {
		shown.Accept = c.affectedBy(p.accept)
	}
	return shown
}

// traffic describes a direction. p is nil if the direction's pump has not started yet.
func (c *conn) traffic(p *pump, toxics []*toxic.Toxic) Traffic {
	t := Traffic{Toxics: c.affectedBy(toxics)}
	if p != nil {
		t.ReceivedBytes, t.SentBytes, t.HeldBytes = p.received.own.Load(), p.sent.own.Load(), p.waiting.Load()
	}
	return t
}

// affectedBy returns the names of the toxics that affect the connection.
func (c *conn) affectedBy(toxics []*toxic.Toxic) []string {
	names := []string{}
	for _, t := range toxics {
		if !t.Spares(c.link.site(t.Dir, c.number)) {
			names = append(names, t.Name)
		}
	}
	return names
}

// byteCounter counts the bytes of one direction, for the connection and for its link.
type byteCounter struct {
	own  atomic.Uint64
	link *atomic.Uint64
}

// Add implements socket.Counter.
func (b *byteCounter) Add(n int) {
	b.own.Add(uint64(n))
	b.link.Add(uint64(n))
}
