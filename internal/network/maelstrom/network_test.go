package maelstrom

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func startNetwork(t *testing.T, o NetworkOptions) (*Hub, *Network) {
	t.Helper()
	hub := startHub(t)
	o.Nodes = []string{"n0", "n1"}
	n, err := hub.NewNetwork("c", o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := n.Close(); err != nil {
			t.Error(err)
		}
	})
	return hub, n
}

// attachNode runs a relay until stop is called or the test ends. It returns when the node is ready, or with the relay's error.
func attachNode(t *testing.T, n *Network, name, how string) (stop func(), err error) {
	t.Helper()
	t.Setenv(programVariable, how)
	dir := t.TempDir()
	messages, err := os.Create(filepath.Join(dir, "messages"))
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	out, ended := &output{ready: make(chan struct{})}, make(chan struct{})
	var result error
	go func() {
		defer close(ended)
		result = errors.Join(RunRelay(ctx, RelayOptions{
			ID: name, Nodes: n.options.Nodes, Socket: n.Socket(), Program: os.Args[0], Stdout: out, Messages: messages, StderrFile: filepath.Join(dir, "stderr"),
		}), messages.Close())
	}()
	stop = func() { cancel(); <-ended }
	t.Cleanup(stop)
	select {
	case <-out.ready:
		return stop, nil
	case <-ended:
		return stop, result
	}
}

func attachSound(t *testing.T, n *Network, name string) (stop func()) {
	t.Helper()
	stop, err := attachNode(t, n, name, "echo")
	if err != nil {
		t.Fatal(err)
	}
	return stop
}

func TestNetwork_DelaysAndCounts(t *testing.T) {
	const latency = 30 * time.Millisecond
	hub, n := startNetwork(t, NetworkOptions{Latency: func() time.Duration { return latency }})
	attachSound(t, n, "n0")
	attachSound(t, n, "n1")
	c := connect(t, hub, "c1")
	for request, want := range map[string]string{
		`{"type":"ping","to":"n1"}`:    `{"answer":{"type":"ping_ok"},"type":"answer"}`,
		`{"type":"ts","to":"lin-tso"}`: `{"answer":{"ts":0,"type":"ts_ok"},"type":"answer"}`,
	} {
		began := time.Now()
		if got := answer(t, c, "n0", request); got != want || time.Since(began) < 2*latency {
			t.Errorf("%s: %s after %v, want %s", request, got, time.Since(began), want)
		}
	}
	got := n.Traffic()
	got.Overdue = 0
	if want := (Traffic{Clients: Counts{8, 8}, Servers: Counts{4, 4}, BetweenNodes: 2, Delayed: 4}); got != want {
		t.Errorf("%+v, want %+v", got, want)
	}
}

func TestNetwork_CutsOneWay(t *testing.T) {
	replies := make(chan Message, 2)
	hub, n := startNetwork(t, NetworkOptions{Sent: func(m Message) {
		if m.Src == "n1" && m.Dest == "n0" {
			replies <- m
		}
	}})
	attachSound(t, n, "n0")
	attachSound(t, n, "n1")
	n.Cut("back", [][2]string{{"n1", "n0"}})
	c := connect(t, hub, "c1")
	if err := c.hub.send(newMessage("c1", "n0", map[string]any{"type": "ping", "to": "n1", "msg_id": 99})); err != nil {
		t.Fatal(err)
	}
	<-replies
	if got := n.Traffic().Servers; got != (Counts{Sent: 2, Received: 1}) || n.Hits()["back"] != 1 {
		t.Errorf("%+v, hits %v", got, n.Hits())
	}
	n.Heal("back")
	answer(t, c, "n0", `{"type":"ping","to":"n1"}`)
}

func TestNetwork_NodeStartsAgain(t *testing.T) {
	hub, n := startNetwork(t, NetworkOptions{})
	stop, c := attachSound(t, n, "n0"), connect(t, hub, "c1")
	answer(t, c, "n0", `{"type":"write","to":"lin-kv","key":1,"value":2}`)
	stop()
	attachSound(t, n, "n0")
	if got := answer(t, c, "n0", `{"type":"read","to":"lin-kv","key":1}`); !strings.Contains(got, `"value":2`) {
		t.Error(got)
	}
}

func TestNetwork_UnusablePrograms(t *testing.T) {
	for how, want := range map[string]string{
		"text": `"hello" is not a JSON object with src, dest and body: write logs to standard error`,
		"exit": "it ended with exit status 7; the last line of its standard error is: no disk",
		"mute": "the answer must have the type init_ok",
	} {
		_, n := startNetwork(t, NetworkOptions{})
		if _, err := attachNode(t, n, "n0", how); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v\nwant: %s", how, err, want)
		}
	}
}
