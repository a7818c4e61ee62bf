package listdriver

import (
	"errors"
	"slices"

	"whitewater/internal/base/phrase"
	"whitewater/internal/check"
	"whitewater/internal/check/writes"
	"whitewater/internal/evidence/attempt"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

// mayHaveFault tells a warning that a fault can have caused from a remark about the whole run.
func mayHaveFault(w runfolder.Warning) bool {
	return (w.When != 0 || w.Until != 0) && w.Check != check.NameLoad
}

func (r *round) warnings() []runfolder.Warning {
	return slices.DeleteFunc(slices.Clone(r.checks.Warnings), func(w runfolder.Warning) bool { return !mayHaveFault(w) })
}

func textOf(w runfolder.Warning) string { return w.Check + ": " + phrase.Cut(w.Text, longestText) }

// isOdd reports whether its attempt has shown something that does not make it fail.
func (one *try) isOdd() bool {
	return one.judged != nil && slices.Contains([]attempt.Outcome{attempt.Odd, attempt.Lost, attempt.Wrong}, one.judged.Outcome)
}

// soften turns what has gone wrong into a warning.
func (r *round) soften() {
	result := &r.checks
	at := slices.IndexFunc(result.Findings, func(f check.Finding) bool { return f.Verdict == result.Verdict && f.Check == plan.FindRecovery })
	if at < 0 {
		at = slices.IndexFunc(result.Findings, func(f check.Finding) bool { return f.Verdict == result.Verdict })
	}
	const advice = ". Give its client a timeout; --faults=+forget makes this a failure"
	text := phrase.Cut(result.Findings[at].Summary, longestText-len(advice)) + advice
	result.Warnings = slices.Insert(result.Warnings, 0, runfolder.Warning{Check: plan.FindRecovery, Text: text, Until: shownAt(*result)})
	result.Verdict = check.Pass
	r.d.drop(r.others, afterTrouble())
	r.others = nil
}

// concludePassed takes the last round of a copy whose checks have passed.
func (r *round) concludePassed() (err error) {
	warned, late := r.attribute()
	for _, one := range slices.Clone(r.acted) {
		if o, isWarned := warned[one]; isWarned {
			err = errors.Join(err, r.warn(one, o))
			r.acted = slices.DeleteFunc(r.acted, func(other *try) bool { return other == one })
		}
	}
	suspects := r.acted
	if len(late) > 0 {
		r.acted = nil
	}
	err = errors.Join(err, r.survive())
	r.checks.Warnings = slices.DeleteFunc(r.checks.Warnings, func(w runfolder.Warning) bool { return mayHaveFault(w) || r.repeatsWrongResult(w) })
	switch {
	case len(late) == 0:
	case len(warned) > 0 || r.hadWrongResult(): // if it is not from those faults, it comes back
		r.d.drop(suspects, roundSpoilt(textOf(late[0])))
	default:
		r.checks.Warnings = append(late, r.checks.Warnings...)
		if len(suspects) > 0 {
			return errors.Join(err, r.searchWarning(suspects, late[0]))
		}
	}
	return errors.Join(err, r.run.Record(r.checks, nil))
}

// repeatsWrongResult reports whether a warning is about data on a copy where a test has already found wrong data.
func (r *round) repeatsWrongResult(w runfolder.Warning) bool {
	return w.Check == writes.NameLost && r.hadNewBug
}

// attribute returns the warning of each try that has one, and the warnings whose fault is not known.
func (r *round) attribute() (warned map[*try]outcome, late []runfolder.Warning) {
	warned = map[*try]outcome{}
	for _, one := range r.acted {
		if one.task.wrong != nil && one.judged != nil && !one.provesNothing() {
			warned[one] = wrongOnlyOnce(plan.FindCommand + ": " + one.task.wrong.Summary + "; that recurred on its system, but not on a new one")
		} else if one.isOdd() {
			warned[one] = oddAttempt(plan.FindCommand + ": " + judge.TextOf(*one.judged))
		}
	}
	for _, w := range r.warnings() {
		for _, when := range r.momentsOf(w) {
			one := r.causeOf(w, when)
			if _, hasWarning := warned[one]; one != nil && !hasWarning {
				warned[one] = checkWarned(textOf(w))
			} else if one == nil && !slices.Contains(late, w) {
				late = append(late, w)
			}
		}
	}
	return warned, late
}

// momentsOf returns each time at which a warning has happened; 0 stands for an unknown one.
func (r *round) momentsOf(w runfolder.Warning) []int64 {
	for _, f := range r.checks.Findings {
		isCounted := f.Count <= 1+len(f.Later) && len(f.More) <= len(f.Later)
		isItsFinding := f.Check == w.Check && f.When == w.When
		if isItsFinding && f.Kind != check.KindCommand && isCounted {
			return append([]int64{w.When}, f.Later...)
		}
	}
	return []int64{w.When, 0} // the judge names only its first
}

// causeOf returns the only try that can have caused a warning at a moment; nil if there are several.
func (r *round) causeOf(w runfolder.Warning, when int64) *try {
	mayBeOlder := r.rounds > 0 && w.Until != 0 // a checkpoint reads only some writes back
	if len(r.acted) == 1 && !mayBeOlder && !r.hadWrongResult() {
		return r.acted[0]
	}
	for _, one := range r.round {
		switch a := one.judged; {
		case a == nil:
		case a.Covers(when) && !slices.Contains(r.others, one):
			return one
		case len(a.Runs) > 0 && len(a.Runs[len(a.Runs)-1].Missing) > 0: // its work may have gone on during a later attempt
			return nil
		}
	}
	return nil
}

// warn settles a try with a warning, and ends the searches for one.
func (r *round) warn(one *try, o outcome) error {
	for s := one.task.search; s != nil; s = s.whole {
		s.isExplained = s.isExplained || s.isOfWarning()
	}
	if one.isOdd() {
		o.result.Origin = tracedTo(one, trial.Symptom{Check: plan.FindCommand}).Origin
	} else if wrong := one.task.wrong; wrong != nil {
		o.result.Origin = wrong.Origin
	}
	return r.keep(one, o)
}
