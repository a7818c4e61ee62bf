package stage

import (
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/network"
	"whitewater/internal/network/request"
	"whitewater/pkg/chaos"
)

// endedBy is a fault of which only its ending matters.
type endedBy struct {
	Fault
	by Ending
}

func (endedBy) Key() string       { return "fake" }
func (endedBy) Proof() []string   { return []string{EffectHits} }
func (f endedBy) EndedBy() Ending { return f.by }

func TestLedger_MeasuresEffects(t *testing.T) {
	var l Ledger
	before := cluster.Snapshot{Views: map[string]cluster.View{"n1": {Running: true, Term: 3}}}
	f := network.OnLinks{Affected: []cluster.Link{{From: "n1", To: "n2"}, {From: "n2", To: "n1"}}, Counted: []string{chaos.ModeBlackHole, chaos.ModeRefuse}}
	counts := network.Hits{ByLink: map[string]map[string]float64{"n1->n2": {chaos.ModeBlackHole: 10, "drop": 5}, "n3->n1": {chaos.ModeBlackHole: 100}}}
	e := l.begin(endedBy{by: ByHeal}, Step{Name: "cut", Effect: map[string]float64{EffectHits: 5}}, Target{Text: "leader | rest", OnLinks: f}, before, counts)
	e.From -= 1000 // a microsecond ago, so that the election below lies in the past
	after := cluster.Snapshot{
		Views: map[string]cluster.View{"n2": {Running: true, Term: 5}},
		Elections: []cluster.Election{
			{Node: "n1", Term: 3, Mono: e.From - 1},
			{Node: "n2", Term: 5, Mono: e.From + 1},
		},
	}
	e.end(after, network.Hits{ByLink: map[string]map[string]float64{"n1->n2": {chaos.ModeBlackHole: 12, "drop": 50}, "n2->n1": {chaos.ModeRefuse: 2}, "n3->n1": {chaos.ModeBlackHole: 200}}})
	for name, want := range map[string]float64{EffectHits: 4, EffectLeaders: 1, EffectTerms: 2, EffectLost: 1} {
		if got := e.Effect[name]; got != want {
			t.Errorf("%s %v, want %v", name, got, want)
		}
	}
	if got := l.entries[0].MinEffect[EffectHits]; got != 5 {
		t.Errorf("package check gets %v as the minimum number of hits, want 5", got)
	}
}

// A wiped node loses its term, so the highest term of the cluster can decrease. That must not count as an effect.
func TestLedger_ADecreasingTermIsNoEffect(t *testing.T) {
	var l Ledger
	e := l.begin(endedBy{by: ByRestart}, Step{Name: "k"}, Target{Text: "n1", Nodes: []string{"n1"}}, cluster.Snapshot{Views: map[string]cluster.View{"n1": {Running: true, Term: 9}}}, network.Hits{})
	e.end(cluster.Snapshot{Views: map[string]cluster.View{"n2": {Running: true, Term: 5}}}, network.Hits{})
	if got := e.Effect[EffectTerms]; got != 0 {
		t.Errorf("%v terms, want 0", got)
	}
}

func TestLedger_AFaultEndsWhenItsLastNodeIsBack(t *testing.T) {
	var l Ledger
	l.begin(endedBy{by: ByRestart}, Step{Name: "k"}, Target{Text: "2 followers", Nodes: []string{"n1", "n2"}}, cluster.Snapshot{}, network.Hits{})
	l.begin(endedBy{by: ByResume}, Step{Name: "p"}, Target{Text: "n3", Nodes: []string{"n3"}}, cluster.Snapshot{}, network.Hits{})
	if over := l.back(ByRestart, []string{"n1"}); len(over) != 0 {
		t.Errorf("over with one of two nodes back: %v", over)
	}
	if over := l.back(ByRestart, []string{"n2"}); len(over) != 1 || over[0].Name != "k" {
		t.Errorf("a restart ends %v, want only the kill", over)
	}
}

func TestLedger_ARestartEndsAPause(t *testing.T) {
	var l Ledger
	l.begin(endedBy{by: ByResume}, Step{Name: "p"}, Target{Text: "n1", Nodes: []string{"n1"}}, cluster.Snapshot{}, network.Hits{})
	l.begin(endedBy{by: ByRestart}, Step{Name: "k"}, Target{Text: "n1", Nodes: []string{"n1"}}, cluster.Snapshot{}, network.Hits{})
	if over := l.back(ByRestart, []string{"n1"}); len(over) != 2 {
		t.Errorf("a restart ends %v, want the pause and the kill", over)
	}
}

func TestLostTerms(t *testing.T) {
	now := cluster.Snapshot{
		Views:     map[string]cluster.View{"n1": {Running: true, Term: 7}},
		Elections: []cluster.Election{{Term: 3}, {Term: 5}},
	}
	if got := LostTerms(3, now); got != 2 { // 4 and 6; 7 has not ended
		t.Errorf("%d lost terms after 3, want 2", got)
	}
}

func TestLedger_AFaultNeedsItsFirstProofOnce(t *testing.T) {
	var l Ledger
	if e := l.begin(endedBy{}, Step{}, Target{}, cluster.Snapshot{}, network.Hits{}); len(e.MinEffect) != 1 || e.MinEffect[EffectHits] != 1 {
		t.Errorf("a fault without the key effect needs %v, want 1 of %s", e.MinEffect, EffectHits)
	}
}

func TestLedger_AnExitLastsUntilTheNextStart(t *testing.T) {
	var l Ledger
	l.exited(endedBy{by: ByRestart}, cluster.Exit{Node: "n2", Mono: 5}, cluster.Snapshot{})
	if open := l.Open(); len(open) != 1 || open[0].Kind != "fake" || open[0].From != 5 {
		t.Fatalf("active: %+v", open)
	}
	if over := l.back(ByRestart, []string{"n1"}); len(over) != 0 {
		t.Errorf("the start of another ends %+v", over)
	}
	if over := l.back(ByRestart, []string{"n2"}); len(over) != 1 {
		t.Errorf("its start ends %d", len(over))
	}
}

func TestLedger_BlamesNoStepForTheEndOfAFaultAtARequest(t *testing.T) {
	var l Ledger
	e := l.begin(endedBy{by: ByHeal}, Step{Name: "lost"}, Target{}, cluster.Snapshot{}, network.Hits{})
	e.Request = &request.Hit{}
	e.end(cluster.Snapshot{}, network.Hits{})
	if _, err := l.Active("lost"); err == nil || !strings.Contains(err.Error(), "ends by itself") {
		t.Errorf("got %v", err)
	}
}

type ofMethod struct{ endedBy }

func (ofMethod) SelectedMethod() string { return "Put" }

func TestLedger_ExplainsAMethodThatMatchesNothing(t *testing.T) {
	for seen, wantAdvice := range map[string]bool{"A.Put": true, "Put": false} {
		var l Ledger
		e := l.begin(ofMethod{}, Step{Name: "lost"}, Target{}, cluster.Snapshot{}, network.Hits{})
		e.end(cluster.Snapshot{}, network.Hits{Methods: []string{seen}})
		f := check.Load().Judge(t.Context(), &check.Run{Nodes: []string{"n1"}, Missing: check.Clients, Faults: []check.Fault{e.Fault}})
		if f.Verdict != check.Unknown || strings.Contains(f.Summary, `(seen: "`+seen+`")`) != wantAdvice {
			t.Errorf("with %s: %s: %s", seen, f.Verdict, f.Summary)
		}
	}
}

func TestLate_OnlyAMisspeltMethodExcusesTheSystem(t *testing.T) {
	for seen, wantBlame := range map[string]bool{"A.Put": false, "A.Get": true} {
		late := &Late{MustHappen: MustHappen}
		late.addMisses([]*Entry{{Action: ofMethod{}}}, []string{seen})
		if late.MustHappen != wantBlame || !strings.Contains(late.Text, seen) {
			t.Errorf("with %s: %+v", seen, *late)
		}
	}
}
