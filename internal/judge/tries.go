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

// commandTries explains the failed try of a test command by its time, or by the other tries.
type commandTries struct {
	course   *runfolder.Course
	commands *commandLog
	steady   *steadyState
	suite    *userSuite
}

func hasSucceeded(x runfolder.Execution) bool { return x.Outcome == runfolder.Succeeded }

// triedAgain explains a try after which another one decides. In a run that is still going on, that may not have begun.
func (t *commandTries) triedAgain(f check.Finding) []trouble {
	x, found := t.commands.tryOf(f)
	switch {
	case !found && t.course.Ending == "" && isOfLastCheck(f): // it has begun since the commands were read
	case !found || x.Kind.Drives():
		return nil
	case x.Outcome != runfolder.Tolerated && x.To != 0:
		return nil
	}
	return because("that is allowed, because a later try decides")
}

// notYetNoticed explains what has failed at the end of a run whose system may have had a longer timeout than the run had patience.
func (t *commandTries) notYetNoticed(f check.Finding) []trouble {
	x, found := t.commands.tryOf(f)
	isLast := f.Check == plan.FindRecovery || (found && x.Kind.IsLast() && x.Round == t.commands.lastRound())
	fault := t.steady.Unnoticed
	if f.Check == plan.FindRecovery {
		fault = cmp.Or(fault, t.steady.NoticedLate)
	} else if x.To < t.steady.GaveUp.When { // the run has gone on, but that try was not repeated
		fault = cmp.Or(fault, t.steady.GaveUp.Fault)
	}
	if fault == "" || !isLast {
		return nil
	}
	return because("but " + fault + ", and the caller still waited on it: give its client a timeout, and state `recovery` to demand that")
}

func isOfLastCheck(f check.Finding) bool {
	return strings.Contains(f.Place.File, "/"+string(runfolder.Eventually)) || strings.Contains(f.Place.File, "/"+string(runfolder.Finally))
}

// lostEvidence explains a failure of a last check whose tries differ, although the system may not have changed for better or worse.
func (t *commandTries) lostEvidence(f check.Finding) []trouble {
	if x, found := t.commands.tryOf(f); found && t.wasOnlyEarly(x) {
		return because("but the system still had time to notice a forgotten connection, or to catch up after a dead one: " +
			"let the load use a forgotten connection before the final checks, and state `recovery` for a dead one")
	}
	tries, at, found := t.commands.triesOfLastCheck(f)
	if !found {
		return nil
	}
	x := tries[at]
	if passed, turn, flipped := turnToFailure(tries, at); flipped {
		return because(t.doubtLaterFailure(passed, turn, tries[len(tries)-1]))
	}
	if next := slices.IndexFunc(tries[at:], hasSucceeded); next > 0 {
		return because(t.doubtLaterPass(x, tries[at+next-1], tries[at+next]))
	}
	if x.Outcome == runfolder.Failed && at > 0 && tries[0].Removed > 0 && t.commands.wasTriedEarly(tries[0]) {
		return because("but it had removed data in a try at which an earlier check was still waiting for the system")
	}
	return nil
}

// wasOnlyEarly reports whether a try began while the system was settling, and no other could follow. That has not mattered if a
// caller has had its time to catch up, and has never come back.
func (t *commandTries) wasOnlyEarly(x runfolder.Execution) bool {
	neverCaughtUp := t.steady.GaveUp.When != 0 && t.steady.waitedInVain(x)
	return x.Early && x.Outcome != runfolder.Tolerated && !neverCaughtUp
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
func (t *commandTries) doubtLaterPass(failed, before, passed runfolder.Execution) string {
	const remedy = "let the check only read, and keep what it reads"
	onlyRemoved := failed.Answers.Writes <= failed.Removed
	switch {
	case failed.Removed > 0 && (onlyRemoved || failed.Removed > 2*passed.Removed):
		return "a later try passed, but this one or a server had removed data, perhaps its evidence: " + remedy + "; best read only from the database"
	case t.steady.GaveUp.When != 0 && t.otherRemovedBetween(failed, passed):
		return "a later try passed, but another check had removed data until then, perhaps its evidence: " + remedy
	case passed.Idle && t.skippedBetween(before.To, passed.From):
		return "a later try passed, but only time had passed until then, so its evidence may have expired: " + remedy
	case passed.Idle && before.Answers.Writes > 0:
		return "a later try passed, but nothing except the check had acted until then: " + remedy
	}
	return ""
}

func (t *commandTries) otherRemovedBetween(failed, passed runfolder.Execution) bool {
	return slices.ContainsFunc(t.commands.Executions, func(x runfolder.Execution) bool {
		return x.Command != failed.Command && x.Removed > 0 && failed.To <= x.From && x.From <= passed.From
	})
}

// doubtLaterFailure says why a check may fail only because it has run before, or because time was skipped; "" if nothing suggests that.
func (t *commandTries) doubtLaterFailure(passed, turn, last runfolder.Execution) string {
	switch {
	case hasSucceeded(last):
		return ""
	case passed.Removed > 0:
		return "but an earlier try had passed, and had removed data"
	case !turn.Idle && turn.Answers.Missing > passed.Answers.Missing:
		return "but it had passed before time was fast-forwarded for another check, and what it misses may have expired"
	}
	return ""
}

// expiredInSkip explains the failure of a check that had passed, and turned while time was skipped and nothing else happened.
func (t *commandTries) expiredInSkip(f check.Finding) []trouble {
	tries, at, found := t.commands.triesOfLastCheck(f)
	if !found {
		return nil
	}
	if _, turn, flipped := turnToFailure(tries, at); flipped && turn.Idle {
		return because("that is allowed, because it had passed before time was fast-forwarded for another check, and only time had passed since")
	}
	return nil
}

func (t *commandTries) skippedBetween(from, to int64) bool {
	return slices.ContainsFunc(t.course.Skips, func(s record.Skip) bool { return from <= s.From && s.From <= to })
}

// hungCommand explains a command that was killed. A last check that has waited for a system which never came back has no excuse.
func (t *commandTries) hungCommand(f check.Finding) []trouble {
	x, found := t.commands.tryOf(f)
	if !found || f.Check != plan.FindCommand || x.Outcome != runfolder.Hung || t.steady.waitedInVain(x) || t.suite.hangingCall(x) != "" {
		return nil
	}
	return because("give its requests a time limit, or raise `tests: timeout`")
}

// lateNotes returns the texts of latePasses.
func (t *commandTries) lateNotes() (notes []string) {
	for _, w := range t.latePasses() {
		notes = append(notes, w.Text)
	}
	return notes
}

// latePasses names the last checks that have passed only after the longest time-out.
func (t *commandTries) latePasses() (all []runfolder.Warning) {
	for _, passed := range t.commands.succeeded() {
		if !passed.Kind.IsLast() {
			continue
		}
		tries := t.commands.triesOf(passed)
		i := slices.IndexFunc(tries, hasSucceeded)
		if i <= 0 || tries[i].Number != passed.Number {
			continue
		}
		waited := func(s record.Skip) bool {
			return s.For == record.SkipForTimeouts && tries[0].To <= s.From && s.From <= tries[i].From
		}
		if !slices.ContainsFunc(t.course.Skips, waited) {
			continue
		}
		how := ""
		if k := slices.IndexFunc(t.course.Skips, func(s record.Skip) bool { return waited(s) && s.Stride > 0 }); k >= 0 {
			how = fmt.Sprintf(", in which timers fired up to %v late", t.course.Skips[k].Stride)
		}
		x := tries[i-1]
		text := fmt.Sprintf("%s passed only after the longest timeout%s; before it: %s", x.Name, how, cmp.Or(x.Said, x.How, "a false assertion"))
		all = append(all, runfolder.Warning{Check: plan.FindCommand, Text: text, When: x.To})
	}
	return all
}

// LatePass returns the notes of lateNotes if a run has passed with some.
func LatePass(result runfolder.Result) string {
	i := slices.IndexFunc(result.Findings, func(f check.Finding) bool { return f.Check == plan.FindCommand && f.Verdict == check.Pass })
	if i < 0 || result.Verdict != check.Pass {
		return ""
	}
	return strings.Join(result.Findings[i].Notes, "; ")
}
