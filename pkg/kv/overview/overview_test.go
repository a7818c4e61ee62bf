package overview

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"whitewater/pkg/raft/protocol"
)

// says returns a voter that follows a leader in term 3.
func says(id, leader protocol.NodeID) Node {
	role := "follower"
	if id == leader {
		role = "leader"
	}
	return Node{ID: id, Suffrage: protocol.Voter, State: &State{Role: role, Term: 3, Leader: leader, CommitIndex: 10, AppliedIndex: 10}}
}

func silent(id protocol.NodeID) Node {
	return Node{ID: id, Suffrage: protocol.Voter, Error: "no reply"}
}

// with changes a node.
func with(n Node, change func(*Node)) Node {
	change(&n)
	return n
}

func TestJudge(t *testing.T) {
	for name, test := range map[string]struct {
		joint    bool
		nodes    []Node
		leader   protocol.NodeID
		problems []string // beginnings
	}{
		"healthy":          {false, []Node{says("n1", "n2"), says("n2", "n2"), says("n3", "n2")}, "n2", nil},
		"one node is down": {false, []Node{says("n1", "n2"), says("n2", "n2"), silent("n3")}, "n2", []string{"n3 does not answer: no reply."}},
		"a majority is down": {
			false,
			[]Node{says("n1", ""), silent("n2"), silent("n3")},
			"",
			[]string{"There is no quorum: 2 of 3 voters must answer, and only n1 can be reached. Start or reconnect n2 or n3.", "n2 does", "n3 does"},
		},
		"a majority has lost its disks": {
			false,
			[]Node{with(says("n1", ""), func(n *Node) { n.Wiped = &Wiped{Peers: []protocol.NodeID{"n2", "n3"}} }), silent("n2"), says("n3", "")},
			"",
			[]string{"There is no quorum, because the data of n2, n3 is lost", "n2 has lost its data", "n3 has lost its data"},
		},
		"one disk is lost, and one node is down": {
			false,
			[]Node{with(says("n1", ""), func(n *Node) { n.Wiped = &Wiped{Peers: []protocol.NodeID{"n2"}} }), silent("n2"), silent("n3")},
			"",
			[]string{"There is no quorum: 2 of 3 voters must answer, and only n1 can be reached. Start or reconnect n3.", "n2 has lost", "n3 does"},
		},
		"a duplicate of a sound member": {
			false, []Node{with(says("n1", "n1"), func(n *Node) { n.Wiped = &Wiped{Peers: []protocol.NodeID{"n2"}} }), says("n2", "n1")}, "n1", nil,
		},
		"a leader that has just lost its followers": {
			false, []Node{says("n1", "n1"), silent("n2"), silent("n3")}, "", []string{"There is no quorum", "n2", "n3"},
		},
		"a deposed leader": {
			false,
			[]Node{with(says("n1", "n1"), func(n *Node) { n.Term = 2 }), says("n2", "n2"), says("n3", "n2")},
			"n2",
			[]string{"n1 follows n1 in term 2, and not the leader n2."},
		},
		"an election": {false, []Node{says("n1", ""), says("n2", ""), silent("n3")}, "", []string{"The nodes have not elected", "n3"}},
		"a node that is cut off": {
			false, []Node{says("n1", "n1"), says("n2", "n1"), says("n3", "")}, "n1", []string{"n3 knows no leader"},
		},
		"a learner does not count": {
			false,
			[]Node{says("n1", "n1"), silent("n2"), with(says("n3", "n1"), func(n *Node) { n.Suffrage = protocol.Learner })},
			"",
			[]string{"There is no quorum: 2 of 2 voters", "n2"},
		},
		"new voters need a majority, too": {
			true,
			[]Node{says("n1", "n1"), with(silent("n2"), func(n *Node) { n.Suffrage = protocol.Joining }), with(says("n3", "n1"), func(n *Node) { n.Suffrage = protocol.Leaving })},
			"",
			[]string{"There is no quorum: majorities of the old and of the new", "n2"},
		},
		"disks and lag": {
			false,
			[]Node{
				with(says("n1", "n1"), func(n *Node) { n.CommitIndex, n.AppliedIndex = 9000, 9000 }),
				with(says("n2", "n1"), func(n *Node) { n.CommitIndex, n.AppliedIndex, n.DiskHangsMS = 9000, 9000, 2500 }),
				with(says("n3", "n1"), func(n *Node) { n.DiskFull = true }),
			},
			"n1",
			[]string{"Writes fail", "The disk of n2 has finished no write for 2.5s.", "The disk of n3 is nearly full", "n3 has not applied 8990 committed entries yet."},
		},
		"no member": {
			false, []Node{with(says("n4", ""), func(n *Node) { n.Suffrage = "" })}, "", []string{"n1 is not a member of a cluster yet"},
		},
	} {
		c := Cluster{Asked: "n1", Joint: test.joint, Nodes: test.nodes}
		c.Judge()
		if c.Leader != test.leader || c.Quorum != (test.leader != "") {
			t.Errorf("%s: leader %q, quorum %v; want %q", name, c.Leader, c.Quorum, test.leader)
		}
		if !slices.EqualFunc(c.Problems, test.problems, strings.HasPrefix) {
			t.Errorf("%s: problems\n%s\nwant\n%s", name, strings.Join(c.Problems, "\n"), strings.Join(test.problems, "\n"))
		}
	}
}

// TestMerge: what a node says about itself counts more than what others have heard, and an isolated node does not hide the rest.
func TestMerge(t *testing.T) {
	isolated := Cluster{Asked: "n1", Nodes: []Node{says("n1", ""), silent("n2"), silent("n3")}}
	outdated := with(says("n1", "n2"), func(n *Node) { n.Term = 2 })
	rest := Cluster{Asked: "n2", Nodes: []Node{outdated, says("n2", "n2"), says("n3", "n2")}}
	for _, views := range [][]Cluster{{isolated, rest}, {rest, isolated}} {
		for i := range views {
			views[i].Judge()
		}
		c := Merge(views)
		if c.Leader != "n2" || c.Node("n1").Leader != "" || c.Node("n3").State == nil {
			text, err := json.Marshal(c)
			t.Errorf("merged %s (%v)", text, err)
		}
	}
}

func TestState_Text(t *testing.T) {
	for ms, want := range map[int64]string{0: "0s", 12: "12ms", 3449: "3.4s", 120400: "2m0s"} {
		if got := (&State{ContactMS: &ms}).Contact(); got != want {
			t.Errorf("%d ms: %s, want %s", ms, got, want)
		}
	}
	for free, want := range map[int64]string{0: "-", 10 << 20: "10.0 MiB", 3 << 29: "1.5 GiB"} {
		if got := fmt.Sprint((&State{DiskFreeBytes: free}).DiskFree()); got != want {
			t.Errorf("%d bytes: %s, want %s", free, got, want)
		}
	}
	if got := (&State{}).Contact(); got != "-" {
		t.Errorf("no contact: %s", got)
	}
}
