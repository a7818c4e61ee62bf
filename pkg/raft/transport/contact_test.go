package transport

import (
	"context"
	"log/slog"
	"strings"
	"testing"
	"time"

	"whitewater/pkg/raft/protocol"
)

// closedPort is an address at which nothing listens.
const closedPort = "127.0.0.1:1"

// String returns what was logged.
func (l *lines) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}

// callUntil calls n2 again and again until seen returns true.
func callUntil(t *testing.T, caller *Transport, what string, seen func(err error) bool) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	for {
		_, err := caller.Call(ctx, "n2", protocol.RequestVoteRequest{Term: 1}, func() {})
		if seen(err) {
			return
		}
		if ctx.Err() != nil {
			t.Fatalf("timed out waiting for %s; the last call returned %v", what, err)
		}
	}
}

// TestCall_LogsSilence: one line when a peer stops answering, one when it answers again, and none for the calls between.
func TestCall_LogsSilence(t *testing.T) {
	log := &lines{}
	caller := New(Options{Cluster: "c", ID: "n1", SilentAfter: 20 * time.Millisecond, Logger: slog.New(slog.NewTextHandler(log, nil))})
	defer caller.Close()
	caller.SetMembers(at(map[protocol.NodeID]string{"n2": closedPort}))
	callUntil(t, caller, "a warning", func(err error) bool {
		return strings.Contains(log.String(), `msg="peer does not answer" peer=n2 address=`+closedPort)
	})
	for range 100 {
		callUntil(t, caller, "an error", func(err error) bool { return err != nil })
	}
	peer := startAnswering(t, "n2", nil)
	caller.SetMembers(at(map[protocol.NodeID]string{"n2": peer.address}))
	for range 10 {
		callUntil(t, caller, "a reply", func(err error) bool { return err == nil })
	}
	if got := log.String(); strings.Count(got, "\n") != 2 || !strings.Contains(got, `msg="peer answers again" peer=n2 silent=`) {
		t.Errorf("want one warning and one line about the return, got:\n%s", got)
	}
}

// TestCall_TriesEveryAddress: the configuration may be out of date, as after all members have moved. Then --peers helps.
func TestCall_TriesEveryAddress(t *testing.T) {
	for name, outdated := range map[string]string{
		"nothing listens":        closedPort,
		"another cluster's node": startServing(t, "other"),
	} {
		t.Run(name, func(t *testing.T) {
			peer := startAnswering(t, "n2", nil)
			caller := New(Options{
				Cluster: "c", ID: "n1", SilentAfter: 20 * time.Millisecond,
				Peers: map[protocol.NodeID]string{"n2": peer.address},
			})
			defer caller.Close()
			caller.SetMembers(at(map[protocol.NodeID]string{"n2": outdated}))
			callUntil(t, caller, "a reply from the other address", func(err error) bool { return err == nil })
			caller.SetMembers(at(map[protocol.NodeID]string{"n2": outdated, "n3": ""}))
			if who(t, caller, "n2"); len(peer.lost) > 0 {
				t.Error("another member changed, and the address that worked was given up")
			}
		})
	}
}

// TestRequests_TellTheSendersAddress: a member that sends a request from another address is called there. A process with
// another data directory is not the member: it changes nothing and is logged.
func TestRequests_TellTheSendersAddress(t *testing.T) {
	log := &lines{}
	node := startMembers(t, "n1")["n1"]
	node.transport.mu.Lock()
	node.transport.opts.Logger = slog.New(slog.NewTextHandler(log, nil))
	node.transport.opts.SilentAfter = 20 * time.Millisecond
	node.transport.mu.Unlock()
	before, after := startAnswering(t, "before", nil), startAnswering(t, "after", nil)
	node.transport.SetMembers([]protocol.Member{{ID: "n2", Address: before.address, Directory: "d2"}})
	ask := func(directory string, seen func(error) bool) {
		t.Helper()
		sender := New(Options{
			Cluster: "c", ID: "n2", Directory: directory, Address: after.address,
			Peers: map[protocol.NodeID]string{"n1": node.listener.Addr().String()},
		})
		defer sender.Close()
		ctx, cancel := context.WithTimeout(t.Context(), patience)
		defer cancel()
		for {
			_, err := sender.Call(ctx, "n1", protocol.RequestVoteRequest{Term: 1, PreVote: true}, func() {})
			if seen(err) {
				return
			}
			if ctx.Err() != nil {
				t.Fatalf("timed out; the last call returned %v, the log has:\n%s", err, log)
			}
		}
	}
	ask("other", func(error) bool { return strings.Contains(log.String(), "two processes use the same id") })
	ask("other", func(err error) bool { return err == nil })
	if got := who(t, node.transport, "n2"); got != "before" || strings.Count(log.String(), "\n") != 1 {
		t.Errorf("after requests from another directory, %s is called; the log has:\n%s", got, log)
	}
	ask("d2", func(err error) bool { return err == nil })
	if got := who(t, node.transport, "n2"); got != "after" {
		t.Errorf("after a request from the member, %s is called", got)
	}
}

// TestRequests_FromCopiesOfOneDirectory: a member may move and move back. An address that keeps alternating is logged once.
func TestRequests_FromCopiesOfOneDirectory(t *testing.T) {
	log := &lines{}
	transport := New(Options{Cluster: "c", ID: "n1", SilentAfter: time.Hour, Logger: slog.New(slog.NewTextHandler(log, nil))})
	defer transport.Close()
	transport.SetMembers([]protocol.Member{{ID: "n2", Directory: "d2"}})
	for i, want := range []int{0, 0, 0, 0, 1, 1, 1} {
		transport.announced(&Header{From: "n2", Directory: "d2", Address: []string{"127.0.0.1:1", "127.0.0.1:2"}[i%2]})
		if got := strings.Count(log.String(), "copies of one data directory"); got != want {
			t.Fatalf("%d warnings after %d requests, want %d:\n%s", got, i+1, want, log)
		}
	}
}

func TestSetMembers_LogsABypassOnce(t *testing.T) {
	for name, c := range map[string]struct {
		given string
		fixed bool
		want  int
	}{
		"another address":  {"127.0.0.1:2", false, 1},
		"fixed peers":      {"127.0.0.1:2", true, 0},
		"the same address": {closedPort, false, 0},
		"no address":       {"", false, 0},
	} {
		log := &lines{}
		caller := New(Options{
			Cluster: "c", ID: "n1", Peers: map[protocol.NodeID]string{"n2": c.given}, FixedPeers: c.fixed,
			Logger: slog.New(slog.NewTextHandler(log, nil)),
		})
		for _, advertised := range []string{closedPort, "", closedPort} {
			caller.SetMembers(at(map[protocol.NodeID]string{"n2": advertised}))
		}
		caller.Close()
		if got := strings.Count(log.String(), "--fixed-peers"); got != c.want {
			t.Errorf("%s: %d warnings, want %d:\n%s", name, got, c.want, log)
		}
	}
}
