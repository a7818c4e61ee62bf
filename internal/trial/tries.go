package trial

import (
	"context"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/judge"
	"whitewater/internal/runfolder"
)

// DefaultTries is the usual maximum number of tries.
const DefaultTries = 5

// Tries are the terms on which a scenario may run again, as a new try with its own folder and report.
type Tries struct {
	Most int
	// Judgeable says that the scenario usually reaches a verdict, because it is in the catalogue or plants a bug.
	Judgeable bool
	// Next is called with a try that has ended, and returns the next one.
	Next func(ended Case) Spec
}

// KeepsSeed reports whether the next try must make the same random choices. It decides on a failure that others could miss.
func (c Case) KeepsSeed() bool { return judge.NeedsLongerWatch(c.Result) }

// mayTryAgain reports whether the run is unknown, another could tell more, and a try is left.
func (q *inquiry) mayTryAgain() bool {
	r := q.Result
	if slices.ContainsFunc(r.Faults, missedByMisspelling) {
		return false
	}
	isOpen := r.Verdict == check.Unknown && !r.Interrupted && !r.Unproven && r.Control == nil
	return isOpen && q.terms.Tries != nil && q.Spec.Try < q.terms.Tries.Most
}

// missedByMisspelling reports whether a fault misspells its method, so that it would miss in every try.
func missedByMisspelling(f check.Fault) bool {
	return f.UnseenMethod != nil && f.UnseenMethod.Correction() != ""
}

func (q *inquiry) hasTaught() bool {
	checkWrote := func(f check.Finding) bool { return f.Kind == runfolder.AboutCheckThatWrote }
	return q.mayTryAgain() && (judge.NeedsLongerWatch(q.Result) || slices.ContainsFunc(q.Result.Findings, checkWrote))
}

func (q *inquiry) wasStarved() bool { return q.mayTryAgain() && q.Result.Starved }

func (q *inquiry) usuallyHasVerdict() bool {
	recurs := func(d Doubt) bool { return d.Outcome() == runfolder.Recurs }
	return q.mayTryAgain() && q.terms.Tries.Judgeable && !slices.ContainsFunc(q.Doubts, recurs)
}

func (q *inquiry) tryAgain(ctx context.Context) (err error) {
	q.Case, err = q.trials.Run(ctx, q.terms.Tries.Next(q.Case))
	q.Doubts = q.trials.doubtsOf(q.Result)
	return err
}
