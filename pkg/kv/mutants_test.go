package kv

import (
	"context"
	"net/http"
	"strings"
	"testing"
	"time"

	"whitewater/mutants"
	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/raft/sim"
)

// TestMutants: each planted bug has its effect, and the machine without bugs does not.
func TestMutants(t *testing.T) {
	for _, c := range []struct {
		name  string
		story func(n *simulatedNode) (broken bool)
	}{
		{"retry-twice", func(n *simulatedNode) bool {
			session := n.open()
			n.do(change(sim.Append, session, 1, "x"))
			n.do(change(sim.Append, session, 1, "x"))
			return n.machine.Effects()[0].TookPlace && n.machine.Read("k").Data == "xx"
		}},
		{"dedup-in-leader", func(n *simulatedNode) bool {
			session := n.open()
			n.do(change(sim.Append, session, 1, "x"))
			repeat := n.write(change(sim.Append, session, 1, "x")) // this leader remembers the first one
			n.apply()
			n.answered(repeat)
			other := n.restarted()
			other.do(change(sim.Append, session, 1, "x"))
			return n.machine.Read("k").Data == "x" && other.machine.Read("k").Data == "xx"
		}},
		{"snap-no-sessions", func(n *simulatedNode) bool {
			session := n.open()
			n.do(change(sim.Append, session, 1, "x"))
			other := n.restarted()
			a := other.do(change(sim.Append, session, 1, "x"))
			return a.Outcome == sim.Refused && other.machine.Read("k").Data == "x"
		}},
		{"wrong-waiter", func(n *simulatedNode) bool {
			answer := n.write(change(sim.Put, n.open(), 1, "x"))
			n.machine.LeadershipChanged(2, false, 1)
			n.log[1] = protocol.Entry{Index: 2, Term: 2, Kind: protocol.EntryNoop}
			n.apply()
			return n.answered(answer).Outcome == sim.Done && !n.machine.Read("k").Present
		}},
		{"waiter-lost", func(n *simulatedNode) bool {
			leader := newSimulatedNode(n.t)
			leader.open()
			leader.open()
			answer := n.write(change(sim.Put, n.open(), 1, "x"))
			n.receive(leader)
			_, ok := answer()
			return !ok
		}},
		{"dedup-forgets-answer", func(n *simulatedNode) bool {
			session := n.open()
			n.do(change(sim.Create, session, 1, "x"))
			again := n.do(change(sim.Create, session, 1, "x"))
			return again.Outcome == sim.KeyExisted && !n.machine.Effects()[0].TookPlace
		}},
		{"snap-merges", func(n *simulatedNode) bool {
			session := n.open()
			n.do(change(sim.Put, session, 1, "x"))
			leader := newSimulatedNode(n.t)
			leader.log = n.log
			leader.apply()
			leader.do(change(sim.Delete, session, 2, ""))
			n.receive(leader)
			return n.machine.Read("k").Present && n.machine.Digest() != leader.machine.Digest()
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			mutants.Use(t, "")
			if c.story(newSimulatedNode(t)) {
				t.Error("the machine without bugs does it too")
			}
			mutants.Use(t, c.name)
			if !c.story(newSimulatedNode(t)) {
				t.Error("the bug has no effect")
			}
		})
	}
}

// TestMutants_Service: clients see the planted bugs in backups and in the expiry of sessions. The simulator has neither.
func TestMutants_Service(t *testing.T) {
	for name, broken := range map[string]func(*testing.T) bool{
		"backup-unconfirmed": func(t *testing.T) bool {
			n := newNode(t, Options{})
			want(t, n.do("PUT", "/v1/kv/k", "v"), 200, "")
			n.replica.change(func() { n.replica.readErr = context.DeadlineExceeded }) // no quorum answers
			return n.do("GET", "/v1/snapshot", "").StatusCode == http.StatusOK
		},
		"log-clock-jumps": func(t *testing.T) bool {
			now := time.UnixMilli(1000)
			n := newNode(t, Options{SessionTTL: time.Hour, Now: func() time.Time { return now }})
			id := n.openSession(t)
			want(t, n.appendIn(id, 1, "x"), 200, "")
			now = now.Add(2 * time.Hour)
			return n.appendIn(id, 2, "y").StatusCode == http.StatusGone
		},
		"expired-outcome-none": func(t *testing.T) bool {
			n := newNode(t, Options{})
			id := n.openSession(t)
			want(t, n.appendIn(id, 1, "x"), 200, "")
			want(t, n.do("DELETE", "/v1/sessions/"+id, ""), 200, "")
			return strings.Contains(want(t, n.appendIn(id, 1, "x"), 410, "session_expired"), `"outcome":"none"`)
		},
	} {
		t.Run(name, func(t *testing.T) {
			mutants.Use(t, "")
			if broken(t) {
				t.Error("the service without bugs does it too")
			}
			mutants.Use(t, name)
			if !broken(t) {
				t.Error("the bug has no effect")
			}
		})
	}
}
