package protocol

import (
	"testing"
	"time"
)

// announceCommit gives a follower a heartbeat whose consistency check fails, as it does on a node that is far behind.
func announceCommit(n *Node, at time.Duration, term Term, commit Index) Status {
	request := AppendEntriesRequest{Term: term, LeaderID: "n2", PrevLogIndex: commit, PrevLogTerm: 1, LeaderCommit: commit}
	n.Receive(time.Unix(0, 0).Add(at), Message{From: "n2", To: "n1", RequestID: 1, Body: request})
	return n.Status()
}

func TestStatus_ShowsTheLagOfAReturningFollowerAtOnce(t *testing.T) {
	n := newTestNode(t, "n1", 3, nil)
	if !n.Status().LagUnknown {
		t.Error("the lag is known before any leader has sent a request")
	}
	if s := announceCommit(n, 0, 1, 6000); s.DueIndex != 6000 || s.CommitIndex != 0 || s.LagUnknown {
		t.Errorf("after the first heartbeat: %+v", s)
	}
	if s := announceCommit(n, time.Second, 1, 20000); s.DueIndex != 20000 {
		t.Errorf("after a silence, index %d is due, want 20000", s.DueIndex)
	}
	if s := announceCommit(n, 2*time.Second, 2, 7000); s.DueIndex != 20000 {
		t.Errorf("with a new leader that knows less, index %d is due, want 20000", s.DueIndex)
	}
}

func TestStatus_ASnapshotShowsTheLag(t *testing.T) {
	n := newTestNode(t, "n1", 3, nil)
	chunk := InstallSnapshotRequest{Term: 1, LeaderID: "n2", LastIncludedIndex: 9000, LastIncludedTerm: 1, Size: 2, Data: []byte{0}}
	n.Receive(time.Unix(0, 0), Message{From: "n2", To: "n1", RequestID: 1, Body: chunk})
	if due := n.Status().DueIndex; due != 9000 {
		t.Errorf("index %d is due, want 9000", due)
	}
}

// The leader commits 100 entries a millisecond. An entry is due neither before the grace is over, nor much later.
func TestStatus_GivesAFollowerUnderLoadTime(t *testing.T) {
	const step = 10 * time.Millisecond
	committedAt := func(at time.Duration) Index { return Index(1 + 100*max(0, at.Milliseconds())) }
	n := newTestNode(t, "n1", 3, nil)
	for at := time.Duration(0); at < 3*time.Second; at += step {
		due := announceCommit(n, at, 1, committedAt(at)).DueIndex
		if due > committedAt(at-commitGrace) || due < committedAt(at-2*commitGrace) {
			t.Fatalf("at %v, index %d is committed and index %d is due", at, committedAt(at), due)
		}
	}
}

func TestStatus_ALeaderKnowsItsLag(t *testing.T) {
	if leaderOf(t, 1).Status().LagUnknown {
		t.Error("the lag of a leader is unknown")
	}
}
