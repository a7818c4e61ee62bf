package attempt

import (
	"cmp"
	"slices"
	"strings"

	"whitewater/internal/base/phrase"
	"whitewater/internal/evidence/suite"
)

// Outcome is what an attempt has shown.
type Outcome string

// The outcomes.
const (
	Missed     Outcome = "missed"     // its request did not come
	Undecided  Outcome = "undecided"  // a run that it needs could not be made
	Unreadable Outcome = "unreadable" // a test has failed, and its calls cannot be read, so only calibration can tell why
	Unnoticed  Outcome = "unnoticed"  // no test has failed because of it
	Reported   Outcome = "reported"   // tests have only failed on an error
	Late       Outcome = "late"       // a test has given up waiting, and all work was done in time
	Lost       Outcome = "lost"       // a test has given up waiting for work that was never done
	Odd        Outcome = "odd"        // a test has failed in a way that proves no bug, but deserves a look
	Wrong      Outcome = "wrong"      // a test has got a wrong result twice with the fault, and in no control
)

// CalmRuns is how often the suite runs without a fault to show that a test is flaky.
const CalmRuns = 5

// mostRepeats is how often a fault is made again until its failure recurs.
const mostRepeats = 3

// Verdict is the outcome of an attempt with its reasons.
type Verdict struct {
	Outcome  Outcome
	Run      Run             // the one with the fault that counts
	Failures []suite.Failure // that the outcome is about
	Why      string          // for Lost, Odd and Wrong
	// Needs is the run that can still change the outcome; "": none.
	Needs Role
}

// Judged is a record with its verdict.
type Judged struct {
	Record
	Verdict
}

// OfTests says what the tests have made of the fault; "" if none has noticed it.
func (v Verdict) OfTests() string {
	const longest = 200
	if v.Outcome == Unnoticed || v.Outcome == Missed {
		return ""
	}
	if len(v.Failures) == 0 {
		return v.Run.WhyNoResult()
	}
	tests := phrase.AndMore(cmp.Or(v.Failures[0].Test, "the suite"), len(v.Failures)-1)
	switch v.Outcome {
	case Reported:
		return tests + " got an error"
	case Late:
		return tests + " gave up waiting"
	}
	return phrase.Cut(v.Failures[0].String(), longest)
}

func (v Verdict) is(o Outcome, why string) Verdict {
	v.Outcome = o
	v.Why = why
	return v
}

func (v Verdict) needs(role Role) Verdict {
	v.Needs = role
	return v
}

// without drops the failures that a control has, too.
func (v Verdict) without(has func(suite.Failure) bool) Verdict {
	v.Failures = slices.DeleteFunc(slices.Clone(v.Failures), has)
	return v
}

// or returns another verdict if no failure is left.
func (v Verdict) or(other Verdict) Verdict {
	if len(v.Failures) == 0 {
		return other
	}
	return v
}

// Decide returns the verdict so far. "calm" has the suite's runs without faults from before the attempt.
func (r Record) Decide(calm suite.Study) Verdict {
	r, calm = r.migrated().withStableNames(calm)
	calm = calm.With(r.CalmTries())
	faulty := r.ownRuns()
	if len(faulty) == 0 {
		return Verdict{Outcome: Undecided, Needs: Faulty}
	}
	v := r.atFirstSight(faulty[0], calm)
	if v.Needs != "" || v.Run.Try.IsEmpty || (v.Outcome != Wrong && v.Outcome != Odd) {
		return v
	}
	return r.confirm(v, faulty[1:])
}

// ownRuns returns those with the fault that count.
func (r Record) ownRuns() []Run {
	faulty := r.runsAs(Faulty)
	if len(faulty) > 0 && faulty[0].mayHaveInherited() {
		return faulty[1:]
	}
	return faulty
}

// control returns the first run in a role. If that is still to be made, it returns an empty run and the role.
func (r Record) control(role Role) (run Run, missing Role) {
	all := r.runsAs(role)
	if len(all) == 0 {
		return Run{}, role
	}
	return all[0], ""
}

// withStableNames takes a failure that has come again in another test, as under a random order or with random names.
// In all runs, it then gets the name that it had first.
func (r Record) withStableNames(calm suite.Study) (Record, suite.Study) {
	faulty := r.ownRuns()
	hasMoved := func(again Run) bool {
		isAtSameCall := again.Hit && again.Evidence.Call == faulty[0].Evidence.Call
		return isAtSameCall && again.Try.HasMoved(faulty[0].Try.Failures)
	}
	if r.Action == "" || !slices.ContainsFunc(faulty, hasMoved) {
		return r, calm
	}
	first := faulty[0].Try.Failures
	calm.Calm = slices.Clone(calm.Calm)
	for i, t := range calm.Calm {
		calm.Calm[i] = t.WithNamesOf(first)
	}
	return r.withRuns(func(run *Run) { run.Try = run.Try.WithNamesOf(first) }), calm
}

// WhyNoResult describes a run in which no test has passed or failed.
func (run Run) WhyNoResult() string {
	if run.Try.IsEmpty {
		return "the suite reported no test"
	}
	return "the suite did not end"
}

// mayHaveInherited reports whether what has gone wrong in a run may be due to the attempt before it.
func (run Run) mayHaveInherited() bool {
	isExplained := run.Hit && len(run.Refusals) > 0
	return run.IsDisturbed || (!run.AfterPass && !run.Passed && !isExplained)
}

// atFirstSight goes by what the client was told. It returns Wrong or Odd for what further controls must bear out.
func (r Record) atFirstSight(run Run, calm suite.Study) Verdict {
	v := Verdict{Run: run, Failures: calm.Unusual(run.Try)}
	wasKilled := !run.Passed && !run.Try.HasFailed()
	switch {
	case !run.Hit:
		return v.is(Missed, "")
	case run.IsDisturbed:
		return v.is(Undecided, "")
	case run.Try.IsEmpty && (len(run.Refusals) == 0 || run.Try.SkippedCount == 0): // tests may skip themselves after an error
		return v.is(Odd, "so nothing has judged this fault")
	case !wasKilled && len(v.Failures) == 0:
		return v.is(Unnoticed, "")
	case !run.Try.Legible && !run.IsUnreadApart:
		return v.is(Unreadable, "")
	case len(run.Refusals) > 0 && run.Repeated == "":
		return r.afterError(v, calm)
	case wasKilled:
		return v.lateOrLost()
	case run.Repeated != "" || run.Rejection != "":
		return r.afterOtherAnswer(v, calm)
	}
	return v.is(Wrong, cmp.Or(run.Unexplained, phrase.WithoutError))
}

// confirm takes the failures from v that mere slowness causes, too. The others must recur.
func (r Record) confirm(v Verdict, repeats []Run) Verdict {
	for _, slow := range r.delaysOf(v.Run) {
		control, missing := r.control(slow.role)
		rest := v.without(control.Try.Shows)
		switch {
		case missing != "":
			return v.is(Undecided, "").needs(missing)
		case len(rest.Failures) == 0 && slices.ContainsFunc(v.Failures, suite.Failure.LacksCause):
			return v.is(Odd, "it also fails if a service is merely slow: turn reruns off to tell these apart")
		case len(rest.Failures) == 0:
			return slow.explain(v)
		case !control.isWhole(), v.Run.Evidence.IsSeries && v.Run.Try.HasWaited(): // a series delays work at many places
			rest = rest.is(Odd, "no control could show whether it has only waited too briefly")
		}
		v = rest
	}
	return r.byRecurrence(v, repeats)
}

// slowness is a control in which nothing breaks, with the verdict on tests that fail in it too.
type slowness struct {
	role    Role
	explain func(Verdict) Verdict
}

func (r Record) delaysOf(run Run) (all []slowness) {
	if run.Slowed.Call != "" {
		all = append(all, slowness{SlowCall, Verdict.late})
	}
	if r.HasJobs || run.IsOfJob {
		all = append(all, slowness{Stalled, Verdict.lateOrLost})
	}
	return all
}

func (v Verdict) late() Verdict { return v.is(Late, "") }

func (v Verdict) lateOrLost() Verdict {
	if v.Run.WasDoneInTime {
		return v.is(Odd, "the work was done while it still waited, but more often than usual")
	}
	if len(v.Run.Missing) == 0 || v.Run.Evidence.IsSeries { // every queue gives up at some point
		return v.late()
	}
	return v.is(Lost, "this work was not done within the time for recovery: "+strings.Join(v.Run.Missing, ", "))
}

// byRecurrence keeps the failures that the last repeat of the fault has, too.
func (r Record) byRecurrence(v Verdict, repeats []Run) Verdict {
	if len(repeats) == 0 {
		return v.is(Undecided, "").needs(Faulty)
	}
	last := repeats[len(repeats)-1]
	recurring := v.without(func(f suite.Failure) bool { return !last.Hit || !last.Try.Has(f) })
	return recurring.or(r.unconfirmed(v, repeats))
}

// unconfirmed gives a failure further chances once it has proved to be no flake. Jobs can overtake each other, so a fault may hit another.
func (r Record) unconfirmed(v Verdict, repeats []Run) Verdict {
	v = v.is(Odd, "but that did not recur with the same fault")
	switch {
	case len(r.runsAs(Calm)) < CalmRuns:
		return v.needs(Calm)
	case len(repeats) < mostRepeats:
		return v.needs(Faulty)
	case !slices.ContainsFunc(repeats, func(run Run) bool { return run.Hit }):
		return v.is(Odd, "but its request did not come again, so that could not be confirmed")
	}
	return v
}
