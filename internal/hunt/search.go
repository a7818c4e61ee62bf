package hunt

import (
	"context"
	"errors"
	"math"
	"math/rand/v2"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"whitewater/internal/base/sleep"
	"whitewater/internal/campaign/draw"
	"whitewater/internal/campaign/huntfolder"
	"whitewater/internal/plan"
)

// ErrNoService ends a hunt whose first runs have all ended before a client was served.
var ErrNoService = errors.New("the system does not start")

// search makes runs until the time is over or a failure waits for control runs or shrinking.
// The runs that are under way then still end by themselves, or after a part of that failure's allowance.
func (h *Hunt) search(ctx context.Context) error {
	h.mu.Lock()
	h.since = time.Now()
	h.forgetAllowance()
	h.mu.Unlock()
	defer func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		h.searched, h.since = h.elapsed(), time.Time{}
	}()
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	group, ctx := errgroup.WithContext(ctx)
	adding, stopAdding := context.WithCancel(ctx)
	defer stopAdding()
	goesOn := func() bool { return ctx.Err() == nil && h.mayBeginRun() }
	runOne := func() error {
		isListed, mustWait := h.nextIsListed()
		if mustWait {
			_ = sleep.For(ctx, listPause)
			return nil
		}
		var place *turn
		if h.hasRounds {
			place = h.starts.await(ctx, goesOn, func() time.Duration { return h.Progress().Left })
			if place == nil {
				return nil
			}
		}
		run := h.runNext
		if isListed {
			run = h.runListed
		}
		err := h.leaveOutDisks(run(ctx, place))
		if err == nil {
			h.makeRoomForFinding(ctx, stop)
		}
		return err
	}
	for range h.o.Parallel {
		group.Go(func() (err error) {
			defer stopAdding()
			for err == nil && goesOn() {
				err = runOne()
			}
			return err
		})
	}
	if h.o.Idle != nil && h.list != nil { // the copies of a list last long, and a finding should not wait for their end
		group.Go(func() (err error) {
			for err == nil && sleep.For(adding, listPause) == nil {
				if h.hasSuspect() && h.Progress().UnderWay >= h.o.Parallel {
					err = runOne()
				}
			}
			return err
		})
	}
	var extra atomic.Int64 // runs beyond Parallel, also while they wait for their start
	for h.o.Idle != nil && h.o.Idle(adding) == nil && goesOn() {
		areAllBusy := h.Progress().UnderWay >= h.o.Parallel // otherwise a start is waiting
		if areAllBusy && int(extra.Load()) < (mostTimesParallel-1)*h.o.Parallel {
			extra.Add(1)
			group.Go(func() error {
				defer extra.Add(-1)
				return runOne()
			})
		}
	}
	return group.Wait()
}

// listPause is the time between two looks at a list whose next round depends on a run that is under way.
const listPause = 100 * time.Millisecond

// nextIsListed reports whether the next run is one of the checklist, or whether none may begin now. Drawn plans follow when the list is over.
func (h *Hunt) nextIsListed() (isListed, mustWait bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.list.isOver() {
		return false, h.o.OnlyList
	}
	isListed = h.hasListWork()
	return isListed, !isListed
}

// makeRoomForFinding ends the other runs of the search in time, if a run has had a finding.
func (h *Hunt) makeRoomForFinding(ctx context.Context, stop context.CancelCauseFunc) {
	mustPause := h.mustPause()
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.endsWithFailure() && (h.o.OnlyList || h.elapsed() < h.o.For) {
		stop(nil)
	}
	if !mustPause {
		return
	}
	if grace, ok := h.beginAllowance(); ok {
		timer := time.AfterFunc(grace, func() { stop(errFinding) })
		context.AfterFunc(ctx, func() { timer.Stop() })
	}
}

// mayGoOn reports whether the search has time left, and no failure waits for it to pause.
func (h *Hunt) mayGoOn() bool {
	return !h.over() && !h.mustPause()
}

// forPlans returns what the next plan or round may rely on. The caller holds mu.
func (h *Hunt) forPlans() draw.Known {
	known := h.knowledge.known()
	known.Aims = unblamed(known.Aims, h.failures)
	known.InRounds = h.hasRounds
	known.SlowStart = h.starts.costly() > 0
	return known
}

// mostTimesParallel limits the runs on an idle machine. They may all become busy at once.
const mostTimesParallel = 3

// seedOf derives the seed of a run. 32 bits are easier to copy.
func seedOf(hunt uint64, number int) uint64 {
	return 1 + rand.New(rand.NewPCG(hunt, uint64(number))).Uint64N(math.MaxUint32)
}

// drawNext takes the next number of this shard, and draws its plan.
func (h *Hunt) drawNext() (huntfolder.Run, *plan.Plan, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	m := h.o.Folder.Manifest
	h.number += m.Shards
	h.progress.UnderWay++
	h.owesRun = false
	run := huntfolder.Run{Number: h.number, Seed: seedOf(m.Seed, h.number), Identified: len(m.Files) > 0}
	if h.o.Strategy == Fixed {
		p, err := h.o.Drawer.Fixed(run.Seed)
		return run, p, err
	}
	p, err := h.o.Drawer.Plan(run.Seed, h.forPlans())
	if err == nil {
		h.knowledge.aimed(p)
	}
	return run, p, err
}
