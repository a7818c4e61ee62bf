package trial

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync"

	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
)

func (q *inquiry) hasWrongResult() bool {
	return q.err == nil && q.Result.Verdict != check.Fail && q.record.Study.Complete && len(q.outcome.Wrong) > 0
}

// repeatWrongResults runs the plan again until one of its wrong results is confirmed, or none will be. It then judges the run again.
func (q *inquiry) repeatWrongResults(ctx context.Context) error {
	wrong := q.outcome.Wrong
	turn := q.turnFor(wrong[0].Form())
	q.lock(turn)
	defer turn.Unlock()
	k := q.lockStudied()
	record := suite.Record{Study: q.record.Study, Repeats: map[string]suite.Repeats{}, Controls: q.record.Controls}
	for _, w := range wrong {
		record.Repeats[w.Form()] = k.confirmed[w.Form()]
	}
	k.mu.Unlock()
	isOpen := func(w judge.FailedTest) bool { return !record.Repeats[w.Form()].AreEnough(record.Study) }
	isConfirmed := func(w judge.FailedTest) bool { return record.Repeats[w.Form()].Confirm(record.Study) }
	for n := 1; slices.ContainsFunc(wrong, isOpen) && !slices.ContainsFunc(wrong, isConfirmed) && ctx.Err() == nil; n++ {
		next := wrong[slices.IndexFunc(wrong, isOpen)]
		purpose := fmt.Sprintf("repeat %d, to see whether a test gets its wrong result again", n)
		s := q.Spec.beside(roundsFor(q.Spec.Plan, inRound(wrong, next.Round), record.Repeats[next.Form()]), ".study").withPurpose(purpose, q.Result)
		s.Experiment = &Experiment{Salt: -n, Seek: wrong, Study: record.Study}
		if err := errors.Join(q.seek(ctx, s, record.Repeats), os.RemoveAll(s.Dir)); err != nil {
			return err
		}
	}
	q.lock(&k.mu)
	defer k.mu.Unlock()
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

// turnFor returns the lock for the repeats of a form.
func (q *inquiry) turnFor(form string) *sync.Mutex {
	k := q.lockStudied()
	defer k.mu.Unlock()
	if k.repeating == nil {
		k.repeating = map[string]*sync.Mutex{}
	}
	if k.repeating[form] == nil {
		k.repeating[form] = new(sync.Mutex)
	}
	return k.repeating[form]
}

func inRound(all []judge.FailedTest, round int) []judge.FailedTest {
	return slices.DeleteFunc(slices.Clone(all), func(s judge.FailedTest) bool { return s.Round != round })
}

// roundsFor returns the part of a round in which its wrong results came, and after a miss all rounds up to it.
func roundsFor(p *plan.Plan, wrong []judge.FailedTest, earlier suite.Repeats) *plan.Plan {
	w := wrong[len(wrong)-1]
	if w.Round >= len(plan.Rounds(p)) || plan.HasStep(p, func(st *plan.Step) bool { return st.Repeat != nil }) { // checkpoints were repeated
		return p
	}
	if earlier.Missed > 0 {
		return plan.OnlyRounds(p, 0, w.Round)
	}
	round := plan.Before(plan.OnlyRounds(p, w.Round, w.Round), w.Next)
	return plan.Without(round, func(st plan.Step) bool {
		list, isList := st.Action.(*fault.Requests) // its faults end by themselves, so no other step needs it
		return p.BestEffort && isList && !list.InFirstStart() && slices.Contains(wrong[0].Over, st.Name)
	})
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
