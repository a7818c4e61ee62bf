package scenario

import (
	"testing"

	"whitewater/pkg/chaos"
	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/cluster"
	"whitewater/pkg/harness/observe"
)

func stepOf(name string, a faultAction, least map[string]float64) *Step {
	return &Step{Name: name, Effect: least, action: a}
}

func TestLedger_MeasuresEffects(t *testing.T) {
	var l ledger
	before := cluster.Snapshot{Views: map[string]cluster.View{"n1": {Running: true, Term: 3}}}
	f := proxyFault{links: []cluster.Link{{From: "n1", To: "n2"}, {From: "n2", To: "n1"}}, counted: []string{chaos.ModeBlackHole, chaos.ModeRefuse}}
	counts := hits{"n1->n2": {chaos.ModeBlackHole: 10, "drop": 5}, "n3->n1": {chaos.ModeBlackHole: 100}}
	e := l.begin(stepOf("cut", &partition{}, map[string]float64{effectHits: 5}), "leader | rest", nil, f, before, counts)
	e.From -= 1000 // a microsecond ago, so that the election below lies in the past
	after := cluster.Snapshot{
		Views: map[string]cluster.View{"n2": {Running: true, Term: 5}},
		Elections: []cluster.Election{
			{Node: "n1", Term: 3, Mono: e.From - 1},
			{Node: "n2", Term: 5, Mono: e.From + 1},
		},
	}
	e.end(after, hits{"n1->n2": {chaos.ModeBlackHole: 12, "drop": 50}, "n2->n1": {chaos.ModeRefuse: 2}, "n3->n1": {chaos.ModeBlackHole: 200}})
	for name, want := range map[string]float64{effectHits: 4, effectLeaders: 1, effectTerms: 2, effectLost: 1} {
		if got := e.Effect[name]; got != want {
			t.Errorf("%s %v, want %v", name, got, want)
		}
	}
	if got := l.faults()[0].MinEffect[effectHits]; got != 5 {
		t.Errorf("package check gets %v as the minimum number of hits, want 5", got)
	}
}

func TestLedger_EveryFaultNeedsAnEffect(t *testing.T) {
	var l ledger
	for action, want := range map[faultAction]string{&partition{}: effectHits, &trigger{}: effectFired, &kill{}: effectExits, &pause{}: effectStops} {
		e := l.begin(stepOf("x", action, nil), "n1", nil, proxyFault{}, cluster.Snapshot{}, nil)
		if len(e.MinEffect) != 1 || e.MinEffect[want] != 1 {
			t.Errorf("%T without the key effect needs %v, want 1 of %s", action, e.MinEffect, want)
		}
	}
}

// A wiped node loses its term, so the highest term of the cluster can decrease. That must not count as an effect.
func TestLedger_ADecreasingTermIsNoEffect(t *testing.T) {
	var l ledger
	e := l.begin(stepOf("k", &kill{}, nil), "n1", []string{"n1"}, proxyFault{}, cluster.Snapshot{Views: map[string]cluster.View{"n1": {Running: true, Term: 9}}}, nil)
	e.end(cluster.Snapshot{Views: map[string]cluster.View{"n2": {Running: true, Term: 5}}}, nil)
	if got := e.Effect[effectTerms]; got != 0 {
		t.Errorf("%v terms, want 0", got)
	}
}

func TestLedger_AFaultEndsWhenItsLastNodeIsBack(t *testing.T) {
	var l ledger
	l.begin(stepOf("k", &kill{}, nil), "2 followers", []string{"n1", "n2"}, proxyFault{}, cluster.Snapshot{}, nil)
	l.begin(stepOf("p", &pause{}, nil), "n3", []string{"n3"}, proxyFault{}, cluster.Snapshot{}, nil)
	if over := l.back(byRestart, []string{"n1"}); len(over) != 0 {
		t.Errorf("over with one of two nodes back: %v", over)
	}
	if over := l.back(byRestart, []string{"n2"}); len(over) != 1 || over[0].Name != "k" {
		t.Errorf("a restart ends %v, want only the kill", over)
	}
}

func TestLedger_ARestartEndsAPause(t *testing.T) {
	var l ledger
	l.begin(stepOf("p", &pause{}, nil), "n1", []string{"n1"}, proxyFault{}, cluster.Snapshot{}, nil)
	l.begin(stepOf("k", &kill{}, nil), "n1", []string{"n1"}, proxyFault{}, cluster.Snapshot{}, nil)
	if over := l.back(byRestart, []string{"n1"}); len(over) != 2 {
		t.Errorf("a restart ends %v, want the pause and the kill", over)
	}
}

func TestHitsByLink(t *testing.T) {
	got := hitsByLink(observe.Sample{Series: map[string]float64{
		`chaosproxy_faults_matched_total{fault="drop",link="n1->n2"}`:       2,
		`chaosproxy_faults_matched_total{fault="black_hole",link="n1->n2"}`: 3,
		`chaosproxy_faults_matched_total{fault="drop",link="n2->n1"}`:       7,
		`chaosproxy_frames_total{link="n1->n2"}`:                            1000,
	}})
	if got["n1->n2"]["drop"] != 2 || got["n1->n2"]["black_hole"] != 3 || got["n2->n1"]["drop"] != 7 || len(got) != 2 {
		t.Errorf("hits %v", got)
	}
}

func TestLedger_AnExitLastsUntilTheNextStart(t *testing.T) {
	var l ledger
	l.exited("n2", 5)
	if open := l.open(); len(open) != 1 || open[0].Kind != check.FaultKill || open[0].From != 5 {
		t.Fatalf("active: %+v", open)
	}
	if over := l.back(byRestart, []string{"n1"}); len(over) != 0 {
		t.Errorf("the start of another ends %+v", over)
	}
	if over := l.back(byRestart, []string{"n2"}); len(over) != 1 {
		t.Errorf("its start ends %d", len(over))
	}
}
