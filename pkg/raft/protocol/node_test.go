package protocol

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"
)

// newTestNode starts one node of a new cluster. The test plays the others.
func newTestNode(t testing.TB, id NodeID, size int, options func(*Options)) *Node {
	t.Helper()
	opts := Options{ID: id, Members: memberIDs(size), Rand: rand.New(rand.NewPCG(1, uint64(len(id))))}
	if options != nil {
		options(&opts)
	}
	n, err := New(opts, State{}, time.Unix(0, 0))
	if err != nil {
		t.Fatal(err)
	}
	return n
}

func memberIDs(size int) []NodeID {
	var ids []NodeID
	for i := range size {
		ids = append(ids, NodeID(fmt.Sprintf("n%d", i+1)))
	}
	return ids
}

// sent saves what an output changed and returns all messages of the output, those that waited for the disk too.
func sent(n *Node, out Output) []Message {
	if out.Persist == nil {
		return out.Send
	}
	return append(out.Send, sent(n, n.Persisted(n.now, out.Persist.Number))...)
}

// elect makes a node without pre-vote the leader: every peer votes for it.
func elect(t testing.TB, n *Node) {
	t.Helper()
	for _, m := range sent(n, n.Tick(n.Deadline())) {
		n.Receive(n.now, Message{From: m.To, To: m.From, RequestID: m.RequestID, Body: RequestVoteReply{Term: n.Term(), VoteGranted: true}})
	}
	if n.Role() != Leader {
		t.Fatalf("%s is a %v, want a leader", n.opts.ID, n.Role())
	}
}

// leaderOf returns n1, the leader of three nodes in term 1. Its log holds count commands, which are not saved yet. An
// AppendEntries has at most 16 entries.
func leaderOf(t *testing.T, count int) *Node {
	t.Helper()
	n := newTestNode(t, "n1", 3, func(o *Options) { o.DisablePreVote, o.DisableNoop, o.MaxBatch = true, true, 16 })
	elect(t, n)
	for range count {
		if _, _, err := n.Propose(n.now, []byte("x")); err != nil {
			t.Fatal(err)
		}
	}
	return n
}

// appendTo returns the first request with entries that the leader sends to a peer now.
func appendTo(t *testing.T, n *Node, now time.Time, peer NodeID) (requestID uint64, request AppendEntriesRequest) {
	t.Helper()
	for _, m := range n.Replicate(now, peer).Send {
		if request, ok := m.Body.(AppendEntriesRequest); ok && len(request.Entries) > 0 {
			return m.RequestID, request
		}
	}
	t.Fatalf("the leader sent no entries to %s", peer)
	return 0, AppendEntriesRequest{}
}

// acknowledge lets both followers accept the next entries.
func acknowledge(t *testing.T, n *Node) {
	t.Helper()
	for _, peer := range n.peers {
		requestID, _ := appendTo(t, n, n.now, peer)
		n.Receive(n.now, Message{From: peer, To: n.opts.ID, RequestID: requestID, Body: AppendEntriesReply{Term: n.Term(), Success: true}})
	}
}
