package witness

import (
	"encoding/hex"
	"fmt"
	"strings"
	"testing"
	"time"

	"whitewater/pkg/chaos/link"
)

// TestSound plays what a correct cluster may show, close to each rule.
func TestSound(t *testing.T) {
	s := newStage(t, Options{})
	a, b, c := s.connect("n1", "n2"), s.connect("n1", "n3"), s.connect("n2", "n1")

	a.campaign(2, true).answer(fields{"Term": 1, "VoteGranted": true})
	c.campaign(2, true).answer(fields{"Term": 1, "VoteGranted": true}) // two pre-votes
	a.campaign(2, false).answer(fields{"Term": 2, "VoteGranted": true})
	b.campaign(2, false).answer(fields{"Term": 2, "VoteGranted": false})
	a.campaign(2, false).answer(fields{"Term": 2, "VoteGranted": true}) // asked again

	late := a.asked("Raft.AppendEntries", fields{"Term": 2, "LeaderID": "n1", "LeaderCommit": 0, "Entries": []any{entry(1, 2, "x")}})
	late.forward()
	a.lead(2, 1, entry(1, 2, "x")).answer(fields{"Term": 2, "Success": true})
	b.lead(2, 1, entry(1, 2, "x"), entry(2, 2, "y")).answer(fields{"Term": 2, "Success": true})
	b.lead(2, 1, entry(2, 2, "y")).answer(fields{"Term": 2, "Success": true})

	c.campaign(3, false).answer(fields{"Term": 3, "VoteGranted": true})
	late.answer(fields{"Term": 2, "Success": true}) // n2 said so before it was in term 3
	c.lead(3, 0, entry(2, 3, "z")).answer(fields{"Term": 3, "Success": true})
	c.ask("Raft.InstallSnapshot", fields{"Term": 3, "LeaderID": "n2"}).answer(fields{"Term": 3})
	c.ask("Raft.ConfirmLeader", fields{"Term": 3, "LeaderID": "n2"}).answer(fields{"Term": 3})
	c.ask("Raft.TimeoutNow", fields{"Term": 3, "LeaderID": "n2"}).answer(fields{"Term": 3})
	s.connect("n3", "n2").ask("Raft.ReadIndex", fields{"Term": 3}).answer(fields{"Term": 3, "LeaderCommit": 0})
	a.lead(2, 1).answer(fields{"Term": 3})      // has not heard of n2 yet
	s.connect("n1", "n2").lead(2, 0)            // another connection may be behind
	c.lead(4, 0).answer(fields{"Term": 4})      // a later term begins anew
	c.lead(3, 5)                                // and an earlier one is not compared
	a.ask("Other.Method", fields{"Term": "no"}) // somebody else's

	s.expect()
	r := s.w.Report()
	if l := r.Links["n1->n2"]; l.Requests["Raft.AppendEntries"] != 4 || l.Forwarded.Requests["Raft.AppendEntries"] != 4 || l.Forwarded.Heartbeats != 2 || l.Replies["Raft.AppendEntries"] != 3 {
		t.Errorf("n1->n2: %+v", l)
	}
	for reason, n := range r.Ignored {
		if n != 0 {
			t.Errorf("%d ignored: %s", n, reason)
		}
	}
	if r.Compared != 3 {
		t.Errorf("%d entries compared, want 3", r.Compared)
	}
}

// TestOneLeader: every request that names the leader counts.
func TestOneLeader(t *testing.T) {
	for _, method := range []string{"Raft.AppendEntries", "Raft.InstallSnapshot", "Raft.ConfirmLeader", "Raft.TimeoutNow"} {
		s := newStage(t, Options{})
		s.connect("n1", "n3").lead(7, 0)
		second := s.connect("n2", "n3")
		second.ask(method, fields{"Term": 7, "LeaderID": "n2"})
		s.expect("one-leader: term 7 has two leaders: n2, and earlier n1")
	}
}

// TestOneVote_Replies: a voter grants two candidates of one term, over a restart in between.
func TestOneVote_Replies(t *testing.T) {
	s := newStage(t, Options{})
	s.connect("n1", "n3").campaign(4, false).answer(fields{"Term": 4, "VoteGranted": true})
	s.connect("n2", "n3").campaign(4, false).answer(fields{"Term": 4, "VoteGranted": true})
	s.expect("one-vote: n3 voted twice in term 4: for n2, and earlier for n1")
}

// TestOneVote_Candidate: a candidate grants another one's request in its own term, and a voter campaigns in a term in which it granted.
func TestOneVote_Candidate(t *testing.T) {
	s := newStage(t, Options{})
	s.connect("n1", "n3").campaign(4, false)
	s.connect("n2", "n1").campaign(4, false).answer(fields{"Term": 4, "VoteGranted": true})
	s.expect("one-vote: n1 voted twice in term 4: for n2, and earlier for n1")

	s = newStage(t, Options{})
	s.connect("n2", "n1").campaign(4, false).answer(fields{"Term": 4, "VoteGranted": true})
	s.connect("n1", "n3").campaign(4, false)
	s.expect("one-vote: n1 voted twice in term 4: for n1, and earlier for n2")
}

// TestOneVote_NewDirectory: a node whose disk was replaced is another one.
func TestOneVote_NewDirectory(t *testing.T) {
	s := newStage(t, Options{})
	s.connect("n1", "n3").campaign(4, false).answer(fields{"Term": 4, "VoteGranted": true})
	l := s.connect("n2", "n3")
	l.callees = "new"
	l.campaign(4, false).answer(fields{"Term": 4, "VoteGranted": true})
	s.expect()
}

// TestTerm: a reply falls behind what its sender had said before it got the request.
func TestTerm(t *testing.T) {
	s := newStage(t, Options{})
	s.connect("n2", "n3").campaign(9, false)
	s.connect("n1", "n2").lead(8, 0).answer(fields{"Term": 8})
	s.expect("term: n2 replies in term 8, but was in term 9 before it got the request")
}

// TestTerm_Refusal: a reply without term and identity says nothing about the term. With an identity, term 0 has fallen.
func TestTerm_Refusal(t *testing.T) {
	s := newStage(t, Options{})
	s.connect("n2", "n3").campaign(9, false)
	l := s.connect("n1", "n2")
	l.lead(9, 0).answer(fields{"Term": 9}) // only now does the witness know the directory
	l.ask("Raft.ReadIndex", fields{"Term": 9}).answer(fields{"Term": 0})
	s.expect()
	l.lead(9, 0).answer(fields{"Term": 0})
	s.expect("term: n2 replies in term 0, but was in term 9 before it got the request")
}

// TestTerm_Restart: the same over a restart, which the connections show, and by a reply.
func TestTerm_Restart(t *testing.T) {
	s := newStage(t, Options{})
	s.connect("n1", "n2").lead(8, 0).answer(fields{"Term": 9})
	s.connect("n1", "n2").ask("Raft.ConfirmLeader", fields{"Term": 7, "LeaderID": "n1"}).answer(fields{"Term": 7})
	s.expect("term: n2 replies in term 7, but was in term 9 before it got the request")
}

// TestTerm_Late: a request that was forwarded before may be answered in the old term, its copies too.
func TestTerm_Late(t *testing.T) {
	s := newStage(t, Options{})
	l := s.connect("n1", "n2")
	early := l.lead(8, 0)
	s.connect("n2", "n3").campaign(9, false)
	early.forward() // a copy
	early.answer(fields{"Term": 8})
	held := l.asked("Raft.AppendEntries", fields{"Term": 8, "LeaderID": "n1"})
	s.connect("n2", "n3").campaign(10, false)
	held.forward()
	held.answer(fields{"Term": 9})
	s.expect("term: n2 replies in term 9, but was in term 10 before it got the request")
}

// TestTerm_NewDirectory: a node whose disk was replaced begins anew.
func TestTerm_NewDirectory(t *testing.T) {
	s := newStage(t, Options{})
	s.connect("n2", "n3").campaign(9, false)
	l := s.connect("n1", "n2")
	l.callees = "new"
	l.lead(8, 0).answer(fields{"Term": 8})
	l.ask("Raft.ReadIndex", fields{"Term": 8}).answer(fields{"Term": 8})
	l.ask("Raft.ReadIndex", fields{"Term": 8}).answer(fields{"Term": 7})
	s.expect("term: n2 replies in term 7, but was in term 8 before it got the request")
	if n := s.w.Report().NotCompared["terms"]; n != 1 {
		t.Errorf("%d terms not compared, want 1", n)
	}
}

// TestEntries: data or kind differ; the order of an entry's fields and how its numbers are written do not matter.
func TestEntries(t *testing.T) {
	s := newStage(t, Options{})
	l := s.connect("n1", "n2")
	for range 20 {
		l.lead(2, 0, entry(1, 2, "x"), fields{"Term": 2, "Index": 2, "Kind": 1, "Data": nil})
	}
	s.expect()
	s.connect("n1", "n3").lead(2, 0, entry(1, 2, "X"))
	s.connect("n3", "n2").lead(3, 0, fields{"Term": 2, "Index": 2, "Kind": 0, "Data": nil})
	s.expect("entries: two entries differ at index 1 and term 2", "entries: two entries differ at index 2 and term 2")
}

// TestEntries_Forgotten: what was forgotten is not compared, and that is counted.
func TestEntries_Forgotten(t *testing.T) {
	s := newStage(t, Options{Limits: Limits{Entries: 4}})
	l := s.connect("n1", "n2")
	for i := range 6 {
		l.lead(2, 0, entry(i+1, 2, "x"))
	}
	s.connect("n1", "n3").lead(2, 0, entry(1, 2, "other"), entry(6, 2, "other"))
	s.expect("entries: two entries differ at index 6 and term 2")
	r := s.w.Report()
	if r.NotCompared["entries"] != 1 || r.Clusters[0].Entries != 4 {
		t.Errorf("%d not compared, %d remembered; want 1, 4", r.NotCompared["entries"], r.Clusters[0].Entries)
	}
}

// TestLeaderCommit: it falls on one connection in one term.
func TestLeaderCommit(t *testing.T) {
	s := newStage(t, Options{})
	l := s.connect("n1", "n2")
	l.lead(2, 5)
	l.lead(2, 4)
	s.expect("leader-commit: LeaderCommit of n1 falls in term 2 from 5 to 4")
}

// TestHeartbeats: eleven within a second are one too many; ten are not, nor are entries counted.
func TestHeartbeats(t *testing.T) {
	s := newStage(t, Options{})
	l := s.connect("n1", "n2")
	for range 30 {
		s.after(100 * time.Millisecond)
		l.lead(2, 0)
		l.lead(2, 0, entry(1, 2, "x"))
	}
	s.expect()
	if most := s.w.Report().Links["n1->n2"].Most; most != 10 {
		t.Errorf("most in a second %d, want 10", most)
	}
	for range 11 {
		s.after(90 * time.Millisecond)
		l.lead(2, 0)
	}
	s.expect("heartbeats: 11 heartbeats in 940 ms on n1->n2, at most 10 a second", "heartbeats: 11 heartbeats in 930 ms on n1->n2, at most 10 a second",
		"heartbeats: 11 heartbeats in 920 ms on n1->n2, at most 10 a second", "heartbeats: 11 heartbeats in 910 ms on n1->n2, at most 10 a second",
		"heartbeats: 11 heartbeats in 900 ms on n1->n2, at most 10 a second", "heartbeats: 11 heartbeats in 900 ms on n1->n2, at most 10 a second")
}

// burst is eleven heartbeats at a time.
func burst(l *line) {
	for range 11 {
		l.lead(2, 0)
	}
}

// TestHeartbeats_Excluded: after a stall or push-back, and while the process stands still, a second is not judged.
func TestHeartbeats_Excluded(t *testing.T) {
	s := newStage(t, Options{})
	l := s.connect("n1", "n2")
	l.lead(2, 0)
	s.after(3 * time.Second)
	l.c.Stalled(link.Stall{Direction: "upstream", From: s.now.Add(-60 * time.Millisecond), To: s.now})
	burst(l)
	s.after(3 * time.Second)
	l.c.Stalled(link.Stall{Direction: "downstream", From: s.now, To: s.now, PushBack: true}) // replies are not paced
	s.w.pulse.last.Store(int64(s.now.Sub(s.w.pulse.born)))
	s.after(60 * time.Millisecond)
	burst(l)
	s.w.pulse.beat(s.now) // late
	s.after(800 * time.Millisecond)
	s.w.pulse.last.Store(int64(s.now.Sub(s.w.pulse.born)))
	burst(l)
	s.expect()
	if r := s.w.Report().Links["n1->n2"]; r.Excluded != 33 || r.Judged != 1 || r.Heartbeats != 34 {
		t.Errorf("%+v, want 33 windows excluded, 1 judged", r)
	}
	s.after(3 * time.Second)
	s.w.pulse.last.Store(int64(s.now.Sub(s.w.pulse.born)))
	burst(l)
	s.expect("heartbeats: 11 heartbeats in 0 ms on n1->n2, at most 10 a second")
}

// TestHeartbeats_NewConnection: the window begins anew with the connection.
func TestHeartbeats_NewConnection(t *testing.T) {
	s := newStage(t, Options{})
	for range 3 {
		l := s.connect("n1", "n2")
		for range 10 {
			l.lead(2, 0)
		}
	}
	s.expect()
}

// TestClusters: what two clusters do does not contradict; too many are ignored and counted.
func TestClusters(t *testing.T) {
	s := newStage(t, Options{Limits: Limits{Clusters: 2}})
	for i, cluster := range []string{"a", "b", "c", "d"} {
		l := s.connect(fmt.Sprintf("n%d", i), "n9")
		l.cluster = cluster
		l.lead(2, 0, entry(1, 2, cluster))
		l.campaign(3, false).answer(fields{"Term": 3, "VoteGranted": true})
	}
	s.expect()
	if r := s.w.Report(); len(r.Clusters) != 2 || r.Ignored["limit"] != 4 || r.Ignored["unasked"] != 2 {
		t.Errorf("%d clusters, ignored %v", len(r.Clusters), r.Ignored)
	}
}

// TestLimits: nodes, terms and findings have bounds.
func TestLimits(t *testing.T) {
	var told int
	s := newStage(t, Options{Limits: Limits{Nodes: 8, Terms: 4, Findings: 2}, Found: func(Finding) { told++ }})
	for i := range 20 {
		s.connect(fmt.Sprintf("n%d", i), "n0").lead(1, 0)
	}
	r := s.w.Report()
	if len(r.Clusters[0].Nodes) > 8 || r.Ignored["limit"] == 0 {
		t.Errorf("%d nodes, ignored %v", len(r.Clusters[0].Nodes), r.Ignored)
	}
	if r.Violations["one-leader"] != 7 || len(r.Findings) != 2 || told != 2 {
		t.Errorf("%d violations, %d kept, %d told", r.Violations["one-leader"], len(r.Findings), told)
	}
	s.w.Clear()
	l := s.connect("n1", "n2")
	for term := range 20 {
		s.after(time.Second)
		l.campaign(term+1, false)
		l.lead(term+1, 0)
	}
	l.campaign(3, false)
	l.lead(3, 0)
	r = s.w.Report()
	if c := r.Clusters[0]; len(c.Leaders) != 4 || len(c.Votes) != 4 || r.NotCompared["leaders"] != 1 || r.NotCompared["votes"] != 1 {
		t.Errorf("%d leaders, %d votes, not compared %v", len(c.Leaders), len(c.Votes), r.NotCompared)
	}
	s.expect()
}

// TestIgnored: what is not Raft's is counted by reason and judged by no rule.
func TestIgnored(t *testing.T) {
	s := newStage(t, Options{})
	l := s.connect("n1", "n2")
	long := strings.Repeat("x", 300)
	for _, body := range []fields{
		{"Term": "seven"},
		{"Term": nil},
		{"Term": 1, "Cluster": 5},
		{"Term": 1, "From": nil},
		{"Term": 1, "LeaderID": long},
		{"Term": 1, "Entries": 3},
		{"Term": 1, "Entries": []any{"x"}},
		{"Term": 1, "Entries": []any{fields{"Index": 1, "Data": 4}}},
		{"Term": 1, "PreVote": 1},
	} {
		l.ask("Raft.AppendEntries", body)
	}
	l.ask("Raft.AppendEntries", fields{"Term": 1, "From": "n7"})
	l.ask("Raft.Unheard", fields{"Term": 1})
	l.lead(1, 0).answer(fields{"Term": "x"})
	l.c.Received(l.frame([]byte{0x94, 0, 1, 0xa2, 'R', '.', 0x91, 0x01}, upstream, "Raft.AppendEntries", nil))
	l.c.Received(l.frame([]byte{0x94, 1, 1, 0xa1, 'e', 0xc0}, "downstream", "Raft.AppendEntries", l.lead(1, 0).note))
	l.c.Received(l.frame([]byte{0x94, 1, 1, 0xc0, 0x80}, "downstream", "Raft.AppendEntries", nil))
	s.expect()
	got := s.w.Report().Ignored
	want := map[string]uint64{"malformed": 11, "foreign": 1, "unknown_method": 1, "error": 1, "unasked": 1, "limit": 0}
	if fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("ignored %v, want %v", got, want)
	}
}

// TestClear forgets what was seen and found, on connections that stand, too.
func TestClear(t *testing.T) {
	s := newStage(t, Options{})
	a, b := s.connect("n1", "n3"), s.connect("n2", "n3")
	a.lead(7, 9, entry(1, 2, "x"))
	open := a.campaign(7, false)
	for range 10 {
		a.lead(7, 9)
	}
	s.w.Clear()
	open.answer(fields{"Term": 3, "VoteGranted": true})
	b.lead(7, 0, entry(1, 2, "y"))
	a.lead(6, 3)
	b.campaign(7, false).answer(fields{"Term": 7, "VoteGranted": true})
	s.expect()
	a.lead(6, 2)
	s.expect("leader-commit: LeaderCommit of n1 falls in term 6 from 3 to 2")
	if n := s.w.Report().Links["n1->n3"].Heartbeats; n != 2 {
		t.Errorf("%d heartbeats since, want 2", n)
	}
}

// TestFinding: both messages are named by time, link, connection, and bytes with the field.
func TestFinding(t *testing.T) {
	s := newStage(t, Options{})
	s.connect("n1", "n3")
	s.connect("n1", "n3").lead(7, 0)
	s.after(time.Second)
	l := s.connect("n2", "n3")
	raw := l.lead(7, 0, entry(4, 7, strings.Repeat("x", 1000)))
	f := s.w.Report().Findings[0]
	switch m, e := f.Message, f.Earlier; {
	case f.Cluster != "c" || f.Node != "n2" || f.Term != 7:
		t.Errorf("%+v", f)
	case m.Link != "n2->n3" || m.Connection != 1 || m.Direction != "upstream" || m.Kind != "request" || m.Method != "Raft.AppendEntries" || m.ID != raw.id:
		t.Errorf("message %+v", m)
	case e.Link != "n1->n3" || e.Connection != 2 || m.Mono-e.Mono < int64(time.Second)-int64(time.Millisecond) || !m.Time.Equal(s.now):
		t.Errorf("earlier %+v", e)
	case len(m.Bytes) != 2*maxFrameBytes || m.Length < 1000 || m.Field.Name != "LeaderID" || m.Field.Bytes != "da0002"+hex.EncodeToString([]byte("n2")):
		t.Errorf("bytes %+v, field %+v", m, m.Field)
	}
	whole := f.Earlier
	if at := whole.Field.Offset; whole.Bytes[2*at:2*at+len(whole.Field.Bytes)] != whole.Field.Bytes {
		t.Errorf("the field is not at %d of %s", at, whole.Bytes)
	}
}
