package protocol

import (
	"fmt"
	"testing"
	"time"
)

// TestProgress_OverALossyNetwork: while it is not known where the logs match, a lost request is sent again with the same
// index. Once they match, whole batches are sent, and each lost one halves the next.
func TestProgress_OverALossyNetwork(t *testing.T) {
	n := leaderOf(t, 100)
	n.progress["n2"].probe(logsDiffer, 51) // as after a rejection: the logs may differ at 50
	now := n.now
	for step, want := range []struct {
		prev  Index
		count int
		lost  bool
	}{
		{50, 1, true},
		{50, 1, true},
		{50, 1, false},
		{51, 16, true},
		{51, 8, true},
		{51, 4, true},
	} {
		now = now.Add(time.Second)
		requestID, request := appendTo(t, n, now, "n2")
		if request.PrevLogIndex != want.prev || len(request.Entries) != want.count {
			t.Fatalf("step %d: sent %d entries after %d, want %d after %d", step, len(request.Entries), request.PrevLogIndex, want.count, want.prev)
		}
		if want.lost {
			n.Failed(now, "n2", requestID)
		} else {
			n.Receive(now, Message{From: "n2", To: "n1", RequestID: requestID, Body: AppendEntriesReply{Term: 1, Success: true}})
		}
	}
}

// TestProgress_EntriesOvertakeOthers: two requests arrive in the wrong order. The follower rejects the second one and accepts the
// first, and the leader must send the entries of the second again.
func TestProgress_EntriesOvertakeOthers(t *testing.T) {
	n := leaderOf(t, 32)
	acknowledge(t, n) // now the logs match up to 16, and requests need not wait for replies
	n.Propose(n.now, []byte("x"))
	var requests []Message
	for _, m := range n.Replicate(n.now.Add(time.Second), "n2").Send {
		if !IsHeartbeat(m.Body) {
			requests = append(requests, m)
		}
	}
	if len(requests) != 2 {
		t.Fatalf("sent %+v, want two requests with entries", requests)
	}
	reply := func(to Message, body AppendEntriesReply) {
		body.Term = 1
		n.Receive(n.now, Message{From: "n2", To: "n1", RequestID: to.RequestID, Body: body})
	}
	reply(requests[0], AppendEntriesReply{Success: true})
	reply(requests[1], AppendEntriesReply{ConflictIndex: 17})
	if _, again := appendTo(t, n, n.now, "n2"); again.PrevLogIndex != 32 {
		t.Errorf("sent entries after %d again, want those after 32", again.PrevLogIndex)
	}
}

// TestProgress_SmallBatchesWaitForANearPeer: an entry waits for the reply to the last one if heartbeats are answered quickly.
func TestProgress_SmallBatchesWaitForANearPeer(t *testing.T) {
	for roundTrip, wait := range map[time.Duration]bool{500 * time.Microsecond: true, 20 * time.Millisecond: false} {
		n := leaderOf(t, 16)
		acknowledge(t, n)
		now := n.now.Add(time.Second)
		for _, m := range n.Replicate(now, "n2").Send {
			n.HeartbeatWritten(now, "n2", m.RequestID)
			now = now.Add(roundTrip)
			n.Receive(now, Message{From: "n2", To: "n1", RequestID: m.RequestID, Body: AppendEntriesReply{Term: 1, Success: true}})
		}
		n.Propose(now, []byte("first"))
		requestID, _ := appendTo(t, n, now, "n2")
		n.Propose(now, []byte("second"))
		n.Propose(now, []byte("third"))
		if sent := n.Replicate(now, "n2").Send; (len(sent) == 0) != wait {
			t.Errorf("replies take %v: sent %+v before the reply", roundTrip, sent)
		}
		if !wait {
			continue
		}
		n.Receive(now, Message{From: "n2", To: "n1", RequestID: requestID, Body: AppendEntriesReply{Term: 1, Success: true}})
		if _, request := appendTo(t, n, now, "n2"); len(request.Entries) != 2 {
			t.Errorf("sent %d entries after the reply, want 2", len(request.Entries))
		}
	}
}

// TestProgress_HeartbeatsProbeToo: while a probe has no reply, heartbeats check the same index.
func TestProgress_HeartbeatsProbeToo(t *testing.T) {
	n := leaderOf(t, 100)
	now := n.now.Add(time.Second)
	n.progress["n2"].probe(logsDiffer, 51)
	appendTo(t, n, now, "n2")
	if early := n.Replicate(now.Add(100*time.Millisecond), "n2").Send; len(early) != 0 {
		t.Errorf("sent %+v before the next heartbeat was due", early)
	}
	sent := n.Replicate(now.Add(120*time.Millisecond), "n2").Send
	if len(sent) != 1 {
		t.Fatalf("sent %+v, want a heartbeat", sent)
	}
	if request := sent[0].Body.(AppendEntriesRequest); len(request.Entries) > 0 || request.PrevLogIndex != 50 {
		t.Errorf("sent %+v, want a heartbeat that checks index 50", request)
	}
}

// TestProgress_LateReplies: the match index of a follower never falls.
func TestProgress_LateReplies(t *testing.T) { withSeeds(t, lateReplies) }

// lateReplies proposes while replies overtake one another.
func lateReplies(t testing.TB, seed uint64) {
	c, leader := newElected(t, seed, 3, 0, nil)
	c.faults.delay = 50 * time.Millisecond
	match := map[NodeID]Index{}
	for i := range 100 {
		c.propose(leader, fmt.Sprint(i))
		c.runUntil(5*time.Millisecond, func() bool {
			for id, p := range c.nodes[leader].progress {
				if p.match < match[id] {
					c.fail("the match index of %s fell from %d to %d", id, match[id], p.match)
				}
				match[id] = p.match
			}
			return false
		})
	}
	c.awaitCommit(5 * time.Second)
}

// newDiverged starts three nodes whose logs match only at index 1. After that n1 and n2 have entries of term 100, and n3 has
// five entries of each of the terms 2 to terms+1.
func newDiverged(t *testing.T, terms int, options func(*Options)) *cluster {
	c := newCluster(t, uint64(terms), 3, 0, options)
	for _, id := range c.ids {
		c.crash(id)
		state := State{HardState: HardState{Term: 100}, Entries: []Entry{{Index: 1, Term: 1}}}
		for i := range 5*terms + 3 {
			term := Term(100)
			if id == "n3" {
				term = Term(i/5) + 2
			}
			if id != "n3" || i < 5*terms {
				state.Entries = append(state.Entries, Entry{Index: Index(i) + 2, Term: term})
			}
		}
		c.nodes[id].durable = state
	}
	for _, id := range c.ids {
		c.start(id)
	}
	return c
}

// TestRepair_OneRejectionPerTerm is lab notes 3 and 22: a follower whose log differs in k terms is repaired after at most
// k+1 rejections.
func TestRepair_OneRejectionPerTerm(t *testing.T) {
	for k := 1; k <= 8; k++ {
		t.Run(fmt.Sprint(k), func(t *testing.T) {
			c := newDiverged(t, k, nil)
			c.awaitCommit(10 * time.Second)
			if c.rejections == 0 || c.rejections > k+1 {
				t.Errorf("%d terms took %d rejections, want 1 to %d", k, c.rejections, k+1)
			}
		})
	}
}

// TestRepair_ByHeartbeatsAlone is lab note 25: the logs become equal without any proposal, even without a no-op.
func TestRepair_ByHeartbeatsAlone(t *testing.T) {
	c := newDiverged(t, 3, func(o *Options) { o.DisableNoop = true })
	leader := c.awaitLeader(10*time.Second, "")
	if !c.runUntil(10*time.Second, func() bool { return c.nodes["n3"].log.last() == c.nodes[leader].log.last() }) {
		c.fail("the log of n3 ends at %v, the leader's at %v", c.nodes["n3"].log.last(), c.nodes[leader].log.last())
	}
}

func TestHeartbeats_StayWithinTheLimitAfterABlockedConnection(t *testing.T) {
	n := leaderOf(t, 1)
	n.opts.HeartbeatInterval = 100 * time.Millisecond
	heartbeatAt := func(now time.Time) (requestID uint64, found bool) {
		for _, m := range n.Replicate(now, "n2").Send {
			if IsHeartbeat(m.Body) {
				return m.RequestID, true
			}
		}
		return 0, false
	}
	n.Replicate(n.now, "n2") // the entry
	blocked, _ := heartbeatAt(n.now.Add(time.Second))
	n.Failed(n.now.Add(time.Second), "n2", blocked)
	queued, _ := heartbeatAt(n.now.Add(time.Second))

	unblocked := n.now
	n.HeartbeatWritten(unblocked, "n2", blocked)
	n.HeartbeatWritten(unblocked, "n2", queued)
	written := 2
	for now := unblocked; now.Sub(unblocked) < time.Second; now = now.Add(time.Millisecond) {
		if requestID, found := heartbeatAt(now); found {
			written++
			n.HeartbeatWritten(now, "n2", requestID)
			n.Failed(now, "n2", requestID)
		}
	}
	if written != 10 {
		t.Errorf("%d heartbeats within a second, want 10", written)
	}
}
