package campaign

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"whitewater/internal/base/sleep"
	"whitewater/internal/runfolder"
)

// ErrNoService ends a campaign whose first runs have all ended before a client was served.
var ErrNoService = errors.New("the system does not start")

// search makes runs until the time is over or a failure waits for control runs or shrinking.
// The runs that are under way then still end by themselves, or after a part of that failure's allowance.
func (c *Campaign) search(ctx context.Context) error {
	c.Lock()
	c.since = time.Now()
	c.Findings.ForgetAllowance()
	c.Unlock()
	defer func() {
		c.Lock()
		defer c.Unlock()
		c.searched, c.since = c.Elapsed(), time.Time{}
	}()
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	group, ctx := errgroup.WithContext(ctx)
	adding, stopAdding := context.WithCancel(ctx)
	defer stopAdding()
	goesOn := func() bool { return ctx.Err() == nil && c.mayBeginRun() }
	runOne := func() error {
		if !c.Holds(c.work.HasRun) {
			_ = sleep.For(ctx, workPause)
			return nil
		}
		live := &LiveRun{campaign: c, done: func() {}}
		if c.HasRounds {
			live.turn = c.starts.await(ctx, goesOn, func() time.Duration { return c.Progress().Left })
			if live.turn == nil {
				return nil
			}
		}
		err := c.leaveOutDisks(c.work.Run(ctx, live))
		live.turn.end() // if it has made no run
		live.done()
		if err == nil {
			c.makeRoomForFinding(ctx, stop)
		}
		return err
	}
	for range c.Parallel {
		group.Go(func() (err error) {
			defer stopAdding()
			for err == nil && goesOn() {
				err = runOne()
			}
			return err
		})
	}
	if c.Idle != nil && c.HasRounds { // the copies of a list last long, and a finding should not wait for their end
		group.Go(func() (err error) {
			for err == nil && sleep.For(adding, workPause) == nil {
				if c.hasSuspect() && c.Progress().UnderWay >= c.Parallel {
					err = runOne()
				}
			}
			return err
		})
	}
	var extra atomic.Int64 // runs beyond Parallel, also while they wait for their start
	for c.Idle != nil && c.Idle(adding) == nil && goesOn() {
		areAllBusy := c.Progress().UnderWay >= c.Parallel // otherwise a start is waiting
		if areAllBusy && int(extra.Load()) < (MostTimesParallel-1)*c.Parallel {
			extra.Add(1)
			group.Go(func() error {
				defer extra.Add(-1)
				return runOne()
			})
		}
	}
	return group.Wait()
}

// workPause is the time between two looks at a work whose next run depends on one that is under way.
const workPause = 100 * time.Millisecond

// makeRoomForFinding ends the other runs of the search in time, if a run has had a finding.
func (c *Campaign) makeRoomForFinding(ctx context.Context, stop context.CancelCauseFunc) {
	mustPause := c.Findings.NextWork() != nil
	c.Lock()
	defer c.Unlock()
	if c.Findings.HasFirst() && (c.Findings.WantsFault || c.Elapsed() < c.For) {
		stop(nil)
	}
	if !mustPause {
		return
	}
	if grace, ok := c.Findings.BeginAllowance(); ok {
		timer := time.AfterFunc(grace, func() { stop(errFinding) })
		context.AfterFunc(ctx, func() { timer.Stop() })
	}
}

// MostTimesParallel limits the runs on an idle machine. They may all become busy at once.
const MostTimesParallel = 3

// leaveOutDisks takes the disk faults out of all further plans, if the error of a run says that the nodes cannot have them. It returns
// other errors, and that one too if no fault is left.
func (c *Campaign) leaveOutDisks(err error) error {
	need, ok := errors.AsType[*runfolder.NeedError](err)
	if !ok {
		return err
	}
	c.Lock()
	defer c.Unlock()
	c.Repertoire.NoDisks = need
	kinds, unavailable := c.Repertoire.Faults()
	if len(kinds) == 0 {
		return need
	}
	return c.Folder.SetFaults(kinds, unavailable)
}
