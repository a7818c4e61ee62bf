package testcmd

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"whitewater/internal/evidence/assertion"
	"whitewater/internal/runfolder"
)

// Timeouts are the long ones of the system, after which it may still finish its work.
type Timeouts interface {
	// Pending reports whether there are some that have not passed.
	Pending() bool
	Pass(context.Context)
	// Hurry may skip time until the context ends, for a check that waits.
	Hurry(context.Context)
}

// Rest keeps all commands from starting until resume is called. It waits for a suite, whose requests pass through the harness.
func (c *Composer) Rest(ctx context.Context) (resume func()) {
	c.gate.change(func() { c.gate.resting = true })
	c.gate.await(ctx, func() bool { return !c.gate.suite })
	return func() { c.gate.change(func() { c.gate.resting = false }) }
}

// getsAnotherTry reports whether a failure does not count yet.
func (c *Composer) getsAnotherTry(x runfolder.Execution) bool {
	if !x.Kind.IsLast() || c.o.Timeouts == nil || !c.o.Timeouts.Pending() {
		return false
	}
	return slices.Contains([]runfolder.Outcome{runfolder.Failed, runfolder.Hung, runfolder.Tolerated}, x.Outcome) || c.hasFalseAssertion(x)
}

func (c *Composer) hasFalseAssertion(x runfolder.Execution) (has bool) {
	run := filepath.Dir(string(c.o.Dir))
	for _, f := range assertion.Files(run) {
		if f.Start != x.StartName() {
			continue
		}
		if file, err := os.Open(filepath.Join(run, f.Path)); err == nil { // the judge reports errors
			_, _ = assertion.Scan(file, func(r assertion.Record) { has = has || r.Breaks() })
			_ = file.Close()
		}
	}
	return has
}

// runLast runs one of the last checks.
func (c *Composer) runLast(ctx context.Context, command Command) {
	if c.runHurried(ctx, command) != runfolder.Tolerated {
		return
	}
	if c.o.Timeouts.Pass(ctx); ctx.Err() == nil {
		c.runHurried(ctx, command)
	}
}

func (c *Composer) runHurried(ctx context.Context, command Command) runfolder.Outcome {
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
