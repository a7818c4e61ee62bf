package protocol

import (
	"fmt"
	"testing"
	"time"
)

// leaderWithSnapshot returns a leader that may send one snapshot at a time. Both followers need one.
func leaderWithSnapshot(t *testing.T) *Node {
	t.Helper()
	n := leaderOf(t, 20)
	n.opts.MaxSnapshotSenders, n.opts.SnapshotKeep = 1, -1
	n.Persisted(n.now, 21)
	acknowledge(t, n)
	for _, p := range n.progress {
		p.match, p.next = 2, 3 // as if they had been cut off since
	}
	at, ok := n.SnapshotAt(n.commitIndex)
	if !ok {
		t.Fatalf("no snapshot can be taken at %d", n.commitIndex)
	}
	n.SnapshotStored(at)
	return n
}

// TestSnapshot_DeadPeerFreesItsSender: if one follower does not reply, the other gets its snapshot first.
func TestSnapshot_DeadPeerFreesItsSender(t *testing.T) {
	n := leaderWithSnapshot(t)
	now := n.now
	sendChunk := func(peer NodeID) (requestID uint64, sent bool) {
		for _, m := range n.Replicate(now, peer).Send {
			if _, ok := m.Body.(InstallSnapshotRequest); ok {
				return m.RequestID, true
			}
		}
		return 0, false
	}
	first, sent := sendChunk("n2")
	if _, both := sendChunk("n3"); !sent || both {
		t.Fatalf("sent a chunk to n2: %t, and to n3 at the same time: %t", sent, both)
	}
	n.Failed(now, "n2", first)
	now = now.Add(time.Second)
	if _, sent := sendChunk("n3"); !sent {
		t.Error("n3 waits for n2, which does not reply")
	}
	if _, both := sendChunk("n2"); both {
		t.Error("two followers get snapshots at the same time")
	}
}

// TestSnapshot_LivePeerFirst: the follower that replied last gets its snapshot first.
func TestSnapshot_LivePeerFirst(t *testing.T) {
	n := leaderWithSnapshot(t)
	n.progress["n3"].contact = n.now.Add(time.Millisecond)
	for _, c := range []struct {
		peer NodeID
		sent bool
	}{{"n2", false}, {"n3", true}} {
		n.Replicate(n.now, c.peer)
		if n.SendsSnapshot(c.peer) != c.sent {
			t.Errorf("sends a snapshot to %s: %t, want %t", c.peer, !c.sent, c.sent)
		}
	}
}

// TestSnapshot_WipedMembersUseNoSender: members with a new, empty disk get no snapshot. They must not keep others from
// getting one.
func TestSnapshot_WipedMembersUseNoSender(t *testing.T) {
	c, leader := newElected(t, 3, 5, 1, func(o *Options) { o.SnapshotKeep = -1 })
	wiped := []NodeID{c.after(leader, 1), c.after(leader, 2)}
	for _, id := range wiped {
		c.crash(id)
	}
	for i := range 20 {
		c.propose(leader, fmt.Sprint(i))
	}
	c.run(time.Second)
	c.takeSnapshot(leader)
	c.run(time.Second)
	for _, id := range wiped {
		c.loseDisk(id)
		c.nodes[id].joins = true
		c.start(id)
	}
	c.run(time.Second)
	c.change(leader, Change{Add: add("n6").Add, Remove: wiped[:1]})
	if !c.runUntil(5*time.Second, func() bool { return c.nodes["n6"].log.last() == c.nodes[leader].log.last() }) {
		t.Errorf("the log of n6 ends at %v, the leader's at %v", c.nodes["n6"].log.last(), c.nodes[leader].log.last())
	}
}

// TestSnapshot_NewerThanTheStateMachine: while a node saves a snapshot, storage may receive a newer one from a leader and
// keep that. The log then has everything, but the state machine must still restore it.
func TestSnapshot_NewerThanTheStateMachine(t *testing.T) {
	n := leaderOf(t, 20)
	n.Persisted(n.now, 21)
	acknowledge(t, n)
	_, entries := n.Committed(5)
	n.Applied(entries[len(entries)-1].Index)
	newer, ok := n.SnapshotAt(n.commitIndex - 1)
	if !ok {
		t.Fatalf("no snapshot can be taken at %d", n.commitIndex-1)
	}
	n.SnapshotStored(newer)
	if n.AppliedIndex() != 5 {
		t.Errorf("applied up to %d, but the state machine got 5 entries", n.AppliedIndex())
	}
	if restore, entries := n.Committed(5); restore != newer {
		t.Errorf("next come %v and %v, want the snapshot at %v", restore, entries, newer.Position)
	}
}

// TestSnapshot_FullPeerFreesItsSender: if one follower has no space for the snapshot, the other gets its snapshot first.
func TestSnapshot_FullPeerFreesItsSender(t *testing.T) {
	n := leaderWithSnapshot(t)
	for range 100 {
		for _, peer := range n.peers {
			for _, m := range n.Replicate(n.now.Add(5*time.Millisecond), peer).Send {
				var reply Body = AppendEntriesReply{Term: n.Term(), Success: true}
				if _, ok := m.Body.(InstallSnapshotRequest); !ok {
					n.HeartbeatWritten(n.now, peer, m.RequestID)
				} else if peer == "n2" {
					reply = InstallSnapshotReply{Term: n.Term()} // it stores nothing
				} else {
					return
				}
				n.Receive(n.now, Message{From: peer, To: m.From, RequestID: m.RequestID, Body: reply})
			}
		}
	}
	t.Error("n3 got no chunk in a second: it waits for n2, whose disk is full")
}
