package draw

import (
	"slices"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

const (
	loopRounds = 10
	// loopTimeout is the least time limit of clients. Under the load of a loop, writes queue up, and with a short limit none would succeed.
	loopTimeout = yamlfile.Duration(2 * time.Second)
)

// loop kills a node after the same sync again and again. What a sync saves depends on what other threads have done by then, so one crash
// there says little. Before each crash the node falls behind, because a node that catches up has the most work under way.
func (t *timeline) loop() {
	syncs := slices.DeleteFunc(slices.Clone(t.known.Points), func(p stage.Point) bool { return p.Call != "sync" || !p.IsSteady() })
	if len(syncs) == 0 || !t.drawer.Allows("pause") {
		t.mix()
		return
	}
	p := stage.OneOf(t.Dice, syncs...)
	if t.forced = "1 all"; t.drawer.System.Has(system.Leader) {
		t.forced = selector.Follower
	}
	halting := move{Move: stage.Move{Halts: true}}
	for range loopRounds {
		t.count++
		behind := t.episode(halting)
		behind.Start(&fault.Pause{Targeted: stage.On(behind.Aim())})
		t.await(&step.Await{Ops: 400}, 0.7)
		t.close(behind)
		crash := t.episode(halting)
		point := &fault.Failpoint{Of: selector.Of(behind.Bound), Call: p.Call, File: p.File, After: true, Nth: 1 + t.IntN(4)}
		point.StartIn(&crash.Episode)
		t.close(crash)
		t.await(&step.Await{Ops: 20}, 2)
	}
	t.forced = ""
}
