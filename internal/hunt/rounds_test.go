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
