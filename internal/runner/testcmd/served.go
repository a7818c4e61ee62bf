package testcmd

import (
	"context"
	"errors"
	"sync"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/network/request"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

const (
	loadPeriod = 100 * time.Millisecond // of one [runfolder.LoadPeriod]
	servedPoll = 10 * time.Millisecond
)

// Observe counts a request that a command has made.
func (c *Composer) Observe(r request.Record) {
	c.meter.observe(r)
	if c.o.hasSuite() {
		c.tape.add(r)
	}
}

// NoteAstray records how many calls of the drivers have found no listener or no route.
func (c *Composer) NoteAstray(calls int) {
	if calls > 0 {
		c.write(runfolder.CommandsEntry{Astray: calls})
	}
}

// Served returns how many requests of the commands have been served.
func (c *Composer) Served() int { return c.meter.answers().Served }

// recordLoad records the answers from now until stop is called.
func (c *Composer) recordLoad() (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	before, from := c.meter.answers(), record.Monotonic()
	var done sync.WaitGroup
	done.Go(func() {
		for last := false; !last; {
			last = sleep.For(ctx, loadPeriod) != nil
			now, to := c.meter.answers(), record.Monotonic()
			if now != before {
				c.write(runfolder.CommandsEntry{Load: &runfolder.LoadPeriod{From: from, To: to, Answers: now.Since(before)}})
			}
			before, from = now, to
		}
	})
	return func() {
		cancel()
		done.Wait()
	}
}

// AwaitService waits while the drivers are refused, until ctx ends. After a wait in vain it returns at once, until they have been served.
func (c *Composer) AwaitService(ctx context.Context) {
	if now := c.meter.answers().Heard(); now >= c.worthWaiting && c.awaitService(ctx) != nil {
		c.worthWaiting = now + 1
	}
}

// AwaitRecovery waits while the drivers are refused after the last fault, and records if that lasts until the deadline of ctx.
func (c *Composer) AwaitRecovery(ctx context.Context) {
	before, from := c.meter.answers(), record.Monotonic()
	err := c.awaitService(ctx)
	if got := c.meter.answers().Since(before); errors.Is(err, context.DeadlineExceeded) && got.Refused > 0 {
		c.write(runfolder.CommandsEntry{Unserved: &runfolder.LoadPeriod{From: from, To: record.Monotonic(), Answers: got}})
	}
}

func (c *Composer) awaitService(ctx context.Context) (err error) {
	before := c.meter.answers().Heard()
	for err == nil && c.meter.answers().Heard() == before && c.meter.isRefused() && c.IsDriving() {
		err = sleep.For(ctx, servedPoll)
	}
	return err
}

// IsDriving reports whether a driver runs, or will.
func (c *Composer) IsDriving() bool {
	c.gate.mu.Lock()
	defer c.gate.mu.Unlock()
	repeats := c.o.hasSuite()
	for _, d := range ofKind(c.o.Commands, runfolder.ParallelDriver, runfolder.SerialDriver) {
		repeats = repeats || !c.isRetired(d)
	}
	return c.gate.drivers > 0 || repeats && !c.gate.paused && !c.gate.closed
}
