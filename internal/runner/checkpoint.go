package runner

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/recording"
)

// roundsAsText returns Options.NextRound in the form in which it can reach a child process; nil for nil.
func roundsAsText(o Options) func(*runfolder.Folder) []byte {
	if o.NextRound == nil {
		return nil
	}
	return func(folder *runfolder.Folder) []byte {
		grown := o.NextRound(folder)
		if grown == nil {
			return nil
		}
		text, _ := grown.Fit(o.System).Marshal() // the run can end well without another round
		return text
	}
}

// round is how far the end of the present round has got. What a checkpoint has done, the end of the run does not repeat.
type round struct {
	awaited    bool  // the faults have ended, and the run has waited for the system
	notBack    error // the result of that
	unanswered bool  // the clients have had too few answers since
	checked    bool  // all last checks have run
	closed     bool  // all is well, so another round may begin

	singleTests int // its attempts that have run only one
}

var (
	errLastRound    = errors.New("a command or a wait of this round has not ended well, so the later steps were left out")
	errUnrepeatable = errors.New("a command cannot start again: it is a singleton_driver_, or had to be killed")
	errCheckWrote   = errors.New("a final check has changed data, so further tries leave the final checks out of their checkpoints; `tests: destructive` does that from the first")
)

// timeline carries out the steps of the plan, and those that Options.NextRound adds.
func (r *run) timeline(ctx context.Context) error {
	steps := r.plan.Timeline
	for done := 0; ; {
		err := r.steps(ctx, steps[done:], "")
		if err != nil || r.o.more == nil {
			return err
		}
		done = len(steps)
		if r.o.Stepwise {
			steps, err = r.askForMore()
		}
		if len(steps) == done {
			steps, err = r.askAfterChecks(ctx)
		}
		if err != nil || len(steps) <= done {
			return err
		}
	}
}

// askAfterChecks closes the round, and is askForMore if all is well.
func (r *run) askAfterChecks(ctx context.Context) ([]plan.Step, error) {
	if len(r.stage.Ledger.Faults()) > 0 && r.closeRound(ctx, true) != nil {
		return nil, nil
	}
	if r.commands != nil && r.commands.Wavers() { // written rounds go on, because they are lost if the suite is only flaky
		return nil, nil
	}
	if r.o.Stepwise {
		r.requests.Summarize()
		r.recordWrites(ctx, true)
		stage.RecordOutlasting(&r.stage)
		r.record.Update(r.stage.Cluster, func(*runfolder.State) {})
		if err := r.steady.Write(); err != nil {
			return nil, err
		}
	}
	return r.askForMore()
}

// askForMore returns the whole timeline, which may have grown.
func (r *run) askForMore() ([]plan.Step, error) {
	folder := r.record.Folder
	r.requests.Summarize()
	recording.WriteServices(&r.stage)
	r.stage.Record(r.stage.Ledger.Open()...)
	text := r.o.more(folder)
	if len(text) == 0 {
		return nil, nil
	}
	if err := runfolder.ReplacePlan(folder, text); err != nil {
		return nil, err
	}
	grown, err := plan.Parse(folder.PlanPath(), text)
	if err != nil {
		return nil, fmt.Errorf("read the next round: %w", err)
	}
	return grown.Timeline, nil
}

// checkpoint ends a round, and begins the next.
func (r *run) checkpoint(ctx context.Context, st *plan.Step, next []plan.Step) error {
	if r.plan.Failover != 0 && r.hasSingleton() { // a general scenario must suit every system
		return nil
	}
	err := r.closeRound(ctx, !st.SkipFinalChecks)
	if errors.Is(err, errUnrepeatable) || errors.Is(err, errCheckWrote) {
		return &stepError{st, err, fmt.Sprintf("%s: %v", st.Name, err)}
	}
	if err != nil {
		r.noteAbandoned(ctx, st)
		return err
	}
	r.settling.BeginRound()
	r.round = round{}
	r.healed = false
	r.timeouts.BeginRound()
	r.requests.Enter("")
	r.steady.BeginRound()
	if r.commands != nil && r.stage.Load == nil {
		if len(next) > 0 && next[0].Attempt {
			r.commands.Pause()
		}
		r.commands.BeginAgain(ctx)
	}
	return ctx.Err()
}

// hasSingleton reports whether the load is a command that runs only once.
func (r *run) hasSingleton() bool {
	if r.commands == nil || r.stage.Load != nil {
		return false
	}
	commands, _ := r.record.Folder.Commands() // the judge reports the error
	return slices.ContainsFunc(commands.Chosen, func(c runfolder.Command) bool { return c.Kind == runfolder.SingletonDriver })
}

// noteAbandoned records that the steps after a checkpoint are left out. The judge may excuse what has gone wrong in the round.
func (r *run) noteAbandoned(ctx context.Context, st *plan.Step) {
	if ctx.Err() != nil {
		return
	}
	p := problemOf(plan.FindTimeline, &stepError{st, errLastRound, fmt.Sprintf("%s: %v", st.Name, errLastRound)})
	p.Kind = runfolder.Abandoned
	r.stage.NoteProblem(p)
}

// closeRound does what the end of a run does, as far as that can be repeated. The checks of the built-in clients need no moment of their own.
func (r *run) closeRound(ctx context.Context, withFinalChecks bool) error {
	if r.round.closed {
		return nil
	}
	r.phase("recover", 0)
	if r.comeBack(ctx) != nil {
		return errLastRound
	}
	if r.commands != nil && r.stage.Load == nil {
		r.phase("final", 0)
		r.requests.Enter(request.Checking)
		r.round.checked = withFinalChecks && !r.o.System.Tests.Destructive && !r.o.Learned.ChecksWrite
		r.commands.RunChecks(ctx, r.round.checked)
		if !r.commands.HaveAllPassed() {
			return errLastRound
		}
		if r.commands.HasCheckWritten() {
			return errCheckWrote
		}
		if !r.commands.CanBeginAgain() {
			return errUnrepeatable
		}
	}
	r.round.notBack = r.steady.AwaitAfterRelapse(ctx)
	if r.round.notBack != nil || ctx.Err() != nil {
		return errLastRound
	}
	r.round.closed = true
	return nil
}
