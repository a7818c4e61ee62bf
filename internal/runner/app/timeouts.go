package app

import (
	"context"
	"sync"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/instrument/skip"
	"whitewater/internal/plan"
	"whitewater/pkg/harness/record"
)

// Timeouts lets the system's longest time-out pass before a last check counts as failed. That happens once in a round, and again
// if data has meanwhile begun to vanish on a forgotten connection: only that starts the system's own timer.
type Timeouts struct {
	on       Setting
	settling *Settling
	steady   *Steady
	display  Display
	passage
}

// Display shows a user that time is skipped.
type Display interface {
	Phase() string
	Enter(phase string, line int, faults []check.Fault)
	Explain(reason, outlook string)
	EndExplanation()
}

// passage is how far the time-out has passed in this round.
type passage struct {
	began  time.Time     // zero: the time-out has not begun to pass
	offset time.Duration // of all skips when it began
	asked  time.Duration // the sum of its own skips
	over   bool
	pace   skipPace
	ended  time.Time // when its last skip ended
}

// NewTimeouts returns the time-outs of a run in its first round. "steady" may be nil.
func NewTimeouts(on Setting, settling *Settling, steady *Steady, display Display) *Timeouts {
	return &Timeouts{on: on, settling: settling, steady: steady, display: display}
}

// BeginRound makes the time-out pending again.
func (t *Timeouts) BeginRound() { t.passage = passage{} }

// passed returns how much time has been skipped since the time-out began to pass.
func (t *Timeouts) passed() time.Duration {
	now := cluster.SkippedTime(t.on.Stage.Cluster)
	if t.began.IsZero() {
		t.began = time.Now()
		t.offset = now
		t.pace.whole = t.on.Stage.System.PastTimeouts()
	}
	return max(now-t.offset, t.asked)
}

// Pending implements testcmd.Timeouts.
func (t *Timeouts) Pending() bool {
	return t.on.Stage.System.LongestTimeout > 0 && (!t.over || t.settling.forgottenUse().After(t.began))
}

// renew lets the time-out begin again, if it is over and yet pending.
func (t *Timeouts) renew() {
	if t.over && t.Pending() {
		t.began = time.Time{}
		t.asked = 0
		t.over = false
	}
}

// Pass implements testcmd.Timeouts.
func (t *Timeouts) Pass(ctx context.Context, why string) {
	t.renew()
	t.skip(ctx, t.on.Stage.System.PastTimeouts(), why)
}

// Step implements testcmd.Timeouts.
func (t *Timeouts) Step(ctx context.Context, why string) {
	t.renew()
	t.skip(ctx, nextStep(t.passed(), t.on.Stage.System.PastTimeouts()), why)
}

// skip lets a part of the time-out pass, but no more than is left of it.
func (t *Timeouts) skip(ctx context.Context, length time.Duration, why string) {
	if !t.Pending() {
		return
	}
	from := t.passed()
	length, t.over = fitStep(length, t.pace.whole-from)
	t.asked += length
	if !t.ended.IsZero() {
		t.pace.betweenSteps = time.Since(t.ended)
	}
	before := cluster.SkippedTime(t.on.Stage.Cluster)
	t.steady.beginSkip()
	phase := t.display.Phase()
	t.display.Enter("skip", 0, t.on.Stage.Ledger.Faults())
	reached, isTooSlow := t.advance(ctx, from, from+length, why)
	if isTooSlow && ctx.Err() == nil {
		t.pace.takeStride()
		t.on.Stage.Log.Info("exact skips would take too long", "stride", t.pace.stride)
		t.advance(ctx, reached, from+length, why)
	}
	t.ended = time.Now()
	t.display.Enter(phase, 0, t.on.Stage.Ledger.Faults())
	isStuck := cluster.SkippedTime(t.on.Stage.Cluster)-before < length/2 && length > skip.Patience
	t.over = t.over || isStuck
	if t.over {
		t.display.EndExplanation()
	}
}

// paceInterval is the time between two measurements of a skip.
const paceInterval = 200 * time.Millisecond

// quietTime is how long the time-out may take to pass before the user is told about it.
const quietTime = 3 * time.Second

// advance skips from one point of the time-out to another, and reports its progress. It ends early if the rest needs a stride.
func (t *Timeouts) advance(ctx context.Context, from, to time.Duration, why string) (reached time.Duration, isTooSlow bool) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	how := record.Skip{For: record.SkipForTimeouts, Stride: t.pace.stride}
	began := time.Now()
	offset := cluster.SkippedTime(t.on.Stage.Cluster)
	measure := func() (skipPace, time.Duration) {
		took := time.Since(began)
		gained := took + cluster.SkippedTime(t.on.Stage.Cluster) - offset
		return t.pace.after(gained, took), min(from+gained, to)
	}
	var watching sync.WaitGroup
	watching.Go(func() {
		for sleep.For(ctx, paceInterval) == nil {
			pace, at := measure()
			if !t.on.Plan.Cluster.ExactSkips && at < to && pace.needsStride(at) {
				isTooSlow = true
				cancel()
			} else if time.Since(t.began) >= quietTime {
				t.display.Explain(why, pace.describe(at, to))
			}
		}
	})
	_ = t.on.Stage.Skip(ctx, to-from, how) // the callers look at ctx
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
func (t *Timeouts) Hurry(ctx context.Context) {
	wait := longCheck
	if t.pace.stride > 0 {
		wait = longCheckAmongTicks
	}
	if plan.MaySkip(t.on.Plan, t.on.Stage.System) && sleep.For(ctx, wait) == nil {
		_ = t.on.Stage.Skip(ctx, t.on.Stage.System.PastTimeouts(), record.Skip{For: record.SkipForCheck}) // it usually ends with ctx
	}
}
