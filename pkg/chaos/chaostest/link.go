package chaostest

import (
	"testing"

	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/event"
	"whitewater/pkg/chaos/fault"
)

// Link is a link of a test's proxy. Its methods end the test on an error.
type Link struct {
	Name   string
	Addr   string // where clients connect to
	Server *chaos.Server

	t testing.TB
}

// NewLink starts a proxy with one link, which listens on a free port and forwards bytes to upstream (host:port).
func NewLink(t testing.TB, upstream string) *Link {
	t.Helper()
	return AddLink(t, NewServer(t, chaos.Options{}), chaos.Proxy{Name: "link", Upstream: upstream})
}

// AddLink creates a link and enables it, even if p.Enabled is false. For example, this creates a link that carries messages:
//
//	chaostest.AddLink(t, server, chaos.Proxy{Name: "n1->n2", Upstream: addr, Protocol: link.MsgpackRPC, Source: "n1", Target: "n2"})
func AddLink(t testing.TB, server *chaos.Server, p chaos.Proxy) *Link {
	t.Helper()
	p.Enabled = true
	made := do(t, server, chaos.Create(p))
	return &Link{Name: made.Name, Addr: made.Listen, Server: server, t: t}
}

// do makes a change, and ends the test if it is rejected.
func do[R any](t testing.TB, server *chaos.Server, c chaos.ChangeOf[R]) R {
	t.Helper()
	result, err := chaos.Do(t.Context(), server, c)
	if err != nil {
		t.Fatalf("%T %+v: %v", c, c, err)
	}
	return result
}

// AddToxic adds a toxic to the link and returns the toxic with its name filled in.
func (l *Link) AddToxic(t chaos.Toxic) chaos.Toxic {
	l.t.Helper()
	return do(l.t, l.Server, chaos.AddToxic{Link: l.Name, Toxic: t})
}

// RemoveToxic removes a toxic.
func (l *Link) RemoveToxic(name string) {
	l.t.Helper()
	do(l.t, l.Server, chaos.RemoveToxic{Link: l.Name, Name: name})
}

// AddFault adds a message fault and returns it with its name filled in. The link's protocol must be msgpack-rpc.
func (l *Link) AddFault(f fault.Fault) fault.Fault {
	l.t.Helper()
	return do(l.t, l.Server, chaos.AddFault{Targets: chaos.OnLinks(l.Name), Fault: f}).Fault
}

// RemoveFault removes a message fault.
func (l *Link) RemoveFault(name string) {
	l.t.Helper()
	do(l.t, l.Server, chaos.RemoveFault{Link: l.Name, Name: name})
}

// SetEnabled enables or disables the link. Disabling closes the open connections and refuses new ones.
func (l *Link) SetEnabled(enabled bool) {
	l.t.Helper()
	do(l.t, l.Server, chaos.Update{Link: l.Name, Enabled: &enabled})
}

// ResetConnections resets the open connections.
func (l *Link) ResetConnections() {
	l.t.Helper()
	do(l.t, l.Server, chaos.ResetConnections(chaos.OnLinks(l.Name)))
}

// Events opens a stream of the link's future events of the given kinds. The default is every kind except event.Message. The stream ends
// with the test.
func (l *Link) Events(kinds ...string) *event.Stream {
	l.t.Helper()
	events, err := l.Server.Events(l.t.Context(), event.Filter{Kinds: kinds, Links: []string{l.Name}})
	if err != nil {
		l.t.Fatalf("events of link %q: %v", l.Name, err)
	}
	l.t.Cleanup(events.Close)
	return events
}
