package hunt

import (
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// A round is checked at the checkpoint that begins the next. So the plan of a run that ends there has one more round already.
func TestTroubledRound_OfAnInterruptedRunIsThatOfItsLastFault(t *testing.T) {
	const timeline = "[{kill: n1, name: a}, {checkpoint: true}, {kill: n2, name: b}, {checkpoint: true}, {kill: n3, name: c}]"
	p, err := plan.Parse("s.yaml", []byte("{name: s, expect: {ok: {get: 1}}, timeline: "+timeline+"}"))
	if err != nil {
		t.Fatal(err)
	}
	faults := []check.Fault{{Name: "a", From: 1}, {Name: "b", From: 2}, {Name: "c", From: 3}}
	for begun, want := range []int{0, 0, 1, 2} {
		result := runfolder.Result{Verdict: check.Unknown, Interrupted: true, Faults: faults[:begun]}
		if got := troubledRound(p, result); got != want {
			t.Errorf("after %d faults, %d rounds count as survived, want %d", begun, got, want)
		}
	}
}

func TestRounds_AfterAFailureProveNothing(t *testing.T) {
	p, err := plan.Parse("p.yaml", []byte(`name: p
needs: tests
timeline: [{kill: a, name: one}, {checkpoint: true}, {kill: b, name: two}, {checkpoint: true}, {kill: c, name: three}]
`))
	if err != nil {
		t.Fatal(err)
	}
	for when, want := range map[int64][2]int{25: {1, 2}, 35: {2, 3}, 0: {0, 3}} {
		result := runfolder.Result{
			Verdict: check.Fail, Findings: []check.Finding{{Verdict: check.Allowed, When: 15}, {Verdict: check.Fail, When: when}},
			Faults: []check.Fault{{Name: "one", From: 10}, {Name: "two", From: 20}, {Name: "three", From: 30}},
		}
		if got := [2]int{troubledRound(p, result), len(plan.Rounds(untilShown(p, result)))}; got != want {
			t.Errorf("a failure at %d: the rounds that were survived, and those that are kept: %v", when, got)
		}
	}
}
