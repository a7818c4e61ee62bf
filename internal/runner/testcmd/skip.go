package testcmd

import (
	"cmp"
	"context"
	"sync"

	"whitewater/internal/runfolder"
)

// Timeouts are the long ones of the system, after which it may still finish its work.
type Timeouts interface {
	// Pending reports whether there are some that have not passed.
	Pending() bool
	// Pass skips all that is left of them, and Step only a part. "why" tells the user what has failed.
	Pass(ctx context.Context, why string)
	Step(ctx context.Context, why string)
	// Hurry may skip time until the context ends, for a check that waits.
	Hurry(context.Context)
}

// failureOf describes a failed try for [Timeouts].
func failureOf(x runfolder.Execution) string {
	return x.Name + " has not passed: " + cmp.Or(x.Said, x.How, "a false assertion")
}

// Rest keeps all commands from starting until resume is called. It waits for a suite, whose requests pass through the harness.
func (c *Composer) Rest(ctx context.Context) (resume func()) {
	c.gate.change(func() { c.gate.resting = true })
	c.gate.await(ctx, func() bool { return !c.gate.suite })
	return func() { c.gate.change(func() { c.gate.resting = false }) }
}

func (c *Composer) runHurried(ctx context.Context, command Command) runfolder.Execution {
	var hurry sync.WaitGroup
	defer hurry.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	return c.runAlone(ctx, command, func() { // before its start, the command could hold no jump back
		if c.o.Timeouts != nil {
			hurry.Go(func() { c.o.Timeouts.Hurry(ctx) })
		}
	})
}
