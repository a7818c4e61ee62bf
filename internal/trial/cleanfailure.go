package trial

import (
	"context"
	"errors"
	"maps"
	"os"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/step"
)

func (q *inquiry) lacksCleanFailure() bool {
	isOpen := q.Result.Verdict != check.Fail || (q.PassesOtherwise && q.Spec.Plan.BestEffort) // a list judges the other faults of such a run
	return q.err == nil && isOpen && q.record.Study.Complete && len(q.outcome.Uncontrolled) > 0
}

// failCleanly makes one control run for all failures of tests that lack one. It then judges the run again.
func (q *inquiry) failCleanly(ctx context.Context) error {
	open := q.outcome.Uncontrolled
	p, err := cleanPlan(q.Spec.Plan, open)
	if err != nil { // these rounds cannot stand alone, so the failures stay as they are judged
		return nil
	}
	s := q.Spec.beside(p, ".study").withPurpose("a control run, to see how a test fails if the request is lost before any work is done", q.Result)
	s.Experiment = &Experiment{Salt: -suite.MostRepeats - 1, Seek: open, Study: q.record.Study, IsControl: true}
	outcome, err := q.trials.runner.Run(ctx, s)
	if ctx.Err() != nil {
		return os.RemoveAll(s.Dir)
	}
	if err := errors.Join(err, os.RemoveAll(s.Dir)); err != nil {
		return err
	}
	k := q.lockStudied()
	defer k.mu.Unlock()
	if k.controls == nil {
		k.controls = map[string]suite.Control{}
	}
	record := q.record
	record.Controls = maps.Clone(k.controls)
	for i, answer := range outcome.Controls {
		record.Controls[open[i].Key()] = answer
		if answer != suite.Unlike { // otherwise the control of a later run may hit better
			k.controls[open[i].Key()] = answer
		}
	}
	return q.rejudge(ctx, record)
}

// cleanPlan returns the rounds of some sightings, as far as they had got. Their faults at requests leave no work half done.
func cleanPlan(p *plan.Plan, sightings []judge.FailedTest) (*plan.Plan, error) {
	clean, err := p.Checked() // a deep copy
	if err != nil {
		return nil, err
	}
	plan.Walk(clean.Timeline, func(st *plan.Step) {
		switch action := st.Action.(type) {
		case *fault.Request:
			makeClean(action, st)
		case *fault.Requests:
			for i := range action.Each {
				makeClean(&action.Each[i], st)
			}
		}
	})
	clean.BestEffort = true // a later step may find nothing to heal
	clean.KeepGoing = false
	rounds := plan.Rounds(clean)
	isBeyond := func(s judge.FailedTest) bool { return s.Round >= len(rounds) }
	if slices.ContainsFunc(sightings, isBeyond) || plan.HasStep(clean, func(st *plan.Step) bool { return st.Repeat != nil }) { // checkpoints were repeated
		return clean.Checked()
	}
	clean.Timeline = nil
	for i, steps := range rounds {
		needed := 0
		for _, s := range sightings {
			if s.Round == i {
				needed = max(needed, len(plan.Before(&plan.Plan{Timeline: steps}, s.Next).Timeline))
			}
		}
		if needed == 0 {
			continue
		}
		if len(clean.Timeline) > 0 {
			clean.Timeline = append(clean.Timeline, plan.Step{Action: step.NewCheckpoint()})
		}
		clean.Timeline = append(clean.Timeline, steps[:needed]...)
	}
	return clean.Checked()
}

// makeClean changes a fault of a step so that its callee gets nothing.
func makeClean(r *fault.Request, st *plan.Step) {
	seed := st.Seed()
	if r.MakeClean() {
		st.ID = seed // it picks the same nodes
		st.Effect = nil
	}
}
