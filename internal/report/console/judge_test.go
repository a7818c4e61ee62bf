package console

import (
	"slices"
	"strings"
	"testing"
	"time"
)

// three returns a cluster with roles in the order of the nodes. Who answers follows the leader.
func three(leader string, cut [][2]string, roles ...Role) State {
	var s State
	ids := []string{"n1", "n2", "n3"}
	for i, id := range ids {
		n := Node{ID: id, Role: roles[i], Term: 2, Members: ids}
		if n.answers() {
			n.Leader = leader
		}
		s.Nodes = append(s.Nodes, n)
		for _, to := range ids {
			if to != id {
				s.Links = append(s.Links, Link{From: id, To: to, Cut: slices.Contains(cut, [2]string{id, to})})
			}
		}
	}
	return s
}

func TestJudge(t *testing.T) {
	alone := [][2]string{{"n1", "n2"}, {"n2", "n1"}, {"n1", "n3"}, {"n3", "n1"}}
	old := three("n2", alone, Leader, Leader, Follower)
	old.Nodes[0].Leader, old.Nodes[0].Term = "n1", 1
	late := three("n1", nil, Leader, Follower, Follower)
	late.Links[0].Faults = []string{"messages arrive 200 ms late"}
	two := three("n1", nil, Leader, Follower, Follower)
	for i := range two.Nodes {
		two.Nodes[i].Members = []string{"n1", "n2"}
	}
	gone := three("n1", nil, Leader, Follower, Down)
	for i := range gone.Nodes {
		gone.Nodes[i].Members = []string{"n1", "n2"}
	}
	for name, test := range map[string]struct {
		state    State
		tone     Tone
		headline string
		problems []string
	}{
		"healthy":                        {three("n1", nil, Leader, Follower, Follower), Good, "n1 leads, and all 3 nodes work.", nil},
		"a node is down":                 {three("n1", nil, Leader, Follower, Down), Degraded, "n3 is down, but n1 leads and clients can write", []string{"n3 is down."}},
		"an election":                    {three("", nil, Down, Follower, Candidate), Bad, "electing", []string{"n1 is down."}},
		"no majority":                    {three("", nil, Down, Paused, Candidate), Bad, "2 of 3 nodes must work, and only n3 does", []string{"n1 is down.", "n2 is paused."}},
		"an isolated leader":             {old, Degraded, "n1 is isolated, but n2 leads", []string{"n1 is isolated", "n1 still leads in the old term 1."}},
		"a leader was isolated just now": {three("n1", alone, Leader, Follower, Follower), Bad, "no majority follows n1", []string{"n1 is isolated"}},
		"one direction is cut":           {three("n1", [][2]string{{"n2", "n3"}}, Leader, Follower, Follower), Degraded, "n1 leads", []string{"Messages from n2 to n3 are lost."}},
		"everybody is alone":             {three("", append([][2]string{{"n2", "n3"}, {"n3", "n2"}}, alone...), Candidate, Candidate, Candidate), Bad, "no node reaches a majority", []string{"n1 is isolated", "n2 is isolated", "n3 is isolated"}},
		"a removed node":                 {two, Degraded, "n3 is not a member, but n1 leads", []string{"n3 is not a member"}},
		"a removed node is down":         {gone, Good, "n1 leads, and all 2 nodes work.", nil},
		"a slow link":                    {late, Degraded, "n1 leads", []string{"The link from n1 to n2 is faulty: messages arrive 200 ms late."}},
	} {
		s := test.state
		s.judge()
		var problems []string
		for _, p := range s.Problems {
			problems = append(problems, p.Text)
		}
		if s.Tone != test.tone || !strings.Contains(s.Headline, test.headline) || !slices.EqualFunc(problems, test.problems, strings.HasPrefix) {
			t.Errorf("%s: %s %q %q", name, s.Tone, s.Headline, problems)
		}
	}
}

// TestJudgeByClients: a system that does not say whom its nodes follow.
func TestJudgeByClients(t *testing.T) {
	now := time.Unix(100, 0)
	etcd := func(load string, roles ...Role) State {
		s := three("", nil, roles...)
		s.At, s.Load, s.Facts = now, load, []string{"leader", "term"}
		return s
	}
	nats := func(roles ...Role) State {
		s := etcd(loadRuns, roles...)
		s.Facts = nil
		return s
	}
	old := etcd(loadRuns, Leader, Leader, Follower)
	old.Nodes[0].Term = 1
	for name, test := range map[string]struct {
		state    State
		written  time.Duration // before now
		tone     Tone
		headline string
		problems int
	}{
		"healthy":              {etcd(loadRuns, Leader, Follower, Follower), 0, Good, "All 3 nodes run, n1 leads and clients can write.", 0},
		"the leader is down":   {etcd(loadRuns, Down, Follower, Follower), 0, Bad, "Clients cannot write: there is no leader.", 1},
		"a follower is down":   {etcd(loadRuns, Leader, Follower, Down), 0, Degraded, "n3 is down, but n1 leads and clients can write.", 1},
		"no majority":          {etcd(loadRuns, Leader, Down, Down), 2 * time.Second, Bad, "Clients cannot write: no write has succeeded for more than a second.", 2},
		"an old leader":        {old, 0, Degraded, "n1 still leads in the old term 1, but n2 leads and clients can write.", 1},
		"no clients":           {etcd(loadStopped, Leader, Follower, Follower), time.Minute, Degraded, "All 3 nodes run. The clients are stopped, so it is not observed whether they can write.", 0},
		"no leader is shown":   {nats(Runs, Runs, Runs), 0, Good, "All 3 nodes run, and clients can write.", 0},
		"one of these is down": {nats(Runs, Down, Runs), 0, Degraded, "n2 is down, but clients can write.", 1},
		"nothing runs":         {nats(Down, Down, Down), 0, Bad, "Clients cannot write: no node works.", 3},
	} {
		s := test.state
		s.judgeByClients(now.Add(-test.written))
		if s.Tone != test.tone || s.Headline != test.headline || len(s.Problems) != test.problems {
			t.Errorf("%s: %s %q %+v", name, s.Tone, s.Headline, s.Problems)
		}
	}
}

func TestHistory_SaysHowLongNoWriteSucceeded(t *testing.T) {
	begin := time.Unix(100, 0)
	h := history{written: begin}
	for _, after := range []time.Duration{500, 1500, 4500, 4600} {
		h.wroteLocked(begin.Add(after * time.Millisecond))
	}
	if len(h.events) != 1 || h.events[0].Text != "Clients can write again. For 3.0 s, no write had succeeded." {
		t.Errorf("events: %+v", h.events)
	}
}
