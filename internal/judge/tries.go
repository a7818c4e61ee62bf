package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

// tryOf returns the execution of a command that a finding is about: its bad end, or a false assertion of a last check or a suite.
func (r *run) tryOf(f check.Finding) (runfolder.Execution, bool) {
	var is func(runfolder.Execution) bool
	switch parts := strings.Split(f.Place.File, "/"); {
	case f.Check == plan.FindCommand && f.Kind == check.KindCommand:
		is = func(x runfolder.Execution) bool { return x.To == f.When && x.String() == f.Place.Code }
	case f.Check == plan.FindAssertions && len(parts) > 2 && parts[0] == runfolder.CommandsDir:
		is = func(x runfolder.Execution) bool { return x.Kind.IsLast() && x.StartName() == parts[2] }
	default:
		return runfolder.Execution{}, false
	}
	i := slices.IndexFunc(r.commands.Executions, is)
	if i < 0 {
		return runfolder.Execution{}, false
	}
	return r.commands.Executions[i], true
}

// triesOf returns the executions that have ended of the same command as one, and in the same round.
func (r *run) triesOf(one runfolder.Execution) (tries []runfolder.Execution) {
	for _, x := range r.commands.Executions {
		if x.Command == one.Command && x.Round == one.Round && x.To != 0 {
			tries = append(tries, x)
		}
	}
	return tries
}

func hasSucceeded(x runfolder.Execution) bool { return x.Outcome == runfolder.Succeeded }

// triedAgain explains a try after which another one decides. In a run that is still going on, that may not have begun.
func (r *run) triedAgain(f check.Finding) []trouble {
	x, found := r.tryOf(f)
	switch {
	case !found && r.course.Ending == "" && isOfLastCheck(f): // it has begun since the commands were read
	case !found || x.Kind.Drives():
		return nil
	case x.Outcome != runfolder.Tolerated && x.To != 0:
		return nil
	}
	return because("that is allowed, because a later try decides")
}

// notYetNoticed explains a try that came too early, and after which no other could follow.
func (r *run) notYetNoticed(f check.Finding) []trouble {
	x, found := r.tryOf(f)
	if !found || !x.Early {
		return nil
	}
	return because("but the system still had time to notice a forgotten connection: let the load use that connection before the last checks")
}

func isOfLastCheck(f check.Finding) bool {
	return strings.Contains(f.Place.File, "/"+string(runfolder.Eventually)) || strings.Contains(f.Place.File, "/"+string(runfolder.Finally))
}

// triesOfLastCheck returns all tries of the last check that a finding is about, and which of them it is about.
func (r *run) triesOfLastCheck(f check.Finding) (tries []runfolder.Execution, at int, found bool) {
	x, found := r.tryOf(f)
	if !found || !x.Kind.IsLast() || x.Suite || x.To == 0 {
		return nil, 0, false
	}
	tries = r.triesOf(x)
	return tries, slices.IndexFunc(tries, func(other runfolder.Execution) bool { return other.Number == x.Number }), true
}

// lostEvidence explains a failure of a last check whose tries differ, although the system may not have changed for better or worse.
func (r *run) lostEvidence(f check.Finding) []trouble {
	tries, at, found := r.triesOfLastCheck(f)
	if !found {
		return nil
	}
	x := tries[at]
	if passed, turn, flipped := turnToFailure(tries, at); flipped {
		return because(r.doubtLaterFailure(passed, turn, tries[len(tries)-1]))
	}
	if next := slices.IndexFunc(tries[at:], hasSucceeded); next > 0 {
		return because(r.doubtLaterPass(x, tries[at+next-1], tries[at+next]))
	}
	if x.Outcome == runfolder.Failed && at > 0 && tries[0].Removed > 0 && r.wasTriedEarly(tries[0]) {
		return because("but it had removed data in a try at which an earlier check was still waiting for the system")
	}
	return nil
}

// turnToFailure returns the last try before tries[at] that has passed, and the one after it.
func turnToFailure(tries []runfolder.Execution, at int) (passed, turn runfolder.Execution, found bool) {
	for i := at - 1; i >= 0; i-- {
		if hasSucceeded(tries[i]) {
			return tries[i], tries[i+1], true
		}
	}
	return passed, turn, false
}

// doubtLaterPass says why a pass does not refute an earlier failure; "" if it does. "before" is the try just before the pass.
func (r *run) doubtLaterPass(failed, before, passed runfolder.Execution) string {
	const remedy = "let the check only read, and keep what it reads"
	onlyRemoved := failed.Answers.Writes <= failed.Removed
	switch {
	case failed.Removed > 0 && (onlyRemoved || failed.Removed > 2*passed.Removed):
		return "a later try passed, but this one or a server had removed data, perhaps its evidence: " + remedy + "; best read only from the database"
	case passed.Idle && r.skippedBetween(before.To, passed.From):
		return "a later try passed, but only time had passed until then, so its evidence may have expired: " + remedy
	case passed.Idle && before.Answers.Writes > 0:
		return "a later try passed, but nothing except the check had acted until then: " + remedy
	}
	return ""
}

// doubtLaterFailure says why a check may fail only because it has run before, or because time was skipped; "" if nothing suggests that.
func (r *run) doubtLaterFailure(passed, turn, last runfolder.Execution) string {
	switch {
	case hasSucceeded(last):
		return ""
	case passed.Removed > 0:
		return "but an earlier try had passed, and had removed data"
	case !turn.Idle && turn.Answers.Missing > passed.Answers.Missing:
		return "but it had passed before time was skipped for another check, and what it misses may have expired"
	}
	return ""
}

// expiredInSkip explains the failure of a check that had passed, and turned while time was skipped and nothing else happened.
func (r *run) expiredInSkip(f check.Finding) []trouble {
	tries, at, found := r.triesOfLastCheck(f)
	if !found {
		return nil
	}
	if _, turn, flipped := turnToFailure(tries, at); flipped && turn.Idle {
		return because("that is allowed, because it had passed before time was skipped for another check, and only time had passed since")
	}
	return nil
}

// wasTriedEarly reports whether another last check was still failing when a try began.
func (r *run) wasTriedEarly(try runfolder.Execution) bool {
	return slices.ContainsFunc(r.commands.Executions, func(other runfolder.Execution) bool {
		return other.Kind.IsLast() && other.Round == try.Round && other.Command != try.Command && other.From > try.From && other.Number > try.Number && hasSucceeded(other) &&
			r.triesOf(other)[0].Number < try.Number
	})
}

func (r *run) skippedBetween(from, to int64) bool {
	return slices.ContainsFunc(r.course.Skips, func(s record.Skip) bool { return from <= s.From && s.From <= to })
}

// hungCommand explains a command that was killed. A last check that has waited for a system which never came back has no excuse.
func (r *run) hungCommand(f check.Finding) []trouble {
	x, found := r.tryOf(f)
	if !found || f.Check != plan.FindCommand || x.Outcome != runfolder.Hung || r.waitedInVain(x) {
		return nil
	}
	return because("give its requests a time limit, or raise `tests: timeout`")
}

func (r *run) waitedInVain(x runfolder.Execution) bool {
	return x.Kind.Checks() && len(r.steady.Missing) > 0
}

// lateNotes names the last checks that have passed only after the longest time-out.
func (r *run) lateNotes() (notes []string) {
	for _, passed := range r.succeeded() {
		if !passed.Kind.IsLast() {
			continue
		}
		tries := r.triesOf(passed)
		i := slices.IndexFunc(tries, hasSucceeded)
		if i == 0 || tries[i].Number != passed.Number {
			continue
		}
		waited := func(s record.Skip) bool {
			return s.For == record.SkipForTimeouts && tries[0].To <= s.From && s.From <= tries[i].From
		}
		if !slices.ContainsFunc(r.course.Skips, waited) {
			continue
		}
		how := ""
		if k := slices.IndexFunc(r.course.Skips, func(s record.Skip) bool { return waited(s) && s.Stride > 0 }); k >= 0 {
			how = fmt.Sprintf(", in which timers fired up to %v late", r.course.Skips[k].Stride)
		}
		x := tries[i-1]
		notes = append(notes, fmt.Sprintf("%s passed only after the longest time-out%s; before it: %s", x.Name, how, cmp.Or(x.Said, x.How, "a false assertion")))
	}
	return notes
}

// LatePass returns the notes of lateNotes if a run has passed with some.
func LatePass(result runfolder.Result) string {
	i := slices.IndexFunc(result.Findings, func(f check.Finding) bool { return f.Check == plan.FindCommand && f.Verdict == check.Pass })
	if i < 0 || result.Verdict != check.Pass {
		return ""
	}
	return strings.Join(result.Findings[i].Notes, "; ")
}
