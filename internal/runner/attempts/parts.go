package attempts

import (
	"context"
	"slices"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/evidence/attempt"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/network/request/trap"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/onetest"
)

// Suite runs the user's tests. The Composer of package testcmd explains these methods, and those of [SingleTests].
type Suite interface {
	Pause()
	Drain(context.Context) error
	FirstTries() []suite.Try
	RunTest(ctx context.Context, test string) runfolder.Execution
	NoteAttempt(attempt.Record)
	SingleTests
}

// SingleTests knows which tests of a suite can run alone.
type SingleTests interface {
	Selector(context.Context) onetest.Selector
	CanSelect(ctx context.Context, test string) bool
	HasPassedAlone(test string) bool
	SuiteTime() time.Duration
	NoteSelection(runfolder.Selection)
}

// Faults makes those of a run.
type Faults interface {
	// Do carries out a step as the timeline does, and returns its faults. "armed" may be nil: see [stage.Stage.Armed].
	Do(ctx context.Context, st *plan.Step, armed func(*trap.Set) <-chan struct{}) ([]check.Fault, error)
	// IsOpen reports whether the fault of a step has not yet ended.
	IsOpen(step string) bool
	// Stall is [trap.Trap.Stall].
	Stall(after *trap.Set, isOfJob bool) (end func())
}

// OnStage is the [Faults] of a real system.
type OnStage struct {
	Stage *stage.Stage
	Step  func(context.Context, *plan.Step) error
}

// Do implements [Faults].
func (o OnStage) Do(ctx context.Context, st *plan.Step, armed func(*trap.Set) <-chan struct{}) ([]check.Fault, error) {
	before := len(o.Stage.Ledger.Faults())
	o.Stage.Armed = armed
	err := o.Step(ctx, st)
	o.Stage.Armed = nil
	return o.Stage.Ledger.Faults()[before:], err
}

// IsOpen implements [Faults].
func (o OnStage) IsOpen(step string) bool {
	return slices.ContainsFunc(o.Stage.Ledger.Open(), func(e *stage.Entry) bool { return e.Name == step })
}

// Stall implements [Faults].
func (o OnStage) Stall(after *trap.Set, isOfJob bool) (end func()) {
	return o.Stage.Cluster.LAN().Trap().Stall(after, isOfJob)
}
