package runner

import (
	"context"
	"sync"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/cluster"
	"whitewater/internal/instrument/skip"
	"whitewater/internal/plan"
	"whitewater/pkg/harness/record"
)

// timeouts lets the system's longest time-out pass before a last check counts as failed. That happens once in a round, and again
// if data has meanwhile begun to vanish on a forgotten connection: only that starts the system's own timer.
type timeouts struct {
	run    *run
	began  time.Time     // zero: the time-out has not begun to pass
	offset time.Duration // of all skips when it began
	asked  time.Duration // the sum of its own skips
	over   bool
	pace   skipPace
	ended  time.Time // when its last skip ended
}

// passed returns how much time has been skipped since the time-out began to pass.
func (t *timeouts) passed() time.Duration {
	now := cluster.SkippedTime(t.run.stage.Cluster)
	if t.began.IsZero() {
		t.began = time.Now()
		t.offset = now
		t.pace.whole = t.run.o.System.PastTimeouts()
	}
	return max(now-t.offset, t.asked)
}

// Pending implements testcmd.Timeouts.
func (t *timeouts) Pending() bool {
	return t.run.o.System.LongestTimeout > 0 && (!t.over || t.run.forgottenUse().After(t.began))
}

// renew lets the time-out begin again, if it is over and yet pending.
func (t *timeouts) renew() {
	if t.over && t.Pending() {
		t.began = time.Time{}
		t.asked = 0
		t.over = false
	}
}

// Pass implements testcmd.Timeouts.
func (t *timeouts) Pass(ctx context.Context, why string) {
	t.renew()
	t.skip(ctx, t.run.o.System.PastTimeouts(), why)
}

// Step implements testcmd.Timeouts.
func (t *timeouts) Step(ctx context.Context, why string) {
	t.renew()
	t.skip(ctx, nextStep(t.passed(), t.run.o.System.PastTimeouts()), why)
}

// skip lets a part of the time-out pass, but no more than is left of it.
func (t *timeouts) skip(ctx context.Context, length time.Duration, why string) {
	r := t.run
	if !t.Pending() {
		return
	}
	from := t.passed()
	length, t.over = fitStep(length, t.pace.whole-from)
	t.asked += length
	if !t.ended.IsZero() {
		t.pace.betweenSteps = time.Since(t.ended)
	}
	before := cluster.SkippedTime(r.stage.Cluster)
	r.steady.beginSkip()
	r.watch.enter("skip", 0, r.stage.Ledger.Faults())
	reached, isTooSlow := t.advance(ctx, from, from+length, why)
	if isTooSlow && ctx.Err() == nil {
		t.pace.takeStride()
		r.stage.Log.Info("exact skips would take too long", "stride", t.pace.stride)
		t.advance(ctx, reached, from+length, why)
	}
	t.ended = time.Now()
	r.watch.enter(r.phaseName, 0, r.stage.Ledger.Faults())
	isStuck := cluster.SkippedTime(r.stage.Cluster)-before < length/2 && length > skip.Patience
	t.over = t.over || isStuck
	if t.over {
		r.watch.endExplanation()
	}
}

// quietTime is how long the time-out may take to pass before the user is told about it.
const quietTime = 3 * time.Second

// advance skips from one point of the time-out to another, and reports its progress. It ends early if the rest needs a stride.
func (t *timeouts) advance(ctx context.Context, from, to time.Duration, why string) (reached time.Duration, isTooSlow bool) {
	r := t.run
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	how := record.Skip{For: record.SkipForTimeouts, Stride: t.pace.stride}
	began := time.Now()
	offset := cluster.SkippedTime(r.stage.Cluster)
	measure := func() (skipPace, time.Duration) {
		took := time.Since(began)
		gained := took + cluster.SkippedTime(r.stage.Cluster) - offset
		return t.pace.after(gained, took), min(from+gained, to)
	}
	var watching sync.WaitGroup
	watching.Go(func() {
		for sleep.For(ctx, progressInterval) == nil {
			pace, at := measure()
			if !r.plan.Cluster.ExactSkips && at < to && pace.needsStride(at) {
				isTooSlow = true
				cancel()
			} else if time.Since(t.began) >= quietTime {
				r.watch.explain(why, pace.describe(at, to))
			}
		}
	})
	_ = r.stage.Skip(ctx, to-from, how) // the callers look at ctx
	cancel()
	watching.Wait()
	t.pace, reached = measure()
	return reached, isTooSlow
}

const (
	// longCheck is how long a last check must have run before time is skipped under it. In a quiet system, that skip can make a long jump
	// just as the check ends.
	longCheck = 2 * time.Second
	// longCheckAmongTicks replaces it if the system ticks so often that it needs a stride. Exact jumps are short there.
	longCheckAmongTicks = 200 * time.Millisecond
)

// Hurry implements testcmd.Timeouts.
func (t *timeouts) Hurry(ctx context.Context) {
	r := t.run
	wait := longCheck
	if t.pace.stride > 0 {
		wait = longCheckAmongTicks
	}
	if plan.MaySkip(r.plan, r.o.System) && sleep.For(ctx, wait) == nil {
		_ = r.stage.Skip(ctx, r.o.System.PastTimeouts(), record.Skip{For: record.SkipForCheck}) // it usually ends with ctx
	}
}
