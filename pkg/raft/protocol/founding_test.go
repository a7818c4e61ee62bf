package protocol

import (
	"slices"
	"testing"
)

// campaigning returns the new founder n2 of five, which has the pre-votes of n3 and n4. n1 and n5 have not replied to their requests.
func campaigning(t *testing.T) (n *Node, requests map[NodeID]uint64) {
	n = nodeWith(t, "n2/b")
	requests = map[NodeID]uint64{}
	for _, m := range n.Tick(n.Deadline()).Send {
		requests[m.To] = m.RequestID
	}
	for _, voter := range []NodeID{"n3", "n4"} {
		granted := RequestVoteReply{Identity: Identity{Directory: string(voter) + "/b"}, VoteGranted: true}
		n.Receive(n.now, Message{From: voter, To: "n2", RequestID: requests[voter], Body: granted})
	}
	if n.Role() != PreCandidate {
		t.Fatalf("the founder is a %v before it has heard the others", n.Role())
	}
	return n, requests
}

func TestFounding_AMajorityIsEnoughWhileTheOthersAreDownOrHang(t *testing.T) {
	down, requests := campaigning(t)
	down.Failed(down.now, "n1", requests["n1"])
	down.Failed(down.now, "n5", requests["n5"])
	hanging, _ := campaigning(t)
	hanging.Tick(hanging.now.Add(hanging.opts.ElectionTimeout / 2))
	if down.Role() != Candidate || hanging.Role() != Candidate {
		t.Errorf("the founder is a %v if the others are down, and a %v if they hang", down.Role(), hanging.Role())
	}
}

func TestFounding_NothingIsFoundedBesideAnOutsider(t *testing.T) {
	sole := nodeWith(t, "n1/a: n1/a")
	for name, refuse := range map[string]func(*Node, uint64){
		"another id": func(n *Node, request uint64) { n.RefusedByOtherCluster(n.now, "n1", request) },
		"the same id": func(n *Node, request uint64) {
			n.Receive(n.now, Message{From: "n1", To: "n2", RequestID: request, Body: RequestVoteReply{Lineage: sole.lineageText()}})
		},
	} {
		t.Run(name, func(t *testing.T) {
			n, requests := campaigning(t)
			refuse(n, requests["n1"])
			st := n.Status()
			if st.Role != Follower || !st.FoundsNothing || !slices.Equal(st.ForeignPeers, []NodeID{"n1"}) {
				t.Fatalf("after the refusal: %+v", st)
			}
			first := RequestVoteRequest{Term: 1, PreVote: true, CandidateID: "n3"}
			if grants(deliver(nodeWith(t, "n3/b"), n, first)) {
				t.Error("it helps another founder")
			}
			later := RequestVoteRequest{Term: 2, PreVote: true, CandidateID: "n3", LastLogIndex: 1, LastLogTerm: 1}
			if !grants(deliver(nodeWith(t, "n3/b: n1 n2 n3/b n4/b n5/b"), n, later)) {
				t.Error("it keeps a cluster that exists from electing a leader")
			}
			first.CandidateID = "n1"
			if !grants(deliver(nodeWith(t, "n1/b"), n, first)) {
				t.Error("it still founds nothing after the outsider has begun again")
			}
		})
	}
}

func grants(out Output) bool {
	return slices.ContainsFunc(out.Send, func(m Message) bool {
		reply, _ := m.Body.(RequestVoteReply)
		return reply.VoteGranted
	})
}

func TestFounding_ACluster_ReportsOnlyPeersThatNeverTookPart(t *testing.T) {
	n := nodeWith(t, "n2/b: n1 n2/b n3/b")
	for _, peer := range []NodeID{"n1", "n3"} {
		if out := n.RefusedByOtherCluster(n.now, peer, 1); out.Err != nil || out.Persist != nil {
			t.Errorf("a refusal of %s has an effect: %+v", peer, out)
		}
	}
	n.CalledByOtherCluster(n.now, "n3")
	n.CalledByOtherCluster(n.now, "n4")
	if st := n.Status(); st.FoundsNothing || !slices.Equal(st.Outsiders, []NodeID{"n1", "n4"}) {
		t.Errorf("outsiders %v, founds nothing: %v", st.Outsiders, st.FoundsNothing)
	}
}

func TestWipedPeers_AreReportedUntilTheyShowTheirDirectory(t *testing.T) {
	n, wiped := nodeWith(t, survivor), nodeWith(t, "n1/b")
	deliver(wiped, n, RequestVoteRequest{Term: 1, PreVote: true, CandidateID: "n1", Lineage: wiped.lineageText()})
	n.PeerUses(n.now, "n2", "n2/b")
	if got := n.Status().WipedPeers; !slices.Equal(got, []NodeID{"n1", "n2"}) {
		t.Errorf("wiped peers: %v", got)
	}
	deliver(nodeWith(t, "n1/a: n1/a n2/a n3/a"), n, ConfirmLeaderRequest{Term: 1})
	if got := n.Status().WipedPeers; !slices.Equal(got, []NodeID{"n2"}) {
		t.Errorf("after n1 is back with its directory: %v", got)
	}
}
