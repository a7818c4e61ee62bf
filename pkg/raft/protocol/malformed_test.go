package protocol

import (
	"math"
	"slices"
	"testing"
)

// TestReceive_Malformed: a node ignores requests that no correct node sends, and replies to them.
func TestReceive_Malformed(t *testing.T) {
	configuration := func(text string) []Entry {
		return []Entry{{Index: 1, Term: 7, Kind: EntryConfiguration, Data: []byte(text)}}
	}
	const highest = ^Index(0)
	for _, body := range []Body{
		AppendEntriesRequest{Term: 7, LeaderID: "n1", PrevLogIndex: 0, PrevLogTerm: 3},
		AppendEntriesRequest{Term: 7, LeaderID: "n1", PrevLogIndex: highest, Entries: []Entry{{Term: 7}}, LeaderCommit: highest},
		AppendEntriesRequest{Term: 7, LeaderID: "n1", Entries: []Entry{{Index: 1, Term: 7, Kind: 9}}},
		AppendEntriesRequest{Term: 7, LeaderID: "n1", Entries: configuration(`{"members":null}`)},
		AppendEntriesRequest{Term: 7, LeaderID: "n1", Entries: configuration(`{"members":[{"id":"x","suffrage":"learner"}]}`)},
		AppendEntriesRequest{Term: 7, LeaderID: "n1", Entries: configuration("{\"members\":[{\"id\":\"\xff\",\"suffrage\":\"voter\"}]}")},
		InstallSnapshotRequest{Term: 7, LeaderID: "n1", LastIncludedIndex: 3, LastIncludedTerm: 9, Size: 1},
		InstallSnapshotRequest{Term: 7, LeaderID: "n1", LastIncludedTerm: 7, Size: 1},
		InstallSnapshotRequest{Term: 7, LeaderID: "n1", Configuration: `{"members":[]}`, LastIncludedIndex: 3, LastIncludedTerm: 7, Size: 1},
		InstallSnapshotRequest{Term: 7, LeaderID: "n1", LastIncludedIndex: highest, LastIncludedTerm: 7, Size: 1},
		RequestVoteRequest{Term: 9, LastLogIndex: highest, LastLogTerm: MaxTerm + 1},
	} {
		n := newTestNode(t, "n2", 3, nil)
		out := n.Receive(n.now, Message{From: "n1", To: "n2", RequestID: 1, Body: body})
		if out.Err != nil || n.log.last().Index > 0 || n.commitIndex > 0 || len(out.Chunks) > 0 || n.config().String() != "n1, n2, n3" {
			t.Errorf("%+v had an effect: %v, log up to %v, committed up to %d", body, out.Err, n.log.last(), n.commitIndex)
		}
		if replies := sent(n, out); len(replies) != 1 {
			t.Errorf("%+v got %d replies", body, len(replies))
		}
	}
}

// TestReceive_InvalidSender: a node rejects a request whose sender is empty or is the node itself. Its role, term and vote do not change.
func TestReceive_InvalidSender(t *testing.T) {
	for _, from := range []NodeID{"", "n1"} {
		for _, request := range []Body{
			RequestVoteRequest{Term: 1, CandidateID: from, Transfer: true},
			RequestVoteRequest{Term: 2, CandidateID: from, Transfer: true},
			AppendEntriesRequest{Term: 2, LeaderID: from},
			ReadIndexRequest{Term: 1},
			TimeoutNowRequest{LeaderID: from},
		} {
			for _, n := range []*Node{leaderOf(t, 0), newTestNode(t, "n1", 3, nil)} {
				role, hard := n.role, n.hard
				replies := sent(n, n.Receive(n.now, Message{From: from, To: "n1", RequestID: 1, Body: request}))
				if len(replies) != 1 || replies[0].Body != emptyReply(request, n.opts.Identity, hard.Term) || n.role != role || n.hard != hard {
					t.Errorf("%T from %q: the %v became a %v with %+v and sent %+v", request, from, role, n.role, n.hard, replies)
				}
			}
		}
	}
}

// TestReceive_TermAboveMaxTerm: such a message is reported. It changes no term and gets no vote.
func TestReceive_TermAboveMaxTerm(t *testing.T) {
	const tooHigh = Term(math.MaxUint64)
	for _, body := range []Body{
		RequestVoteRequest{Term: tooHigh, CandidateID: "n2", LastLogIndex: 127, LastLogTerm: 127},
		RequestVoteRequest{Term: tooHigh, CandidateID: "n2", LastLogIndex: 127, LastLogTerm: 127, PreVote: true},
		RequestVoteRequest{Term: 5, CandidateID: "n2", LastLogIndex: 127, LastLogTerm: tooHigh},
		RequestVoteReply{Term: tooHigh, VoteGranted: true},
		AppendEntriesRequest{Term: tooHigh, LeaderID: "n2"},
		AppendEntriesReply{Term: tooHigh, Success: true},
		ConfirmLeaderRequest{Term: tooHigh, LeaderID: "n2"},
		ConfirmLeaderReply{Term: tooHigh},
		ReadIndexReply{Term: tooHigh, Success: true},
		InstallSnapshotRequest{Term: tooHigh, LeaderID: "n2", LastIncludedIndex: 9, LastIncludedTerm: 9},
		InstallSnapshotReply{Term: tooHigh, Installed: true},
		TimeoutNowRequest{Term: tooHigh, LeaderID: "n2"},
		TimeoutNowReply{Term: tooHigh},
	} {
		n := newTestNode(t, "n1", 3, nil)
		out := n.Receive(n.now, Message{From: "n2", To: "n1", RequestID: 7, Body: body})
		if n.hard != (HardState{}) || n.role != Follower {
			t.Errorf("%T made the node a %v with %+v", body, n.role, n.hard)
		}
		if !slices.ContainsFunc(out.Events, func(e Event) bool { _, ok := e.(ProtocolViolated); return ok }) {
			t.Errorf("%T was not reported", body)
		}
		for _, m := range out.Send {
			if reply, ok := m.Body.(RequestVoteReply); ok && reply.VoteGranted {
				t.Errorf("%T got a vote", body)
			}
		}
	}
}
