package runner

import (
	"context"
	"sync"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

const (
	// longWait is how long a step or a phase must have lasted before Options.Decided is asked.
	longWait = time.Second
	// askShare limits the processor time of these questions: after each, the run is left alone for this many times as long.
	askShare = 10
	// Each question reads the whole run again, so they become rarer as it goes on, down to one in this time.
	rarestAsk = 4 * time.Second
)

// askWhileWaiting ends the run as soon as Options.Decided says so, until stop is called.
func (r *run) askWhileWaiting(ctx context.Context) (stop func()) {
	if r.o.Decided == nil || r.o.Hold != nil {
		return func() {}
	}
	ctx, cancel := context.WithCancel(ctx)
	var done sync.WaitGroup
	done.Go(func() {
		start := time.Now()
		for pause := longWait; sleep.For(ctx, pause) == nil; {
			if pause = longWait - r.watch.phaseAge(); pause > 0 && !r.plan.BestEffort {
				continue
			}
			if pause = longWait; r.stage.Cluster.IsSkipping() || record.Monotonic() < r.hearsChecksUntil.Load() {
				continue
			}
			began := time.Now()
			r.record.FetchWitness(ctx, &r.stage)
			r.record.Update(r.stage.Cluster, func(*runfolder.State) {})
			if r.endIfDecided(ctx) {
				return
			}
			pause = max(longWait, askShare*time.Since(began), min(rarestAsk, time.Since(start)/5))
		}
	})
	return func() {
		cancel()
		done.Wait()
	}
}

// endIfDecided reports whether Options.Decided has ended the run.
func (r *run) endIfDecided(ctx context.Context) bool {
	r.asking.Lock()
	defer r.asking.Unlock()
	if ctx.Err() != nil || !r.o.Decided(ctx, r.record.Folder) {
		return false
	}
	r.stage.Log.Info("the verdict is certain, so the run ends early")
	r.decided()
	return true
}

// hearChecks keeps a run whose system has not come back from ending early for a while. The user's own checks say better what is wrong.
func (r *run) hearChecks(recovery time.Duration) {
	const least = 10 * time.Second
	if r.commands != nil && r.commands.HasLastChecks() {
		r.hearsChecksUntil.Store(record.Monotonic() + int64(max(recovery, least)))
	}
}
