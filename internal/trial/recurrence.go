package trial

import (
	"context"
	"fmt"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/testcmd"
)

const (
	// A finding in doubt must recur in one of so many repeats of its plan. Many bugs depend on timing, so one repeat is too few.
	repeatsOfDoubt = 2
	// A finding that the host's trouble excuses must recur in each of so many repeats. On a busy host, it often recurs once by chance.
	repeatsOfHostDoubt = 3
)

// Doubt is a failure that an excuse has made unknown, and what the repeats of its plan have shown.
type Doubt struct {
	Symptom
	Excuse            string
	Repeats, Recurred int
}

// Outcome says what is known about a doubt so far.
func (d Doubt) Outcome() runfolder.Recurrence {
	ofHost := judge.BlamesHost(d.Excuse)
	switch {
	case ofHost && d.Recurred < d.Repeats:
		return runfolder.Noise
	case ofHost && d.Recurred == repeatsOfHostDoubt:
		return runfolder.Recurs
	case ofHost:
		return runfolder.NotRepeated
	case d.Recurred > 0:
		return runfolder.Recurs
	case d.Repeats == repeatsOfDoubt:
		return runfolder.Noise
	}
	return runfolder.NotRepeated
}

// doubtsOf lists the doubts of a run, each cause once. A run that has failed has none, because they often follow from its failure.
// A system that has never started has none about its start: repeats would only delay that news.
func (t *Trials) doubtsOf(result runfolder.Result) (all []Doubt) {
	if result.Verdict != check.Unknown || result.Interrupted {
		return nil
	}
	for _, f := range result.Findings {
		if !runfolder.IsDoubt(f) || (f.Check == plan.FindStart && !t.hasStarted.Load()) {
			continue
		}
		d := Doubt{Symptom: SymptomOf(f), Excuse: f.Excuse}
		if !slices.ContainsFunc(all, func(other Doubt) bool { return d.Is(other.Identity) }) {
			all = append(all, d)
		}
	}
	return all
}

// recursIn ignores the excuses: a finding gets the first that applies, and that may differ between runs.
func (d Doubt) recursIn(doubts []Doubt) bool {
	return slices.ContainsFunc(doubts, func(other Doubt) bool { return SameFailure(other.Symptom, d.Identity) })
}

func (q *inquiry) needsRepeat(d Doubt) bool {
	isSpared := q.terms.Spares != nil && q.terms.Spares(d)
	return d.Outcome() == runfolder.NotRepeated && !isSpared
}

// isInDoubt leaves out a scenario that expects a failure, because its next try can show that.
func (q *inquiry) isInDoubt() bool {
	hasTries := q.terms.Tries == nil || q.mayTryAgain()
	return hasTries && q.Spec.Plan.ExpectFail == nil && slices.ContainsFunc(q.Doubts, q.needsRepeat)
}

// repeatDoubts repeats the plan until each doubt has recurred or has turned out to be noise, or a repeat fails.
func (q *inquiry) repeatDoubts(ctx context.Context) error {
	whole := q.Spec.Plan
	if judge.IsUnconfirmed(q.Result) { // with the stride, its finding would recur, although that shows nothing
		whole = plan.WithExactSkips(whole)
	}
	tried := whole
	if q.terms.LastRoundFirst {
		last := len(plan.Rounds(whole)) - 1
		tried = plan.OnlyRounds(whole, last, last)
	}
	for n := 1; slices.ContainsFunc(q.Doubts, q.needsRepeat) && q.hasTime(ctx); n++ {
		repeat, hasFailed, err := q.repeatInPlace(ctx, q.repeatOf(tried, n), ofEachRun(), ".first")
		switch {
		case hasFailed:
			q.Spec.Plan = tried
			return err
		case ctx.Err() != nil || repeat.Result.Interrupted:
			return nil
		case testcmd.IsUnfitSuite(err): // it has passed in the first run, so it is only flaky
			return nil
		case err != nil:
			return err
		}
		again := q.trials.doubtsOf(repeat.Result)
		isMissed := func(d Doubt) bool { return q.needsRepeat(d) && !d.recursIn(again) }
		if tried != whole && slices.ContainsFunc(q.Doubts, isMissed) { // that doubt may need the earlier rounds
			tried = whole
			continue
		}
		if tried != whole {
			whole = tried
			q.Spec.Plan = tried
		}
		q.countRepeat(again)
	}
	return nil
}

func (q *inquiry) hasTime(ctx context.Context) bool {
	return ctx.Err() == nil && (q.terms.HasTime == nil || q.terms.HasTime())
}

func (q *inquiry) repeatOf(p *plan.Plan, n int) Spec {
	s := q.Spec.withPurpose(fmt.Sprintf("repeat %d, to see whether an unconfirmed failure recurs", n), q.Result)
	s.Plan = p
	return s
}

func (q *inquiry) countRepeat(again []Doubt) {
	for i, d := range q.Doubts {
		if !q.needsRepeat(d) {
			continue
		}
		q.Doubts[i].Repeats++
		if d.recursIn(again) {
			q.Doubts[i].Recurred++
		}
	}
}
