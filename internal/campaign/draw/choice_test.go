package draw_test

import (
	"slices"
	"testing"

	"whitewater/internal/campaign/draw"
)

func TestChoose_PlansHaveNoOtherKind(t *testing.T) {
	t.Parallel()
	sys := example(t, "raftnode.yaml")
	for _, kind := range draw.Kinds() {
		for _, name := range []string{kind, "-" + kind} {
			without, _ := draw.Choose([]string{name})
			d := draw.Drawer{System: sys, Without: without}
			for seed := range fewSeeds(5) {
				p, err := d.Plan(seed, []draw.Known{{}, known()}[min((seed+1)%4, 1)])
				if err != nil || slices.ContainsFunc(faultsOf(p), func(kind string) bool { return slices.Contains(without, kind) }) {
					t.Fatalf("%s, seed %d: the plan has an excluded fault, or: %v", name, seed, err)
				}
			}
		}
	}
}
