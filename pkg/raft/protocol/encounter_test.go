package protocol

import (
	"errors"
	"slices"
	"testing"
	"time"
)

// following returns a node of the cluster with the directories /a, which has just heard from its leader.
func following(t *testing.T, id, leader string) *Node {
	n := nodeWith(t, id+"/a: n1/a n2/a n3/a")
	deliver(nodeWith(t, leader+"/a"), n, AppendEntriesRequest{Term: 2, LeaderID: NodeID(leader), ToDirectory: id + "/a"})
	return n
}

func TestEncounter_ALiveNamesakeShowsAnUnrelatedCluster(t *testing.T) {
	for name, c := range map[string]struct {
		node, theirLeader string
		stops             bool
	}{
		"the peer hears from this node's name": {"n1/b: n1/b n2/b n3", "n1", false},
		"it hears from a recorded member's":    {"n1/b: n1/b n2/b n3", "n2", false},
		"an empty founder":                     {"n1/b", "n1", false},
		"the name may be a survivor's":         {"n1/b: n1/b n2 n3 n4/b n5/b", "n2", true},
		"an empty founder knows no other name": {"n1/b", "n2", true},
	} {
		n, peer := nodeWith(t, c.node), following(t, "n3", c.theirLeader)
		err := insist(peer, n, AppendEntriesReply{Lineage: peer.lineageText()})
		if errors.Is(err, ErrOtherDirectory) != c.stops || (len(n.Status().Unrelated) == 0) != c.stops {
			t.Errorf("%s: error %v, unrelated %v", name, err, n.Status().Unrelated)
		}
	}
}

func TestEncounter_AContactFromBeforeTheLossIsNoEvidence(t *testing.T) {
	n, peer := nodeWith(t, "n1/b"), following(t, "n3", "n1")
	for step := time.Duration(0); step < 10*proofTimeouts+1; step++ {
		err := deliver(peer, n, RequestVoteReply{Lineage: peer.lineageText()}).Err
		if other, ok := errors.AsType[*OtherDirectoryError](err); ok {
			if other.IsCertain || !slices.Equal(other.Called, []NodeID{"n3"}) {
				t.Errorf("%+v", other)
			}
			return
		}
		if !n.mustNotFound() {
			t.Fatal("the node may found a cluster")
		}
		n.now = n.now.Add(n.opts.ElectionTimeout / 10)
		peer.now = n.now
	}
	t.Error("the node goes on")
}

func TestEncounter_AnUnrelatedClusterStaysKnownWhenItsNodesStop(t *testing.T) {
	n, peer := nodeWith(t, "n1/b: n1/b n2/b n3"), following(t, "n3", "n1")
	if err := insist(peer, n, AppendEntriesReply{Lineage: peer.lineageText()}); err != nil {
		t.Fatal(err)
	}
	n.now = n.now.Add(time.Hour)
	alone := nodeWith(t, survivor)
	if err := insist(alone, n, AppendEntriesReply{Lineage: alone.lineageText()}); err != nil {
		t.Error(err)
	}
}

func TestEncounter_ALeaderCommitsNothingWhileItWaitsForEvidence(t *testing.T) {
	n := newTestNode(t, "n1", 1, func(o *Options) { o.Identity.Directory = "n1/b" })
	sent(n, n.Tick(n.Deadline()))
	peer := nodeWith(t, survivor)
	deliver(peer, n, RequestVoteRequest{Term: 9, CandidateID: "n3", ToDirectory: "n1/a", Lineage: peer.lineageText()})
	write, out, err := n.Propose(n.now, []byte("write"))
	if err != nil {
		t.Fatal(err)
	}
	sent(n, out)
	if n.commitIndex >= write.Index {
		t.Error("the write is committed, although the peer may be a survivor")
	}
	n.Tick(n.now.Add((lapseTimeouts + 1) * n.opts.ElectionTimeout))
	if n.commitIndex < write.Index {
		t.Error("the write still waits, although the peer is gone")
	}
}

func TestFounding_ANodeThatIsGoneBlocksNoFounder(t *testing.T) {
	n, requests := campaigning(t)
	n.RefusedByOtherCluster(n.now, "n1", requests["n1"])
	n.Tick(n.now.Add(lapseTimeouts * n.opts.ElectionTimeout))
	if !n.Status().FoundsNothing {
		t.Error("the outsider is forgotten too early")
	}
	n.Tick(n.now.Add(time.Millisecond))
	if n.Status().FoundsNothing {
		t.Error("the founder still founds nothing")
	}
}
