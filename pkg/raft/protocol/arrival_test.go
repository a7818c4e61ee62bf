package protocol

import (
	"testing"
	"time"
)

func TestPeerReceives_KeepsTheLeaderButGrantsNothing(t *testing.T) {
	n := leaderOf(t, 1)
	n.opts.LeaseReads = true
	for range 20 {
		now := n.now.Add(n.opts.HeartbeatInterval)
		if !n.PeerReceives(now, "n2", Identity{}, 1) {
			t.Fatalf("the report was refused by a %v", n.Role())
		}
		n.opts.DiskTimeout = -1 // the test saves nothing
		n.Tick(now)
	}
	if p := n.progress["n2"]; n.holdsLease() || p.match != 0 {
		t.Errorf("reports gave a lease (%v) or acknowledged %d entries", n.holdsLease(), p.match)
	}
	if n.PeerReceives(n.now, "n2", Identity{}, 0) || n.PeerReceives(n.now, "n9", Identity{}, 1) {
		t.Error("a report of another term or of no member has counted")
	}
	n.Tick(n.now.Add(n.opts.ElectionTimeout))
	if n.PeerReceives(n.now, "n2", Identity{}, 1) {
		t.Error("the node still leads after an election timeout without reports")
	}
}

func TestLeaderSends_CountsOnlyForTheOwnLeader(t *testing.T) {
	for name, c := range map[string]struct {
		from      NodeID
		directory string
		term      Term
		counts    bool
	}{
		"the leader":            {"n2", "", 2, true},
		"a later leader":        {"n3", "", 3, true},
		"an earlier term":       {"n2", "", 1, false},
		"a damaged term":        {"n2", "", MaxTerm + 1, false},
		"for another directory": {"n3", "other", 3, false},
	} {
		n := newTestNode(t, "n1", 3, nil)
		n.Receive(n.now, Message{From: "n2", To: "n1", Body: AppendEntriesRequest{Term: 2, LeaderID: "n2"}})
		due := n.Deadline()
		n.LeaderSends(due, c.from, AppendEntriesRequest{Term: c.term, LeaderID: c.from, ToDirectory: c.directory})
		if got := n.Deadline().After(due); got != c.counts {
			t.Errorf("%s: the election timer has restarted: %v", name, got)
		}
	}
}

func TestLeaderSends_DrawsOnlyShortTimeouts(t *testing.T) {
	n := newTestNode(t, "n1", 3, nil)
	for range 100 {
		n.LeaderSends(n.now, "n2", AppendEntriesRequest{Term: 2, LeaderID: "n2"})
		if wait := n.Deadline().Sub(n.now); wait < n.opts.ElectionTimeout || wait > n.opts.ElectionTimeout*3/2 {
			t.Fatalf("the timer runs for %v", wait)
		}
	}
}

// A heartbeat needs no sync, so its reply comes before that of the probe ahead of it.
func TestProbe_IsRepeatedUnlessItWasArriving(t *testing.T) {
	for _, arriving := range []bool{false, true} {
		n := leaderOf(t, 20)
		appendTo(t, n, n.now, "n2")
		heartbeat := n.Replicate(n.now.Add(time.Second), "n2").Send[0]
		want := Index(0)
		if arriving {
			n.PeerReceives(n.now, "n2", Identity{}, 1)
			want = 16
		}
		n.Receive(n.now, Message{From: "n2", To: "n1", RequestID: heartbeat.RequestID, Body: AppendEntriesReply{Term: 1, Success: true}})
		if _, next := appendTo(t, n, n.now, "n2"); next.PrevLogIndex != want {
			t.Errorf("arriving: %v; the next entries follow %d, want %d", arriving, next.PrevLogIndex, want)
		}
	}
}

func TestChunk_AfterASilence(t *testing.T) {
	const ms = time.Millisecond
	for name, c := range map[string]struct {
		age, wait      time.Duration // before and after the end of the silence
		reported, kept bool
	}{
		"old":            {age: 200 * ms},
		"new":            {age: 10 * ms, wait: 200 * ms, kept: true},
		"never reported": {age: 100 * ms, wait: 300 * ms},
		"arriving":       {age: 200 * ms, wait: time.Second, reported: true, kept: true},
	} {
		n := leaderOf(t, 0)
		p := &progress{inflight: []inflight{{kind: sentChunk, sent: n.now.Add(-c.age)}}}
		if c.reported {
			p.receiving = n.now
		}
		n.abandonChunk(p, inflight{sent: n.now})
		n.now = n.now.Add(c.wait)
		p.contact = n.now
		n.abandonChunk(p, inflight{sent: n.now})
		if kept := p.count(sentChunk) == 1; kept != c.kept {
			t.Errorf("%s: the chunk is still awaited: %v", name, kept)
		}
	}
}

// If only the replies are lost, the peer reports each repetition, and the leader can commit nothing.
func TestPeerReceives_StopsCountingWhileRepliesAreLost(t *testing.T) {
	n := leaderOf(t, 1)
	later := func() time.Time { return n.now.Add(n.opts.HeartbeatInterval) }
	for try, want := range []bool{true, true, false, false} {
		request := n.Replicate(later(), "n2").Send[0]
		if got := n.PeerReceives(later(), "n2", Identity{}, 1); got != want {
			t.Errorf("the report of try %d counts: %v", try+1, got)
		}
		n.Failed(later(), "n2", request.RequestID)
	}
	request := n.Replicate(later(), "n2").Send[0]
	n.Receive(n.now, Message{From: "n2", To: "n1", RequestID: request.RequestID, Body: AppendEntriesReply{Term: 1, Success: true}})
	if !n.PeerReceives(later(), "n2", Identity{}, 1) {
		t.Error("a report after a reply does not count")
	}
}

func TestPeerReceives_CountsOnlyForTheMembersDirectory(t *testing.T) {
	n := leaderOf(t, 1)
	n.recordIdentities(map[NodeID]Identity{"n2": {Directory: "own"}})
	for directory, want := range map[string]bool{"own": true, "other": false, "": false} {
		if got := n.PeerReceives(n.now, "n2", Identity{Directory: directory}, 1); got != want {
			t.Errorf("a report from the directory %q counts: %v", directory, got)
		}
	}
}
