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
	needsRun := func(one *try) bool {
		_, needs := one.task.resultWithRun(concludeTry(r.factsOf(one)))
		return needs
	}
	return r.hasPassedCleanly() && !slices.ContainsFunc(r.acted, (*try).isOdd) && !slices.ContainsFunc(slices.Concat(r.acted, r.others), needsRun)
}

func (r *round) hasPassedCleanly() bool {
	return r.checks.Verdict == check.Pass && len(r.warnings()) == 0
}

// summary says what the checks of the round have found.
func (r *round) summary() string { return phrase.Cut(r.checks.Summary, longestText) }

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

// conclude does what follows from the conclusion of the round.
func (r *round) conclude() error {
	conclusion := concludeRound(r.facts())
	r.concludeKnown()
	switch conclusion {
	case roundOnlyWarns:
		r.soften()
		return r.concludePassed()
	case roundConfirms:
		return r.confirm()
	case roundNeedsSecond:
		r.d.decide(r.round[0].task, notConfirmedYet())
		return r.run.Discard()
	case roundPassed:
		return r.concludePassed()
	case roundIsSpoilt:
		r.d.drop(slices.Concat(r.acted, r.others), roundSpoilt(r.summary()))
		return r.run.Discard()
	case roundIsBisected:
		r.d.drop(r.others, afterTrouble())
		return r.searchFailure()
	}
	return r.concludeUnjudged(conclusion == roundHasTrouble)
}

func (r *round) facts() roundFacts {
	f := roundFacts{
		checkpoint:     checkpointOf(r.checks),
		hasActed:       len(r.acted) > 0,
		isAlone:        r.isAlone,
		hadOneTest:     r.onlyTest != "",
		hadWrongResult: r.hadWrongResult(),
		hasFinding:     r.hasFinding(),
	}
	isInDoubt := runfolder.KindOfUnknown(r.checks) == runfolder.InDoubt && !r.checks.Starved
	isTroubled := f.checkpoint == checksFailed || isInDoubt
	f.onlyWarns = isTroubled && f.hasActed && r.acted[0].OnlyWarns // such faults have a copy of their own
	if r.isAlone {
		suspect := r.round[0]
		f.isWrongAgain = r.d.hasFailed(suspect)
		f.isFirstConfirm = suspect.task.wrong != nil && suspect.task.tries == 0
	}
	return f
}

func checkpointOf(checks runfolder.Result) checkpoint {
	isInDoubt := runfolder.KindOfUnknown(checks) == runfolder.InDoubt
	switch {
	case checks.Verdict == check.Pass:
		return checksPassed
	case checks.Verdict == check.Fail:
		return checksFailed
	case isInDoubt && !checks.Starved && !judge.NeedsLongerWatch(checks):
		return systemInDoubt
	case isInDoubt:
		return hostInDoubt
	case trial.FailedToStart(checks):
		return failedToStart
	}
	return checksAreBlind
}

// concludeUnjudged takes a round that proves nothing, or that has gone wrong before its faults.
func (r *round) concludeUnjudged(hasTrouble bool) error {
	unjudged, missed := r.acted, r.others
	if hasTrouble {
		unjudged = slices.Concat(r.acted, r.others)
		missed = nil
	}
	o := roundWithoutVerdict(r.summary())
	if len(r.acted) == 0 && r.checks.Verdict == check.Fail {
		o = troubleBeforeFaults(r.summary())
	}
	r.d.tellOfDropped(unjudged, o)
	err := r.keepAll(unjudged, o)
	for _, one := range missed {
		err = errors.Join(err, r.decideTry(one, tryFacts{miss: r.missOf(one)}))
	}
	if len(unjudged) == 0 && len(missed) > 0 {
		return errors.Join(err, r.run.Discard())
	}
	return errors.Join(err, r.run.Record(r.checks, nil))
}

// survive concludes the tries of a round that has passed.
func (r *round) survive() (err error) {
	for _, one := range slices.Concat(r.acted, r.others) {
		err = errors.Join(err, r.decideTry(one, r.factsOf(one)))
	}
	return err
}

// decideTry gives a try its outcome. A fault at connections that has missed aims at another request next time.
func (r *round) decideTry(one *try, f tryFacts) error {
	o := concludeTry(f)
	hasMissed := f.miss != nil && o.effect == retries
	if hasMissed && !one.IsAttempt() && one.Subject == listed.OfConnections {
		one.task.entry.Fault = survey.Retargeted(r.Source, one.Fault)
	}
	return r.keep(one, o)
}

func (r *round) factsOf(one *try) tryFacts {
	a := one.judged
	hasMetWholeSuite := one.Test != "" && a != nil && a.Test == ""
	f := tryFacts{
		wasStuckBefore: r.wasStuckBefore(one),
		isUndecided:    a != nil && a.Outcome == attempt.Undecided,
		hitAnotherTest: hasMetWholeSuite && one.Nth != one.task.pick().InSuite,
	}
	hasMissedAttempt := one.IsAttempt() && (a == nil || a.Outcome == attempt.Missed)
	if hasMissedAttempt || !slices.ContainsFunc(r.Faults, one.IsMadeBy) {
		f.miss = r.missOf(one)
	}
	return f
}

// wasStuckBefore reports whether an earlier fault of the round may have kept the attempt of a try from getting anywhere.
func (r *round) wasStuckBefore(one *try) bool {
	if !one.isStuck() || !one.provesNothing() {
		return false
	}
	hasHit := slices.ContainsFunc(one.judged.Runs, func(run attempt.Run) bool { return run.Hit && run.AfterPass })
	return !hasHit && one != r.round[0]
}

func (r *round) missOf(one *try) *missFacts {
	t := one.task
	f := &missFacts{
		isSeriesInOneTest: one.Kind == listed.Series && one.Test != "" && t.wrong == nil,
		isOptional:        t.isOptional() || (t.tries > 0 && r.isSiteByChance(one)),
		isShadowed:        t.isLastTry() && r.isShadowed(one),
	}
	if one.Aim.Then == "" {
		f.notMade = cmp.Or(r.checks.Steps.FirstSkipped, "it had no effect")
	} else {
		f.stillComes = len(r.Faults) > 0 && r.Source.Survey.CameSince(one.Fault, r.Faults[0].From)
	}
	return f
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
