package blindspot

import (
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/protocols"
	"whitewater/internal/plan/selector"
	"whitewater/internal/system"
)

// These bound the memory. A worker shows itself in its first requests.
const (
	mostCalls     = 100_000
	mostOfService = 200
)

// span is the time in which a request was open.
type span struct{ from, to int64 }

// Traffic finds the blind spots in the requests of a run without faults.
type Traffic struct {
	serviceOf func(node string) string

	unread    map[string]bool // the links whose requests cannot be read, and whether they have TLS
	isReached map[string]bool // the services that have got a request or a delivery since their start
	sent      map[string][]span
	calls     []span

	hasSubscribed map[int]bool // by the number of the connection
	streams       Set          // the connections that are not read after their first request
}

// NewTraffic takes a function that gives the service of a node.
func NewTraffic(serviceOf func(node string) string) *Traffic {
	return &Traffic{
		serviceOf: serviceOf, unread: map[string]bool{}, isReached: map[string]bool{}, sent: map[string][]span{},
		hasSubscribed: map[int]bool{}, streams: Set{},
	}
}

// Add takes the requests in the order in which they have ended.
func (t *Traffic) Add(r request.Record) {
	if r.Name == request.Connect || r.Phase == request.Checking {
		return
	}
	from, to := t.serviceOf(r.From), t.serviceOf(r.To)
	t.noteUnread(fmt.Sprintf("%s → %s:%d", from, to, r.Port), r)
	if r.Phase == request.Starting {
		return
	}
	purpose := protocols.Purpose(r.Kind)
	t.isReached[to] = t.isReached[to] || !purpose.Prepares // a pool logs in and pings without any test
	switch {
	case from == selector.Clients && len(t.calls) < mostCalls:
		t.calls = append(t.calls, span{r.Sent, r.Ended})
	case purpose.ByServer:
		t.isReached[from] = true
	case !purpose.Prepares && len(t.sent[from]) < mostOfService:
		t.sent[from] = append(t.sent[from], span{r.Sent, r.Ended})
	}
}

func (t *Traffic) noteUnread(link string, r request.Record) {
	command, _, _ := strings.Cut(r.Name, " ")
	switch {
	case r.Protocol == request.Keyed && strings.HasSuffix(command, "SUBSCRIBE"):
		t.hasSubscribed[r.Connection] = true
	case r.WebSocket:
		t.streams.Add(WebSocket, link)
	case !r.IsTurn():
	case t.hasSubscribed[r.Connection]:
		t.streams.Add(Subscribed, link)
	case r.Encrypted, r.Phase != request.Starting: // a probe for readiness may send anything
		t.unread[link] = t.unread[link] || r.Encrypted
	}
}

// Set returns the links and services that are not covered. "completed" has the services that have ended by themselves.
func (t *Traffic) Set(roles []system.Role, completed []string) Set {
	s := Union(t.streams)
	for link, isEncrypted := range t.unread {
		if isEncrypted {
			s.Add(Encrypted, link)
		} else {
			s.Add(Unknown, link)
		}
	}
	for _, role := range roles {
		isJob := role.Once || slices.Contains(completed, role.Name)
		if !isJob && !t.isReached[role.Name] && !t.isWorker(role) {
			s.Add(Uncalled, role.Name)
		}
	}
	return s
}

// isWorker reports whether a service fetches its work itself. One that acts only while a test waits is called in a way that is not seen.
func (t *Traffic) isWorker(role system.Role) bool {
	isUnasked := func(sent span) bool {
		return !slices.ContainsFunc(t.calls, func(c span) bool { return c.from <= sent.from && sent.to <= c.to })
	}
	return len(role.Publish) == 0 && slices.ContainsFunc(t.sent[role.Name], isUnasked)
}
