package trial

import (
	"testing"

	"whitewater/internal/runner"
)

func TestProcesses_HandsTheTestsOn(t *testing.T) {
	var r Processes
	r.KnowTests([]string{"pay", "ship"})
	if !r.KnowsTest("pay") || r.KnowsTest("") {
		t.Error("it knows other tests than it was given")
	}
	for name, c := range map[string]struct {
		spec Spec
		want int
	}{
		"a run":                        {Spec{}, 2},
		"an experiment with one test":  {Spec{Experiment: &Experiment{}, Manner: runner.Manner{OnlyTest: "pay"}}, 2},
		"an experiment with the suite": {Spec{Experiment: &Experiment{}}, 0},
	} {
		if got := r.options(c.spec).Learned.Tests; len(got) != c.want {
			t.Errorf("%s gets %q", name, got)
		}
	}
}
