package chaos

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"strings"
	"testing"
	"time"

	"whitewater/pkg/chaos/event"
	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/match"
	"whitewater/pkg/chaos/toxic"
)

// subscriber is an event.Stream as a test reads it.
type subscriber struct {
	*event.Stream
	t *testing.T
}

// events opens a stream over HTTP.
func (f *proxyFixture) events(filter event.Filter) *subscriber {
	f.t.Helper()
	ctx, cancel := context.WithTimeout(f.ctx, patience)
	opened, err := f.Events(ctx, filter)
	must(f.t, err)
	f.t.Cleanup(func() { opened.Close(); cancel() })
	return &subscriber{opened, f.t}
}

// local opens a stream inside the process.
func (f *proxyFixture) local(filter event.Filter) *subscriber {
	f.t.Helper()
	ctx, cancel := context.WithTimeout(f.ctx, patience)
	opened, err := f.server.Events(ctx, filter)
	must(f.t, err)
	f.t.Cleanup(func() { opened.Close(); cancel() })
	return &subscriber{opened, f.t}
}

// expect reads the next event, which must be of that kind, and its detail.
func (s *subscriber) expect(kind string, detail any) event.Event {
	s.t.Helper()
	e, err := s.Next()
	must(s.t, err)
	if e.Kind != kind {
		s.t.Fatalf("event %+v %s, want kind %s", e, e.Detail, kind)
	}
	if detail != nil {
		must(s.t, json.Unmarshal(e.Detail, detail))
	}
	return e
}

// numbers reads n events and returns their numbers; a loss as -count.
func (s *subscriber) numbers(n int) []int {
	s.t.Helper()
	var all []int
	for range n {
		e, err := s.Next()
		must(s.t, err)
		number := int(e.Seq)
		if e.Kind == event.Lost {
			var lost event.LostDetail
			must(s.t, json.Unmarshal(e.Detail, &lost))
			number = -int(lost.Count)
		}
		all = append(all, number)
	}
	return all
}

func expectNumbers(t *testing.T, got []int, want ...int) {
	t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		t.Fatalf("event numbers %v, want %v", got, want)
	}
}

func TestEvents_TellOfConnections(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	ln := listener(t)
	addr := f.link(Proxy{Name: "a", Upstream: ln.Addr().String()})
	events := f.events(event.Filter{Kinds: []string{event.ConnectionOpened, event.ConnectionClosed, event.ConnectionRefused}})

	client, server := pair(t, addr, ln)
	opened := events.expect(event.ConnectionOpened, nil)
	if opened.Link != "a" || opened.Connection != 1 || opened.Time.IsZero() || opened.Mono == 0 {
		t.Errorf("opened: %+v", opened)
	}
	must(t, client.CloseWrite())
	server.expectEOF()
	must(t, server.Close())
	var detail event.ConnectionDetail
	closed := events.expect(event.ConnectionClosed, &detail)
	if closed.Connection != 1 || closed.Mono < opened.Mono || detail != (event.ConnectionDetail{Client: client.LocalAddr().String(), Reason: "both streams ended"}) {
		t.Errorf("closed: %+v %+v", closed, detail)
	}

	client, _ = pair(t, addr, ln)
	if second := events.expect(event.ConnectionOpened, nil); second.Connection != 2 {
		t.Errorf("second: %+v", second)
	}
	must(t, f.try(Update{Link: "a", Enabled: new(false)}))
	events.expect(event.ConnectionClosed, &detail)
	if detail.Reason != "the link is disabled" {
		t.Errorf("closed: %+v", detail)
	}
	client.expectEnd()

	f.link(Proxy{Name: "b", Upstream: "127.0.0.1:0"})
	b, err := f.Proxy(f.ctx, "b")
	must(t, err)
	dial(t, b.Listen).expectEOF()
	refused := events.expect(event.ConnectionRefused, &detail)
	if refused.Link != "b" || refused.Connection != 0 || detail.Reason != "the upstream is not known yet" || detail.Reset {
		t.Errorf("refused: %+v %+v", refused, detail)
	}
}

func TestEvents_OfMessagesComeToThoseWhoAsk(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	ln := listener(t)
	addr := f.link(Proxy{Name: "a", Upstream: ln.Addr().String(), Protocol: ProtocolMsgpackRPC})
	everything := f.events(event.Filter{})
	if f.server.events.Wants(event.Message) {
		t.Error("messages are published though nobody asked for them by name")
	}
	messages := f.events(event.Filter{Kinds: []string{event.Message}, Links: []string{"a"}})
	_, err := Do(f.ctx, f, AddFault{OnLinks("a"), fault.Fault{Name: "lossy", Type: fault.Drop, Method: "Lost"}})
	must(t, err)

	client, server := pair(t, addr, ln)
	client.send(request(7, "Get", 2))
	frame := server.frame()
	server.send(response(frame.ID, 0))
	if back := client.frame(); back.ID != 7 {
		t.Fatalf("reply to %d", back.ID)
	}
	client.send(request(8, "Lost", 0))
	var got []event.MessageDetail
	for range 3 {
		var m event.MessageDetail
		if e := messages.expect(event.Message, &m); e.Link != "a" || e.Connection != 1 {
			t.Errorf("message %+v", e)
		}
		got = append(got, m)
	}
	want := []event.MessageDetail{
		{Direction: "upstream", Kind: match.Request, Method: "Get", ID: 7, Bytes: len(request(7, "Get", 2)), Fields: map[string]any{"Entries": 2}},
		{Direction: "downstream", Kind: match.Response, Method: "Get", ID: 7, Bytes: len(response(frame.ID, 0)), Fields: map[string]any{"Entries": 0}},
		{Direction: "upstream", Kind: match.Request, Method: "Lost", ID: 8, Bytes: len(request(8, "Lost", 0)), Fields: map[string]any{"Entries": 0}, Fate: []string{fault.Drop}},
	}
	if fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("messages\n%+v, want\n%+v", got, want)
	}
	everything.expect(event.Change, nil)
	everything.expect(event.ConnectionOpened, nil)
	var struck event.FaultDetail
	everything.expect(event.Fault, &struck)
	if want := (event.FaultDetail{Fault: "lossy", Type: fault.Drop, Kind: match.Request, Method: "Lost", ID: 8, N: 1}); struck != want {
		t.Errorf("fault %+v, want %+v", struck, want)
	}
}

func TestEvents_Filter(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	onA := f.events(event.Filter{Kinds: []string{event.Violation}, Links: []string{"a", "n1->n2"}})
	for _, link := range []string{"b", "a", "", "n1->n2"} {
		f.server.Publish(event.Event{Kind: event.Violation, Link: link}, link)
		f.server.Publish(event.Event{Kind: event.Trigger, Link: link}, nil)
	}
	expectNumbers(t, onA.numbers(3), 3, 5, 7)

	_, err := f.Events(f.ctx, event.Filter{Kinds: []string{"conection_opened"}})
	if want := `kind "conection_opened": must be one of`; err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("error %v, want %q", err, want)
	}
}

func TestEvents_SlowReaderIsToldOfItsLosses(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{Limits: Limits{MaxQueuedEvents: 3}})
	slow := f.local(event.Filter{})
	publish := func(n int) {
		for range n {
			f.server.Publish(event.Event{Kind: event.Trigger}, nil)
		}
	}
	publish(5)
	expectNumbers(t, slow.numbers(4), 1, 2, 3, -2)
	publish(4)
	expectNumbers(t, slow.numbers(2), 6, 7)
	publish(1) // finds room behind word of 9
	expectNumbers(t, slow.numbers(3), 8, -1, 10)
	if lost := f.metric("chaosproxy_events_lost_total"); lost != 3 {
		t.Errorf("%v events lost by the metrics, want 3", lost)
	}
}

func TestEvents_Resume(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{Limits: Limits{MaxKeptEvents: 4}})
	first := f.events(event.Filter{Kinds: []string{event.Trigger, event.Fault}})
	f.server.Publish(event.Event{Kind: event.Trigger}, nil)
	expectNumbers(t, first.numbers(1), 1)
	for range 2 {
		f.server.Publish(event.Event{Kind: event.Trigger}, nil)
		f.server.Publish(event.Event{Kind: event.Fault}, nil)
	}
	second := f.events(event.Filter{After: first.LastID()})
	expectNumbers(t, second.numbers(4), 2, 3, 4, 5)

	for range 10 {
		f.server.Publish(event.Event{Kind: event.Fault}, nil) // pushes no trigger out
	}
	onlyTriggers := f.events(event.Filter{Kinds: []string{event.Trigger}, After: first.LastID()})
	expectNumbers(t, onlyTriggers.numbers(2), 2, 4)
	both := f.events(event.Filter{After: "1"})
	expectNumbers(t, both.numbers(7), -10, 2, 4, 12, 13, 14, 15)

	stranger := f.events(event.Filter{Kinds: []string{event.Trigger}, After: "other.7"})
	var lost event.LostDetail
	stranger.expect(event.Lost, &lost)
	if !lost.Restarted {
		t.Errorf("lost %+v, want word of another server", lost)
	}
	expectNumbers(t, stranger.numbers(3), 1, 2, 4)

	_, err := f.Events(f.ctx, event.Filter{After: "yesterday"})
	if want := `event id "yesterday": must be`; err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("error %v, want %q", err, want)
	}
}

func TestEvents_ClientComesBack(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	_, port, err := net.SplitHostPort(strings.TrimPrefix(f.url, "http://"))
	must(t, err)
	proxy := f.link(Proxy{Name: "api", Upstream: "127.0.0.1:" + port})
	far := NewClient("http://" + proxy)
	defer far.Close()
	opened, err := far.Events(f.ctx, event.Filter{Kinds: []string{event.Trigger}})
	must(t, err)
	defer opened.Close()
	events := &subscriber{opened, t}

	f.server.Publish(event.Event{Kind: event.Trigger, Link: "1"}, nil)
	events.expect(event.Trigger, nil)
	must(t, f.try(Update{Link: "api", Enabled: new(false)}))
	f.server.Publish(event.Event{Kind: event.Trigger, Link: "2"}, nil)
	must(t, f.try(Update{Link: "api", Enabled: new(true)}))
	if e := events.expect(event.Trigger, nil); e.Link != "2" {
		t.Errorf("event %+v, want the one missed", e)
	}
	must(t, f.try(Delete{"api"}))
	if _, err := events.Next(); err == nil {
		t.Error("the stream goes on without a server")
	}
}

func TestEvents_StreamOutlivesTheServersDeadlines(t *testing.T) {
	t.Parallel()
	s := NewServer(Options{})
	s.api.http.ReadTimeout, s.api.http.WriteTimeout = 50*time.Millisecond, 50*time.Millisecond
	s.api.heartbeat = 20 * time.Millisecond
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	served := make(chan error, 1)
	go func() { served <- s.Serve(ln) }()
	c := dial(t, ln.Addr().String())
	c.send([]byte("GET /events HTTP/1.0\r\n\r\n"))
	must(t, c.SetReadDeadline(time.Now().Add(patience)))
	var text strings.Builder
	for b := make([]byte, 4096); strings.Count(text.String(), ": nothing new") < 8; {
		n, err := c.Read(b)
		must(t, err)
		text.Write(b[:n])
	}
	s.Publish(event.Event{Kind: event.Trigger}, map[string]int{"fired": 1})
	for b := make([]byte, 4096); !strings.Contains(text.String(), `"kind":"trigger","detail":{"fired":1}}`+"\n\n"); {
		n, err := c.Read(b)
		must(t, err)
		text.Write(b[:n])
	}
	if !strings.Contains(text.String(), "\nevent: trigger\n") || !strings.Contains(text.String(), "Content-Type: text/event-stream") {
		t.Errorf("stream:\n%s", text.String())
	}
	must(t, s.Close())
	must(t, <-served)
	c.expectEnd()
}

func TestEvents_LimitAndEnd(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{Limits: Limits{MaxEventStreams: 2}})
	f.local(event.Filter{})
	two := f.local(event.Filter{})
	if _, err := f.Events(f.ctx, event.Filter{}); !errors.Is(err, ErrTooManyStreams) || !strings.Contains(err.Error(), "2 are open") {
		t.Errorf("a third stream: %v", err)
	}
	two.Close()
	if _, err := two.Next(); !errors.Is(err, event.ErrStreamClosed) {
		t.Errorf("closed stream: %v", err)
	}
	f.events(event.Filter{})
}

func TestEvents_EndWithTheServer(t *testing.T) {
	t.Parallel()
	server := NewServer(Options{})
	api, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	served := make(chan error, 1)
	go func() { served <- server.Serve(api) }()
	client := NewClient("http://" + api.Addr().String())
	defer client.Close()
	local, err := server.Events(t.Context(), event.Filter{})
	must(t, err)
	remote, err := client.Events(t.Context(), event.Filter{})
	must(t, err)
	must(t, server.Close())
	must(t, <-served)
	for _, s := range []*event.Stream{local, remote} {
		var last error
		for _, err := range s.All() {
			last = err
		}
		if last == nil {
			t.Error("the stream ended without an error")
		}
	}
}

func TestEvents_TellOfChanges(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	events := f.events(event.Filter{Kinds: []string{event.Change}})
	_, err := f.Apply(f.ctx,
		Create{Name: "n1->n2", Upstream: "127.0.0.1:0", Source: "n1", Target: "n2", Enabled: true},
		AddToxic{"n1->n2", Toxic{Type: toxic.Noop}},
		Partition{Name: "cut", Groups: [][]string{{"n1"}, {"n2"}}, DurationMS: 1})
	must(t, err)
	if err := f.try(Delete{"nobody"}); !errors.Is(err, ErrProxyNotFound) {
		t.Fatal(err)
	}
	var step ChangeDetail
	first := events.expect(event.Change, &step)
	if step.Cause != CauseControl || len(step.Changes) != 3 || step.Changes[1].(AddToxic).Link != "n1->n2" || strings.Contains(string(first.Detail), `\u003e`) {
		t.Errorf("step %s", first.Detail)
	}
	second := events.expect(event.Change, &step)
	if step.Cause != CauseExpiry || len(step.Changes) != 1 || step.Changes[0] != (Heal{"cut"}) || second.Seq != first.Seq+1 {
		t.Errorf("step %d after %d: %s", second.Seq, first.Seq, second.Detail)
	}
}
