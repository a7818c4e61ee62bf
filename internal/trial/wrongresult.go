package trial

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
)

func (q *inquiry) hasWrongResult() bool {
	return q.err == nil && q.Result.Verdict != check.Fail && q.record.Study.Complete && len(q.outcome.Wrong) > 0
}

// repeatWrongResults runs the plan again until one of its wrong results is confirmed, or none will be. It then judges the run again.
func (q *inquiry) repeatWrongResults(ctx context.Context) error {
	k := q.lockStudied()
	defer k.mu.Unlock()
	wrong := q.outcome.Wrong
	record := suite.Record{Study: q.record.Study, Repeats: map[string]suite.Repeats{}, Controls: q.record.Controls}
	for _, w := range wrong {
		record.Repeats[w.Form()] = k.confirmed[w.Form()]
	}
	isOpen := func(w judge.Sighting) bool { return !record.Repeats[w.Form()].AreEnough(record.Study) }
	isConfirmed := func(w judge.Sighting) bool { return record.Repeats[w.Form()].Confirm(record.Study) }
	for n := 1; slices.ContainsFunc(wrong, isOpen) && !slices.ContainsFunc(wrong, isConfirmed) && ctx.Err() == nil; n++ {
		next := wrong[slices.IndexFunc(wrong, isOpen)]
		purpose := fmt.Sprintf("repeat %d, to see whether a test gets its wrong result again", n)
		s := q.Spec.beside(roundsFor(q.Spec.Plan, lastInRound(wrong, next.Round), record.Repeats[next.Form()]), ".study").withPurpose(purpose, q.Result)
		s.Experiment = &Experiment{Salt: -n, Seek: wrong, Study: record.Study}
		if err := errors.Join(q.seek(ctx, s, record.Repeats), os.RemoveAll(s.Dir)); err != nil {
			return err
		}
	}
	if k.confirmed == nil {
		k.confirmed = map[string]suite.Repeats{}
	}
	for _, w := range wrong {
		if isConfirmed(w) {
			k.confirmed[w.Form()] = record.Repeats[w.Form()]
		}
	}
	return q.rejudge(ctx, record)
}

func lastInRound(all []judge.Sighting, round int) (last judge.Sighting) {
	for _, s := range all {
		if s.Round == round {
			last = s
		}
	}
	return last
}

// roundsFor returns the round of a wrong result as far as it had got, and after a miss all rounds up to it.
func roundsFor(p *plan.Plan, w judge.Sighting, earlier suite.Repeats) *plan.Plan {
	if w.Round >= len(plan.Rounds(p)) || plan.HasStep(p, func(st *plan.Step) bool { return st.Repeat != nil }) { // checkpoints were repeated
		return p
	}
	if earlier.Missed > 0 {
		return plan.OnlyRounds(p, 0, w.Round)
	}
	return plan.Before(plan.OnlyRounds(p, w.Round, w.Round), w.Next)
}

// seek makes one repeat, and counts for each wrong result whether it has recurred.
func (q *inquiry) seek(ctx context.Context, s Spec, all map[string]suite.Repeats) error {
	outcome, err := q.trials.runner.Run(ctx, s)
	if ctx.Err() != nil {
		return nil
	}
	if err != nil {
		return err
	}
	for i, w := range s.Experiment.Seek {
		repeats := all[w.Form()]
		if outcome.Tries[i] == 0 {
			repeats.Missed++
		} else {
			repeats.Recurred = append(repeats.Recurred, outcome.Tries[i])
		}
		all[w.Form()] = repeats
	}
	return nil
}
