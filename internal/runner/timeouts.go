package runner

import (
	"context"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/cluster"
	"whitewater/internal/instrument/skip"
	"whitewater/internal/plan"
	"whitewater/pkg/harness/record"
)

// timeouts lets the system's longest time-out pass before a last check counts as failed. That happens at most once in a run.
type timeouts struct {
	run    *run
	begun  bool
	offset time.Duration // of all skips when it began
	asked  time.Duration // the sum of its own skips
	over   bool
}

// passed returns how much time has been skipped since the time-out began to pass.
func (t *timeouts) passed() time.Duration {
	now := cluster.SkippedTime(t.run.stage.Cluster)
	if !t.begun {
		t.begun = true
		t.offset = now
	}
	return max(now-t.offset, t.asked)
}

// Pending implements testcmd.Timeouts.
func (t *timeouts) Pending() bool { return t.run.o.System.LongestTimeout > 0 && !t.over }

// Pass implements testcmd.Timeouts.
func (t *timeouts) Pass(ctx context.Context) { t.skip(ctx, t.run.o.System.PastTimeouts()) }

// Step implements testcmd.Timeouts. The first steps are short, because what expires soon must be seen to expire while nothing else happens.
func (t *timeouts) Step(ctx context.Context) {
	whole := t.run.o.System.PastTimeouts()
	t.skip(ctx, min(max(t.passed(), whole/64), whole/8))
}

// skip lets a part of the time-out pass, but no more than is left of it.
func (t *timeouts) skip(ctx context.Context, length time.Duration) {
	r := t.run
	if !t.Pending() {
		return
	}
	left := r.o.System.PastTimeouts() - t.passed()
	if left < length+length/2 {
		length = max(left, 0)
		t.over = true
	}
	t.asked += length
	before := cluster.SkippedTime(r.stage.Cluster)
	r.steady.beginSkip()
	r.watch.enter("skip", 0, r.stage.Ledger.Faults())
	_ = r.stage.Skip(ctx, length, record.Skip{For: record.SkipForTimeouts}) // the callers look at ctx
	r.watch.enter(r.phaseName, 0, r.stage.Ledger.Faults())
	isStuck := cluster.SkippedTime(r.stage.Cluster)-before < length/2 && length > skip.Patience
	t.over = t.over || isStuck
}

// longCheck is how long a last check must have run before time is skipped under it.
const longCheck = 2 * time.Second

// Hurry implements testcmd.Timeouts.
func (t *timeouts) Hurry(ctx context.Context) {
	if r := t.run; plan.MaySkip(r.plan, r.o.System) && sleep.For(ctx, longCheck) == nil {
		_ = r.stage.Skip(ctx, r.o.System.PastTimeouts(), record.Skip{For: record.SkipForCheck}) // it usually ends with ctx
	}
}
