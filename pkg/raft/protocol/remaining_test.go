package protocol

import (
	"errors"
	"strings"
	"testing"
	"time"
)

// The leader n1 was just elected. Only n2 has answered it.
func TestChange_NeedsALiveMajority(t *testing.T) {
	for name, c := range map[string]struct {
		change  Change
		refused bool
	}{
		"remove the live one":               {Change{Remove: []NodeID{"n2"}}, true},
		"remove the leader":                 {Change{Remove: []NodeID{"n1"}}, true},
		"replace the live one by a learner": {Change{Add: []Member{{ID: "n4", Suffrage: Learner}}, Remove: []NodeID{"n2"}}, true},
		"replace two by one":                {Change{Add: add("n4").Add, Remove: []NodeID{"n1", "n2"}}, true},
		"replace the live one":              {Change{Add: add("n4").Add, Remove: []NodeID{"n2"}}, false},
		"remove the dead one":               {Change{Remove: []NodeID{"n3"}}, false},
		"remove both":                       {Change{Remove: []NodeID{"n2", "n3"}}, false},
		"add a voter":                       {add("n4"), false},
	} {
		t.Run(name, func(t *testing.T) {
			n := leaderOf(t, 1)
			guarded := c.change
			guarded.AliveSince = n.now.Add(-time.Second)
			id, _ := appendTo(t, n, n.now, "n2")
			n.Receive(n.now, Message{From: "n2", To: "n1", RequestID: id, Body: AppendEntriesReply{Term: n.Term(), Success: true}})
			last := n.LastIndex()
			_, err := n.Change(n.now, guarded)
			if c.refused {
				if !errors.Is(err, ErrNoQuorum) || !strings.HasSuffix(err.Error(), "no answer from n3") || n.LastIndex() != last {
					t.Fatalf("got %v and %d new entries, want a refusal that names n3", err, n.LastIndex()-last)
				}
				_, err = n.Change(n.now, c.change)
			}
			if err != nil {
				t.Error(err)
			}
		})
	}
}

func TestChange_VoterDiesWhileAnotherJoins(t *testing.T) {
	c, leader := newElected(t, 3, 3, 1, nil)
	var others []NodeID
	for _, id := range memberIDs(3) {
		if id != leader {
			others = append(others, id)
		}
	}
	c.isolate("n4", true)
	c.change(leader, Change{Add: add("n4").Add, Remove: []NodeID{leader, others[0]}})
	c.crash(others[1])
	c.run(time.Second)
	c.isolate("n4", false)
	c.run(5 * time.Second)
	if n := c.nodes[leader]; n.role != Leader || n.config().Joint {
		t.Fatalf("%s is %v with %s, want the change to wait", leader, n.role, n.config())
	}
	c.start(others[1])
	c.awaitMembers(10*time.Second, string(others[1])+" n4")
}

func TestChange_NeedsVotersThatStoreEntries(t *testing.T) {
	n := leaderOf(t, 1)
	change := Change{Remove: []NodeID{"n2"}, AliveSince: n.now}
	answer := func(reply AppendEntriesReply) {
		now := n.now.Add(n.opts.HeartbeatInterval)
		id, _ := appendTo(t, n, now, "n3")
		n.Receive(now, Message{From: "n3", To: "n1", RequestID: id, Body: reply})
	}
	n.commitIndex = n.LastIndex()
	answer(AppendEntriesReply{Term: n.Term(), DiskFull: true})
	if _, err := n.Change(n.now, change); !errors.Is(err, ErrNoQuorum) || !strings.HasSuffix(err.Error(), "stored on n3") {
		t.Fatalf("got %v, want a refusal that names n3", err)
	}
	answer(AppendEntriesReply{Term: n.Term(), Success: true})
	n.appendOwn(EntryCommand, []byte("x"))
	n.commitIndex = n.LastIndex()
	if _, err := n.Change(n.now, change); err != nil {
		t.Errorf("n3 is behind, but stores entries: %v", err)
	}
}
