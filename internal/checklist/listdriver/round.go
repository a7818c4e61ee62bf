package listdriver

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"time"

	"whitewater/internal/base/phrase"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
	"whitewater/internal/checklist/survey"
	"whitewater/internal/evidence/attempt"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

// longestText limits that of a result.
const longestText = 400

// Ended is a run that is over. Its caller has its folder, and the records of all runs.
type Ended interface {
	// Symptoms returns the failures of a result of this run, or else its doubts.
	Symptoms(runfolder.Result) []trial.Symptom
	// Named returns the faults that have hit a request with an identifier of a message, the likeliest first.
	Named(message string) []check.Fault
	// ResultOfKnown returns that of the run's only fault if the user knows all its symptoms.
	ResultOfKnown(first trial.Symptom) listed.Result
	// KeepFor keeps a copy of the run and a scenario for a fault, and adds their paths to its result.
	KeepFor(listed.Fault, *plan.Plan, listed.Result) (listed.Result, error)
	// BeginSearch returns from when the time for the search counts. "isOnly" says that no other failure is searched for.
	BeginSearch(isOnly bool) time.Time

	// The driver calls one of these last. Record counts the run as any other, so a failure of its result becomes a finding.
	Record(runfolder.Result, []trial.Doubt) error
	KeepFinding(listed.Fault, trial.Symptom) (cause string, _ error)
	Discard() error
}

// round is the last of a copy, after its checks.
type round struct {
	*Copy
	Look
	checks runfolder.Result // without what the attempts have shown
	acted  []*try           // those that it decides, and whose faults had acted before anything showed
	others []*try           // the rest of those that it decides
	run    Ended            // nil: the copy goes on
	timing Timing
}

func (c *Copy) roundOf(look Look) *round {
	r := &round{Copy: c, Look: look, checks: withoutAttempts(look)}
	shown := shownAt(r.checks)
	for _, one := range c.round {
		switch {
		case one.isHandedOn:
		case slices.ContainsFunc(look.Faults, func(f check.Fault) bool { return one.IsBehind(f) && f.From <= shown }):
			r.acted = append(r.acted, one)
		default:
			r.others = append(r.others, one)
		}
	}
	return r
}

// withoutAttempts returns the result as the checks alone have it.
func withoutAttempts(look Look) runfolder.Result {
	result := look.Result
	result.Findings = slices.DeleteFunc(slices.Clone(result.Findings), func(f check.Finding) bool {
		isUndecided := slices.ContainsFunc(look.Attempts, func(a attempt.Judged) bool { return a.To == f.When })
		return (judge.IsOfSuiteUnderFaults(f) || isUndecided) && judge.IsOfAttempt(look.Attempts, f.Check, f.When)
	})
	result.Warnings = slices.DeleteFunc(slices.Clone(result.Warnings), func(w runfolder.Warning) bool {
		return judge.IsOfAttempt(look.Attempts, w.Check, w.When)
	})
	if result.Verdict == check.Worst(look.Result.Findings) {
		result.Verdict = check.Worst(result.Findings)
	}
	return result
}

// shownAt returns when the first failure of a run came to light.
func shownAt(result runfolder.Result) int64 {
	shown := int64(math.MaxInt64)
	for _, f := range result.Findings {
		isFailure := f.Verdict == check.Fail || runfolder.IsDoubt(f)
		if isFailure && f.When != 0 && f.Verdict == result.Verdict {
			shown = min(shown, max(f.When, f.Seen))
		}
	}
	return shown
}

// isClean reports whether the copy is undamaged, and nothing of its record needs to be kept.
func (r *round) isClean() bool {
	return r.checks.Verdict == check.Pass && len(r.warnings()) == 0 && !slices.ContainsFunc(r.acted, (*try).isOdd)
}

// hadWrongResult reports whether a fault of the round has failed by itself, and so may explain whatever else has gone wrong.
func (r *round) hadWrongResult() bool {
	return slices.ContainsFunc(r.round, func(one *try) bool { return one.isHandedOn || !one.task.entry.isOpen() })
}

// hasFinding reports whether one of those is a finding by now.
func (r *round) hasFinding() bool {
	return slices.ContainsFunc(r.round, func(one *try) bool {
		return one.task.entry.Standing == listed.Failed && (one.isHandedOn || one.task.Standing == listed.Untried)
	})
}

// End concludes the last round of the copy.
func (c *Copy) End(run Ended, look Look, timing Timing) error {
	d := c.d
	d.hasOneRound = d.hasOneRound || look.ChecksWrite
	c.leave()
	c.readAttempts(look)
	r := c.roundOf(look)
	r.run = run
	r.timing = timing
	err := errors.Join(r.conclude(), d.closeSearches(false))
	c.addFollowUps(look)
	err = errors.Join(err, d.closeSearches(false)) // a failed fault ends its other tasks
	d.update()
	return err
}

func (r *round) conclude() error {
	r.concludeKnown()
	r.soften()
	isInDoubt := runfolder.KindOfUnknown(r.checks) == runfolder.InDoubt
	isDoubtOfSystem := isInDoubt && !r.checks.Starved && !judge.NeedsLongerWatch(r.checks)
	hasGoneWrong := r.checks.Verdict == check.Fail || isDoubtOfSystem
	hasOwnFailure := r.checks.Verdict == check.Fail && len(r.acted) > 0 && !r.hasFinding()
	switch {
	case r.isAlone && r.d.hasFailed(r.round[0]):
		return r.confirm()
	case r.mayNeedRace():
		r.round[0].task.retry(listed.Result{})
		return r.run.Discard()
	case r.checks.Verdict == check.Pass:
		return r.concludePassed()
	case r.hadWrongResult() && !hasOwnFailure:
		releaseAll(r.acted, r.others)
		return r.run.Discard()
	case hasGoneWrong && len(r.acted) > 0 && r.isAlone:
		return r.confirm()
	case hasGoneWrong && len(r.acted) > 0:
		releaseAll(r.others)
		return r.searchFailure()
	}
	return r.concludeUnjudged(hasGoneWrong || isInDoubt || trial.FailedToStart(r.checks))
}

// mayNeedRace reports whether a wrong result did not recur in its first try on a new system.
func (r *round) mayNeedRace() bool {
	isFirstTry := r.isAlone && r.round[0].task.wrong != nil && r.round[0].task.tries == 0
	return isFirstTry && (r.checks.Verdict == check.Pass || r.onlyTest != "")
}

// concludeUnjudged takes a round that proves nothing, or that has gone wrong before its faults.
func (r *round) concludeUnjudged(hasTrouble bool) error {
	unjudged := listed.Result{Standing: listed.Unjudged, Text: phrase.Cut(r.checks.Summary, longestText)}
	for _, one := range r.acted {
		one.task.retry(unjudged)
	}
	for _, one := range r.others {
		if hasTrouble {
			one.task.retry(unjudged)
		} else {
			r.retryMissed(one)
		}
	}
	if !hasTrouble && len(r.acted) == 0 && len(r.others) > 0 {
		return r.run.Discard()
	}
	return r.run.Record(r.checks, nil)
}

func releaseAll(lists ...[]*try) {
	for _, one := range slices.Concat(lists...) {
		one.task.release()
	}
}

// survive concludes the tries of a round that has passed.
func (r *round) survive() {
	for _, one := range slices.Concat(r.acted, r.others) {
		hasMetWholeSuite := one.Test != "" && one.judged != nil && one.judged.Test == ""
		switch {
		case r.wasStuckBefore(one):
			one.task.release()
		case one.judged != nil && one.judged.Outcome == attempt.Undecided:
			one.task.retry(listed.Result{Standing: listed.Unjudged, Text: "the suite did not pass between its runs with this fault: raise `recovery`"})
		case hasMetWholeSuite && one.Nth != one.task.pick().InSuite: // it has hit another test
			one.task.needsSuite = true
			one.task.release()
		case !slices.ContainsFunc(r.Faults, one.IsMadeBy), one.IsAttempt() && (one.judged == nil || one.judged.Outcome == attempt.Missed):
			r.retryMissed(one)
		default:
			one.task.settle(listed.Result{Standing: listed.Survived})
		}
	}
}

// wasStuckBefore reports whether an earlier fault of the round may have kept the attempt of a try from getting anywhere.
func (r *round) wasStuckBefore(one *try) bool {
	if !one.isStuck() || !one.provesNothing() {
		return false
	}
	hasHit := slices.ContainsFunc(one.judged.Runs, func(run attempt.Run) bool { return run.Hit && run.AfterPass })
	return !hasHit && one != r.round[0]
}

// retryMissed takes a try whose fault has met nothing.
func (r *round) retryMissed(one *try) {
	t := one.task
	o := listed.Result{Standing: listed.Unjudged}
	switch {
	case one.Kind == listed.Series && one.Test != "" && t.wrong == nil: // the suite may make the request more often
		t.needsSuite = true
		t.release()
		return
	case t.isOptional(), t.tries > 0 && r.isSiteByChance(one):
		o = listed.Result{Standing: listed.NotApplicable, Text: "the system gave it no chance"}
	case t.isLastTry() && r.isShadowed(one):
		t.release()
		return
	case one.Aim.Then == "":
		o.Text = "the step could not be carried out: " + cmp.Or(r.checks.Steps.FirstSkipped, "it had no effect")
	case len(r.Faults) > 0 && r.Source.Survey.CameSince(one.Fault, r.Faults[0].From):
		o.Text = "no such request came while the fault waited for one: let the tests make it more often"
	default:
		o.Text = "this request has stopped coming: let each run of the tests cause it, for example with new data"
	}
	if !one.IsAttempt() && one.Subject == listed.OfConnections {
		t.entry.Fault = survey.Retargeted(r.Source, one.Fault)
	}
	t.retry(o)
}

// isSiteByChance reports whether the request of a try may have fallen within its call only by chance: it is also background work, or
// tests run at the same time.
func (r *round) isSiteByChance(one *try) bool {
	return one.task.Site.IsInCall() && slices.ContainsFunc(one.task.entry.tasks, func(other *task) bool {
		return other.Site.Request == one.Site.Request && !other.Site.IsInCall()
	})
}

// isShadowed reports whether an earlier fault of the round has hit the same link. After one failure, a caller may avoid its callee for long.
func (r *round) isShadowed(one *try) bool {
	return slices.ContainsFunc(r.round[:slices.Index(r.round, one)], func(earlier *try) bool {
		return earlier.Place == one.Place && slices.ContainsFunc(r.Faults, earlier.IsBehind)
	})
}
