package runner

import (
	"context"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/plan"
	"whitewater/pkg/harness/record"
)

// timeouts lets the system's longest time-out pass before a last check counts as failed. That happens at most once in a run.
type timeouts struct {
	run    *run
	passed bool
}

// Pending implements testcmd.Timeouts.
func (t *timeouts) Pending() bool { return t.run.o.System.LongestTimeout > 0 && !t.passed }

// Pass implements testcmd.Timeouts.
func (t *timeouts) Pass(ctx context.Context) {
	if r := t.run; t.Pending() {
		t.passed = true
		r.watch.enter("skip", 0, r.stage.Ledger.Faults())
		_ = r.stage.Skip(ctx, r.o.System.PastTimeouts(), record.Skip{For: record.SkipForTimeouts}) // the callers look at ctx
		r.watch.enter(r.phaseName, 0, r.stage.Ledger.Faults())
	}
}

// longCheck is how long a last check must have run before time is skipped under it.
const longCheck = 2 * time.Second

// Hurry implements testcmd.Timeouts.
func (t *timeouts) Hurry(ctx context.Context) {
	if r := t.run; plan.MaySkip(r.plan, r.o.System) && sleep.For(ctx, longCheck) == nil {
		_ = r.stage.Skip(ctx, r.o.System.PastTimeouts(), record.Skip{For: record.SkipForCheck}) // it usually ends with ctx
	}
}
