package maelstrom

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"whitewater/pkg/chaos/socket"
)

const patience = time.Minute

// address reserves a loopback address until the test ends.
func address(t *testing.T) string {
	t.Helper()
	port, err := socket.Reserve()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = port.Close() })
	return port.Addr().String()
}

func startHub(t *testing.T) *Hub {
	t.Helper()
	hub, err := NewHub()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := hub.Close(); err != nil {
			t.Error(err)
		}
	})
	return hub
}

// startNodes runs relays with the test binary as their program, until the test ends. It returns when all are ready.
func startNodes(t *testing.T, hub *Hub, names ...string) {
	t.Helper()
	t.Setenv(programVariable, "echo")
	addresses := map[string]string{}
	for _, name := range names {
		addresses[name] = address(t)
	}
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, len(names))
	for _, name := range names {
		out := &output{ready: make(chan struct{})}
		o := RelayOptions{ID: name, Listen: addresses[name], Peers: map[string]string{}, Hub: hub.Address(), Cluster: "c", Topology: true, Program: os.Args[0], Stdout: out, Stderr: os.Stderr}
		for other, address := range addresses {
			if other != name {
				o.Peers[other] = address
			}
		}
		go func() { ended <- RunRelay(ctx, o) }()
		select {
		case <-out.ready:
		case err := <-ended:
			t.Fatalf("%s ended before it was ready: %v", name, err)
		}
	}
	t.Cleanup(func() {
		cancel()
		for range names {
			if err := <-ended; err != nil {
				t.Errorf("a relay ended with %v", err)
			}
		}
	})
}

func connect(t *testing.T, hub *Hub, name string) *Client {
	t.Helper()
	client, err := NewClient(t.Context(), hub.Address(), "c", name)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { client.Close() })
	return client
}

// answer returns the response of a node without the fields that differ each time.
func answer(t *testing.T, c *Client, node, request string) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	var body map[string]any
	if err := json.Unmarshal([]byte(request), &body); err != nil {
		t.Fatal(err)
	}
	response, err := c.Call(ctx, node, body)
	if err != nil {
		t.Fatalf("%s to %s: %v", request, node, err)
	}
	var fields map[string]any
	if err := json.Unmarshal(response, &fields); err != nil {
		t.Fatal(err)
	}
	for _, m := range []any{fields, fields["answer"]} {
		if m, ok := m.(map[string]any); ok {
			delete(m, "msg_id")
			delete(m, "in_reply_to")
		}
	}
	text, err := json.Marshal(fields)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestRelay_CarriesMessages(t *testing.T) {
	hub := startHub(t)
	startNodes(t, hub, "n1", "n2")
	c := connect(t, hub, "c1")
	for request, want := range map[string]string{
		`{"type":"ping","n":1}`:           `{"n":1,"type":"ping_ok"}`,
		`{"type":"ping","to":"n1","n":2}`: `{"answer":{"n":2,"type":"ping_ok"},"type":"answer"}`, // to itself
		`{"type":"ping","to":"n2","deep":[{"a":[null,1.5,"ü"]},true,-1,12345678901234]}`: `{"answer":{"deep":[{"a":[null,1.5,"ü"]},true,-1,12345678901234],"type":"ping_ok"},"type":"answer"}`,
		`{"type":"write","to":"lin-kv","key":1,"value":2}`:                               `{"answer":{"type":"write_ok"},"type":"answer"}`,
		`{"type":"ts","to":"lin-tso"}`:                                                   `{"answer":{"ts":0,"type":"ts_ok"},"type":"answer"}`,
	} {
		if got := answer(t, c, "n1", request); got != want {
			t.Errorf("%s:\n got %s\nwant %s", request, got, want)
		}
	}
}

// If a program cannot be used, the relay ends it and says why in one line.
func TestRelay_UnusablePrograms(t *testing.T) {
	hub := startHub(t)
	for _, tc := range []struct{ how, want string }{
		{"text", `standard output has a line that is not a message: "hello" is not a JSON object with src, dest and body: write logs to standard error`},
		{"exit", "it ended with exit status 7; the last line of its standard error is: no disk"},
		{"mute", `it answered init with {"code":12,"in_reply_to":1,"type":"error"}: the answer must have the type init_ok`},
	} {
		t.Setenv(programVariable, tc.how)
		err := RunRelay(t.Context(), RelayOptions{ID: "n1", Listen: "127.0.0.1:0", Hub: hub.Address(), Cluster: "c", Program: os.Args[0], Stdout: &output{}, Stderr: &output{}})
		if err == nil || !strings.Contains(err.Error(), tc.want) || strings.Contains(err.Error(), "\n") {
			t.Errorf("%s: %v\nwant one line with: %s", tc.how, err, tc.want)
		}
	}
	err := RunRelay(t.Context(), RelayOptions{ID: "n1", Listen: "127.0.0.1:0", Hub: hub.Address(), Cluster: "c", Program: "/no/such", Stdout: &output{}, Stderr: &output{}})
	if !errors.Is(err, os.ErrNotExist) {
		t.Errorf("a missing program: %v", err)
	}
}

func TestTry_StartsAllNodes(t *testing.T) {
	t.Setenv(programVariable, "lonely")
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	o := RelayOptions{Hub: startHub(t).Address(), Cluster: "c", Program: self, Topology: true}
	if err := Try(t.Context(), o); err == nil || !strings.Contains(err.Error(), "exit status 9") {
		t.Errorf("alone: %v", err)
	}
	o.Nodes = []string{"n0", "n1", "n2"}
	if err := Try(t.Context(), o); err != nil {
		t.Error(err)
	}
}

func TestHub_ServicesTakeAnyRequest(t *testing.T) {
	node := connect(t, startHub(t), "n0").hub
	for _, c := range []struct{ request, want string }{
		{`{"type":"write","key":1,"value":2}`, `{"in_reply_to":null,"type":"write_ok"}`},
		{`{"type":"read","key":1,"msg_id":"a"}`, `{"in_reply_to":"a","type":"read_ok","value":2}`},
		{`{"type":"read","key":1,"msg_id":3,"in_reply_to":0}`, `{"in_reply_to":3,"type":"read_ok","value":2}`},
	} {
		if err := node.send(Message{Src: "n0", Dest: "lin-kv", Body: json.RawMessage(c.request)}); err != nil {
			t.Fatal(err)
		}
		if got, err := node.next(); err != nil || string(got.Body) != c.want {
			t.Errorf("%s: %s (%v), want %s", c.request, got.Body, err, c.want)
		}
	}
}

func TestTopology(t *testing.T) {
	for name, want := range map[string]string{
		"grid":  "map[a:[d b] b:[e c a] c:[b] d:[a e] e:[b d]]",
		"line":  "map[a:[b] b:[a c] c:[b d] d:[c e] e:[d]]",
		"total": "map[a:[b c d e] b:[a c d e] c:[a b d e] d:[a b c e] e:[a b c d]]",
		"tree":  "map[a:[b c] b:[a d e] c:[a] d:[b] e:[b]]",
		"tree3": "map[a:[b c d] b:[a e] c:[a] d:[a] e:[b]]",
		"tree4": "map[a:[b c d e] b:[a] c:[a] d:[a] e:[a]]",
	} {
		if got, err := Topology(name, strings.Fields("a b c d e")); err != nil || fmt.Sprint(got) != want {
			t.Errorf("%s: %v (%v), want %s", name, got, err, want)
		}
	}
}

func TestClient_Errors(t *testing.T) {
	hub := startHub(t)
	c := connect(t, hub, "c1")
	_, err := c.Call(t.Context(), "n1", map[string]any{"type": "read"})
	if failure, ok := errors.AsType[*Error](err); !ok || failure.Code != CodeNodeNotFound || !failure.Definite() {
		t.Errorf("a node that does not run: %v", err)
	}
	n1 := connect(t, hub, "n1") // never responds
	ctx, cancel := context.WithCancel(t.Context())
	go func() {
		defer cancel()
		_, _ = n1.hub.next() // the client gives up only after its request has arrived
	}()
	if _, err := c.Call(ctx, "n1", map[string]any{"type": "read"}); !errors.Is(err, context.Canceled) || errors.Is(err, ErrNotSent) {
		t.Errorf("a node that does not respond: %v", err)
	}
	if _, err := c.Call(ctx, "n1", map[string]any{"type": "read"}); !errors.Is(err, ErrNotSent) {
		t.Errorf("a call after the context ended: %v", err)
	}
	for code, definite := range map[int]bool{0: false, 1: true, 11: true, 13: false, 14: true, 1000: false} {
		if e := (&Error{Code: code}); e.Definite() != definite {
			t.Errorf("%v: definite is %v", e, e.Definite())
		}
	}
}

func TestGrid(t *testing.T) {
	want := map[string][]string{"n1": {"n2", "n4"}, "n2": {"n1", "n3", "n5"}, "n3": {"n2"}, "n4": {"n1", "n5"}, "n5": {"n2", "n4"}}
	if diff := cmp.Diff(want, Grid([]string{"n1", "n2", "n3", "n4", "n5"})); diff != "" {
		t.Error(diff)
	}
	if got := fmt.Sprint(Grid([]string{"n1"})); got != "map[n1:[]]" {
		t.Error(got)
	}
}
