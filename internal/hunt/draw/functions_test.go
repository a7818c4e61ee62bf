package draw_test

import (
	"testing"

	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/check/checktest"
	"whitewater/internal/hunt/draw"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/stage"
)

// Nothing is known of the followers here, so some moves find no function.
func TestPlan_SomeHoldAFunctionAcrossAnElection(t *testing.T) {
	d, k, rounds := draw.Drawer{Repertoire: repertoire.Repertoire{System: example(t, "raftnode.yaml")}}, repertoire.Known{Functions: stage.Functions{"leader": {{Name: "f", Promise: 1}}}}, 0
	seeds := checktest.Seeds(80)
	for seed := range seeds {
		p, err := d.Plan(seed, k)
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		for steps := p.Timeline; len(steps) > 4; steps = steps[1:] {
			f, holds := steps[0].Action.(*fault.Failpoint)
			heal, heals := steps[4].Action.(*fault.Heal)
			if holds && heals && f.Function == "f" && string(*heal) == steps[0].Name && steps[1].Key() == "partition" && steps[3].Key() == "heal" {
				rounds++
			}
		}
	}
	if rounds < int(seeds*5/8) {
		t.Errorf("the plans have only %d such rounds", rounds)
	}
}
