package protocol

import (
	"errors"
	"math/rand/v2"
	"strings"
	"testing"
	"time"
)

// recorded returns a configuration of voters. "n1/a" is n1 with the directory n1/a, "n1" has none, and "+n1" is joining.
func recorded(members string) Configuration {
	var c Configuration
	for word := range strings.FieldsSeq(members) {
		id, _, hasDirectory := strings.Cut(strings.TrimPrefix(word, "+"), "/")
		m := Member{ID: NodeID(id), Suffrage: Voter}
		if hasDirectory {
			m.Directory = word
		}
		if word[0] == '+' {
			m.Suffrage = Joining
		}
		c.Members = append(c.Members, m)
	}
	return c
}

// nodeWith starts a founder on a directory whose log holds committed configurations. The text is "DIRECTORY: MEMBERS; MEMBERS".
func nodeWith(t *testing.T, text string) *Node {
	t.Helper()
	directory, log, _ := strings.Cut(text, ":")
	var state State
	for members := range strings.FieldsFuncSeq(log, func(r rune) bool { return r == ';' }) {
		state.Term = 1
		state.Entries = append(state.Entries, Entry{Index: state.Last().Index + 1, Term: 1, Kind: EntryConfiguration, Data: recorded(members).Encode()})
	}
	opts := Options{ID: NodeID(directory[:2]), Members: memberIDs(5), Identity: Identity{Directory: directory}, Rand: rand.New(rand.NewPCG(1, 1))}
	n, err := New(opts, state, time.Unix(0, 0))
	if err != nil {
		t.Fatal(err)
	}
	n.Recommit(n.now, state.Last())
	return n
}

func deliver(from, to *Node, body Body) Output {
	return to.Receive(to.now, Message{From: from.opts.ID, To: to.opts.ID, RequestID: 1, Body: body, FromDirectory: from.opts.Identity.Directory})
}

// insist delivers a message once in each election timeout, for as long as a node may wait for evidence. It returns the first error.
func insist(from, to *Node, body Body) error {
	for range proofTimeouts + 1 {
		if err := deliver(from, to, body).Err; err != nil {
			return err
		}
		to.now = to.now.Add(to.opts.ElectionTimeout)
	}
	return nil
}

const survivor = "n3/a: n1/a n2/a n3/a"

func TestAdmission_OfALeader(t *testing.T) {
	for name, c := range map[string]struct {
		receiver, leader string
		taken, ifOlder   bool // ifOlder: also taken if the leader sends no lineage
	}{
		"founded again":               {survivor, "n1/b: n1/b n2/b n3", false, false},
		"survivor not recorded":       {"n3/a: n1/a n2/a n3", "n1/b: n1/b n2/b n3", false, false},
		"other names":                 {survivor, "n4/b: n3 n4/b n5/b", false, false},
		"added to a second cluster":   {survivor, "n1/b: n1/b n2/b +n3", false, false},
		"a founder is in both":        {survivor, "n1/b: n1/b n2/a n3", false, false},
		"wiped leader not recorded":   {"n3/a: n1/a n2/a n3 n4/a n5", "n5/b: n1/b n2/b n3 n4 n5/b", false, true},
		"second of the first leaders": {"n3/a: n1/a n2/a n3 n4/a n5", "n5/a: n1/a n2/a n3 n4 n5/a", true, true},
		"slept through replacements":  {survivor, "n1/b: n1/b n2/b n3/a", true, true},
		"added again":                 {survivor + "; n1/a n2/a", "n4/a: n2/a +n3 n4/a", true, true},
		"added again while it slept":  {survivor, "n1/b: n1/b n2/a; n1/b n2/b +n3", true, false},
	} {
		t.Run(name, func(t *testing.T) {
			leader := nodeWith(t, c.leader)
			for lineage, want := range map[string]bool{leader.lineageText(): c.taken, "": c.ifOlder} {
				n := nodeWith(t, c.receiver)
				out := deliver(leader, n, AppendEntriesRequest{Term: 9, LeaderID: leader.opts.ID, ToDirectory: leader.directoryOf("n3"), Lineage: lineage})
				deliver(leader, n, ConfirmLeaderRequest{Term: 10})
				reported := len(n.Status().ForeignPeers) > 0
				if (n.Term() == 10) != want || reported == want || out.Err != nil {
					t.Errorf("lineage %q: term %d, reported %v, error %v; want taken: %v", lineage, n.Term(), reported, out.Err, want)
				}
			}
		})
	}
}

func TestAdmission_NoKindOfMessageHasAnEffect(t *testing.T) {
	other := nodeWith(t, "n1/b: n1/b n2/b n3")
	lineage := other.lineageText()
	for _, body := range []Body{
		AppendEntriesRequest{Term: 9, LeaderID: "n1", PrevLogIndex: 1, PrevLogTerm: 1, Entries: []Entry{{Index: 2, Term: 9}}, Lineage: lineage},
		InstallSnapshotRequest{Term: 9, LeaderID: "n1", LastIncludedIndex: 50, LastIncludedTerm: 9, Lineage: lineage},
		RequestVoteRequest{Term: 9, CandidateID: "n1", LastLogIndex: 50, LastLogTerm: 8, Lineage: lineage},
		RequestVoteRequest{Term: 9, CandidateID: "n1", Lineage: nodeWith(t, "n1/b").lineageText()},
		RequestVoteRequest{Term: 9, CandidateID: "n1", Lineage: "{"},
		ConfirmLeaderRequest{Term: 9},
		ReadIndexRequest{Term: 9},
		TimeoutNowRequest{Term: 9},
		RequestVoteReply{Term: 9, Identity: other.opts.Identity},
		AppendEntriesReply{Term: 9, Identity: other.opts.Identity},
		InstallSnapshotReply{Term: 9, Identity: other.opts.Identity},
		ConfirmLeaderReply{Term: 9, Identity: other.opts.Identity},
		TimeoutNowReply{Term: 9, Identity: other.opts.Identity},
	} {
		n := nodeWith(t, survivor)
		out := deliver(other, n, body)
		if out.Persist != nil || len(out.Chunks) > 0 || out.Err != nil || n.Leader() != "" {
			t.Errorf("%T has an effect: %+v", body, out)
		}
		if !IsReply(body) && (len(out.Send) != 1 || TermOf(out.Send[0].Body) != 0 || replier(out.Send[0].Body) != Identity{}) {
			t.Errorf("%T is answered with %+v, want no term and no identity", body, out.Send)
		}
	}
}

func TestAdmission_WhoStops(t *testing.T) {
	for name, c := range map[string]struct {
		node, peer string
		stops      bool
	}{
		"a founder of the second cluster":    {"n1/b: n1/b n2/b n3", survivor, true},
		"a founder beside a later member":    {"n1/b: n1/b n2/b n3", "n4/a: n1/a n2/a n4/a", true},
		"a survivor that awaits a founder":   {"n3/a: n1/a n2 n3/a", "n1/b: n1/b n2/b n3", false},
		"a replacement that is left alone":   {"n1/b: n1/b", survivor, false},
		"an empty founder":                   {"n1/b", survivor, true},
		"a late founder":                     {"n1/a", "n3/a: n1 n2/a n3/a", false},
		"the survivor":                       {survivor, "n1/b: n1/b n2/b n3", false},
		"a member beside a whole cluster":    {survivor, "n1/b: n1/b n2/b n3/b", false},
		"a member beside an empty node":      {"n3/a: n1 n2/a n3/a", "n1/b", false},
		"a replacement beside a sleeper":     {"n1/b: n1/b n2/b n3/a", survivor, false},
		"a replacement beside a removed one": {"n1/b: n1/b n2/b", survivor, false},
	} {
		peer := nodeWith(t, c.peer)
		for _, body := range []Body{
			RequestVoteRequest{Term: 2, PreVote: true, ToDirectory: peer.directoryOf(NodeID(c.node[:2])), Lineage: peer.lineageText()},
			AppendEntriesReply{Lineage: peer.lineageText()},
		} {
			if err := insist(peer, nodeWith(t, c.node), body); errors.Is(err, ErrOtherDirectory) != c.stops {
				t.Errorf("%s, %T: error %v, want a stop: %v", name, body, err, c.stops)
			}
		}
	}
}

func TestAdmission_ASoleFounderStopsUnlessItsClusterHasGrown(t *testing.T) {
	peer := nodeWith(t, survivor)
	for node, stops := range map[string]bool{"n1/b: n1/b": true, "n1/b: n1/b n4/b": false, "n1/a: n1/a": false} {
		n := nodeWith(t, node)
		n.opts.Members = memberIDs(1)
		err := insist(peer, n, RequestVoteRequest{Term: 2, PreVote: true, ToDirectory: "n1/a", Lineage: peer.lineageText()})
		if errors.Is(err, ErrOtherDirectory) != stops {
			t.Errorf("%s: error %v, want a stop: %v", node, err, stops)
		}
	}
}

func TestForeignPeers_AreReportedUntilTheNodeHasALeader(t *testing.T) {
	n := nodeWith(t, survivor)
	other := nodeWith(t, "n1/b: n1/b n2/b n3")
	deliver(other, n, RequestVoteReply{Lineage: other.lineageText()})
	n.Tick(n.now.Add(time.Hour))
	if got := n.Status().ForeignPeers; len(got) != 1 {
		t.Errorf("without a leader, the node reports %v", got)
	}
	deliver(nodeWith(t, "n2/a"), n, AppendEntriesRequest{Term: 2, LeaderID: "n2", ToDirectory: "n3/a"})
	if got := n.Status().ForeignPeers; len(got) != 0 {
		t.Errorf("with a leader, the node still reports %v", got)
	}
}

func FuzzParseLineage(f *testing.F) {
	f.Add(`{"members":[{"id":"n3","suffrage":"voter","directory":"x"}],"directories":["x"]}`)
	f.Fuzz(func(t *testing.T, text string) {
		if err := deliver(nodeWith(t, "n1/b"), nodeWith(t, survivor), RequestVoteRequest{Term: 2, Lineage: text}).Err; err != nil {
			t.Errorf("a member of a complete cluster stops: %v", err)
		}
	})
}
