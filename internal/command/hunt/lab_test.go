package hunt

import (
	"slices"
	"testing"

	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/hunt/draw"
	"whitewater/internal/launch"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
)

// raftnode survives nearly every kind of fault, so only the lab's rules keep the others out of its plans.
func TestUnfairToLabs_LeavesTheFaultsOfTheCourse(t *testing.T) {
	sys, err := launch.FindSystem(launch.OwnNode)
	if err != nil {
		t.Fatal(err)
	}
	d := repertoire.Repertoire{System: sys, Unfair: unfairToLabs()}
	want := []string{"delay", "drop", "kill", "partition", "reorder"}
	if kinds, _ := d.Faults(); !slices.Equal(kinds, want) {
		t.Errorf("the kinds are %q, want %q", kinds, want)
	}
	for seed := range uint64(60) {
		p, err := draw.Drawer{Repertoire: d}.Plan(seed, repertoire.Known{})
		if err != nil {
			t.Fatal(err)
		}
		plan.Walk(p.Timeline, func(st *plan.Step) {
			if _, isFault := st.Action.(stage.Fault); isFault && d.Unfair[st.Key()] != "" {
				t.Errorf("seed %d: the plan has the fault %s", seed, st.Key())
			}
		})
	}
}
