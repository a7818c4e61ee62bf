package runner

import (
	"context"
	"fmt"
	"slices"
	"time"

	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
)

// stepError is the failure of one step.
type stepError struct {
	step *plan.Step
	err  error
	text string
}

func (e *stepError) Error() string { return e.text }
func (e *stepError) Unwrap() error { return e.err }

// steps carries out steps in order, up to the first that fails. "round" tells the rounds of repetitions apart, so that each makes its own
// random choices.
func (r *run) steps(ctx context.Context, steps []plan.Step, round string) error {
	start := time.Now().Add(-r.quiet.Held())
	for i := range steps {
		st := &steps[i]
		r.phase(st.Name, st.Line())
		if r.commands.IsSuiteTheLoad() {
			r.watch.showSuiteAsLoad(r.commands.SuiteTime())
		}
		wait := max(time.Duration(st.After), pauseBefore(steps, i, r.o.StepPause), time.Until(start.Add(r.quiet.Held()+time.Duration(st.At))))
		if err := r.quiet.Sleep(ctx, wait); err != nil {
			return err
		}
		if err := r.health.before(ctx, st); err != nil {
			return err
		}
		if err := r.steady.Before(ctx, st); err != nil {
			return err
		}
		if err := r.commands.MeetSuite(ctx, r.endedBy(st)); err != nil {
			return err
		}
		if plan.IsCheckpoint(*st) {
			if err := r.checkpoint(ctx, st, steps[i+1:]); err != nil {
				return err
			}
		}
		if r.isUnwatched(st) {
			r.stage.Log.Info("no further fault begins", "why", errUnwatched)
			return errUnwatched
		}
		if st.Repeat != nil {
			if err := r.repeat(ctx, st, round); err != nil {
				return err
			}
		} else if err := r.stepOrAttempt(ctx, st, round); err != nil {
			failed := &stepError{st, err, fmt.Sprintf("step %d (%s): %v", i+1, st.Name, err)}
			if !r.goesOn(ctx, plan.FindTimeline, failed, st.Within) {
				return failed
			}
		}
	}
	return nil
}

func (r *run) repeat(ctx context.Context, st *plan.Step, outer string) error {
	x := st.Repeat
	replicas, err := r.replicasOf(ctx, st, outer)
	if err != nil {
		return &stepError{st, err, fmt.Sprintf("step %s: %v", st.Name, err)}
	}
	start := time.Now()
	for round := 1; len(x.Steps) > 0 && (x.Times == 0 || round <= x.Times) && (x.For == 0 || time.Since(start) < time.Duration(x.For)); round++ {
		if x.EachReplica.Given() {
			if round > len(replicas) {
				break
			}
			r.stage.Bind(st.As, []string{replicas[round-1]})
		}
		if err := r.steps(ctx, x.Steps, fmt.Sprintf("%s/%d", outer, round)); err != nil {
			return fmt.Errorf("round %d: %w", round, err)
		}
	}
	return nil
}

// replicasOf returns the nodes that get one round each; nil if the repetition names none.
func (r *run) replicasOf(ctx context.Context, st *plan.Step, round string) ([]string, error) {
	each := st.Repeat.EachReplica
	if !each.Given() {
		return nil, nil
	}
	nodes, err := r.stage.Pick(ctx, stage.Step{ID: st.Seed() + round, Within: r.patienceOf(st)}, each, stage.IsPresent)
	if err != nil {
		return nil, err
	}
	nodes = slices.DeleteFunc(nodes, func(node string) bool { return !plan.IsReplica(r.o.System, node) })
	if len(nodes) == 0 {
		return nil, fmt.Errorf("`each_replica: %s` selects no replica: name a service with several nodes", each)
	}
	return nodes, nil
}

// stepUnlessQuiet carries out a step, unless a quiet period has made it pointless. Once a fault has been ended early, no step demands anything.
func (r *run) stepUnlessQuiet(ctx context.Context, st *plan.Step, round string) error {
	return r.quiet.Step(ctx, st, func(ctx context.Context) error {
		if r.plan.BestEffort || r.quiet.HasLifted() {
			return r.bestEffort.step(ctx, st, round)
		}
		return r.step(ctx, st, round)
	})
}

func (r *run) step(ctx context.Context, st *plan.Step, round string) error {
	if err := r.hopeless(st); err != nil {
		return err
	}
	if r.record.Machine.DiskIsShort() { // nodes may refuse writes, and the few reads in between would count as progress
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, st.Within.Or(r.o.System.Patience()))
		defer cancel()
	}
	do := st.Action.Do
	if a, ok := st.Action.(stage.ProcessAction); ok && st.Process != "" {
		do = a.DoProcess
	}
	nodes, err := do(ctx, &r.stage, stage.Step{
		ID: st.Seed() + round, Name: st.Name, As: st.As, Process: st.Process, Within: r.patienceOf(st), Effect: st.Effect,
	})
	if err != nil || st.As == "" {
		return err
	}
	if len(nodes) == 0 {
		return fmt.Errorf("`as: %s` selects no node: the condition held, but no longer holds", st.As)
	}
	r.stage.Bind(st.As, nodes)
	return nil
}

// pauseBefore returns the pause before step i, for people who watch the run. It pauses only between an await and another action, and not
// after an await for a trigger. A pause anywhere else could make a later step miss the event that it waits for.
func pauseBefore(steps []plan.Step, i int, pause time.Duration) time.Duration {
	if _, waits := steps[i].Action.(*step.Await); i == 0 || waits {
		return 0
	}
	if before, ok := steps[i-1].Action.(*step.Await); !ok || before.Fired != "" {
		return 0
	}
	return pause
}

// endedBy returns the active faults that a step may end.
func (r *run) endedBy(st *plan.Step) []*stage.Entry {
	ledger := &r.stage.Ledger
	switch a := st.Action.(type) {
	case *step.Restart:
		return ledger.EndedBy(stage.ByRestart)
	case *step.Resume:
		return ledger.EndedBy(stage.ByResume)
	case *fault.Heal:
		if *a == fault.HealAll {
			return ledger.EndedBy(stage.ByHeal)
		}
		return slices.DeleteFunc(ledger.Open(), func(e *stage.Entry) bool { return e.Name != string(*a) })
	}
	return nil
}

// patienceOf returns how long a step may wait without progress. A request may come only once in each run of a suite.
func (r *run) patienceOf(st *plan.Step) time.Duration {
	within := st.Within.Or(r.o.System.Patience())
	if r.plan.BestEffort && r.commands != nil && r.commands.IsDrained() { // no pass will come
		return within
	}
	switch st.Action.(type) {
	case *fault.Request, *fault.Requests:
		return max(within, r.commands.SuiteRound())
	}
	return within
}
