package draw_test

import (
	"slices"
	"testing"

	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/hunt/draw"
)

func TestChoose_PlansHaveNoOtherKind(t *testing.T) {
	t.Parallel()
	sys := example(t, "raftnode.yaml")
	for _, kind := range repertoire.Kinds() {
		for _, name := range []string{kind, "-" + kind} {
			without, _ := repertoire.Choose([]string{name})
			d := draw.Drawer{Repertoire: repertoire.Repertoire{System: sys, Without: without}}
			for seed := range fewSeeds(5) {
				p, err := d.Plan(seed, []repertoire.Known{{}, known()}[min((seed+1)%4, 1)])
				if err != nil || slices.ContainsFunc(faultsOf(p), func(kind string) bool { return slices.Contains(without, kind) }) {
					t.Fatalf("%s, seed %d: the plan has an excluded fault, or: %v", name, seed, err)
				}
			}
		}
	}
}
