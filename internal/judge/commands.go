package judge

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"whitewater/internal/base/phrase"
	"whitewater/internal/check"
	"whitewater/internal/evidence/assertion"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

const addCheck = "add a command whose name begins with anytime_, eventually_ or finally_"

// testCommands judges how the user's test commands have ended, and whether they have tested enough.
type testCommands struct {
	*facts
	commands *commandLog
	coverage *coverage
	steady   *steadyState
	suite    *userSuite
	tries    *commandTries
}

// findings returns a finding for each try that did not end well. If all have ended well at last, it also returns one that says whether
// they have checked enough.
func (t *testCommands) findings(properties []runfolder.Property) []check.Finding {
	all := append(t.failedCommands(), t.suite.undecidedAttempts()...)
	if slices.ContainsFunc(t.commands.Executions, t.commands.isFinalFailure) || len(t.commands.Chosen) == 0 {
		return all
	}
	f := check.Finding{Check: plan.FindCommand, Verdict: check.Pass, Summary: t.commands.counts(), Observed: t.observedByCommands(properties)}
	f.Notes = t.tries.lateNotes()
	if why := cmp.Or(t.uncheckedBecause(properties), t.endUnseenBecause(), t.undrivenBecause(), t.unservedBecause(), t.idleSuiteBecause()); why != "" {
		f.Verdict, f.Summary = check.Unknown, why
	}
	hasEarlierRounds := t.commands.lastRound() > 0 && len(t.course.Faults) > 0
	if hasEarlierRounds && f.Summary == t.endUnseenBecause() { // without a time, it would also count against those
		f.When = t.course.Faults[len(t.course.Faults)-1].From
	}
	return append([]check.Finding{f}, all...)
}

// failedCommands returns a finding for each bad end of a command.
func (t *testCommands) failedCommands() (all []check.Finding) {
	for _, x := range t.commands.Executions {
		if f, bad := t.judgeExecution(x); bad {
			all = append(all, f)
		}
	}
	return all
}

// observedByCommands returns when checks have succeeded. If the built-in clients or assertions do the checking, drivers count too.
func (t *testCommands) observedByCommands(properties []runfolder.Property) check.Observed {
	if t.system.Has(system.Clients) && !t.plan.Load.Off { // their checks answer for the faults
		return t.coverage.wholeRun("test commands")
	}
	if t.hasOnlyLimits() {
		return t.coverage.wholeRun("test commands")
	}
	o := check.Observed{What: "checks by test commands", Remedy: "let the tests run longer, or " + addCheck}
	asserts := slices.ContainsFunc(properties, hasChecked)
	if asserts && t.plan.Load.Off { // no driver runs
		return t.coverage.wholeRun("assertions")
	}
	for _, x := range t.commands.succeeded() {
		if x.Kind.Checks() || asserts {
			o.Add("", t.beforeOutage(x.To))
		}
	}
	return o
}

// beforeOutage returns the last moment up to this one at which no fault kept a node down. What a node has lost shows only when it is back.
func (t *testCommands) beforeOutage(when int64) int64 {
	for _, f := range slices.Backward(t.course.Faults) {
		if f.Kills() && f.From <= when && when < f.To {
			when = f.From - 1
		}
	}
	return when
}

func (t *testCommands) judgeExecution(x runfolder.Execution) (_ check.Finding, bad bool) {
	x = t.suite.withTripsLast(x)
	f := check.Finding{Check: plan.FindCommand, Verdict: check.Unknown, Kind: check.KindCommand, When: x.To, Said: x.Said, Place: check.Place{Code: x.String()}}
	outcome := x.Outcome
	if outcome == runfolder.Tolerated {
		outcome = cmp.Or(x.Ended, runfolder.Failed)
	}
	failed, isOfAttempt := t.suite.failedAttempt(x)
	if isOfAttempt {
		outcome = runfolder.Failed
	}
	switch outcome {
	case runfolder.Failed:
		f.Verdict = check.Fail
		t.addGists(&f, x)
		if former := x.Seen.Former; former != nil {
			f.FormerGist = former.Gist()
			f.FormerSummary = fmt.Sprintf("%s (%s, %s)", former, x, x.How)
		}
		if x.Said == "" {
			f.Summary = fmt.Sprintf("%s failed without any output (%s)", x, x.How)
		} else {
			f.Summary = fmt.Sprintf("%s (%s, %s)", x.Said, x, x.How)
		}
		f.Summary = phrase.WithError(crash.AboveHint(x.Last, x.Said), f.Summary) // the hint stays, because users' patterns may match it
		if wrong, is := t.suite.wrongResultIn(x); is {
			f.Said = wrong.Failure.String()
			f.Summary = phrase.WrongResult(f.Said, wrong.whyWrong())
		}
		if isOfAttempt {
			f.Summary = TextOf(failed)
			f.Said = saidIn(failed)
		}
		if x.Seen.LacksReport() {
			f.Evidence = append(f.Evidence, suite.NoReport)
		}
		if x.Suite && x.Answers.Refusal != "" {
			f.Evidence = append(f.Evidence, x.Answers.Refusal)
		}
	case runfolder.NotStarted:
		f.Check, f.Summary = plan.FindStart, fmt.Sprintf("%s cannot be started: %s: install what it needs, or correct it", x, cmp.Or(x.Said, x.How))
	case runfolder.Hung:
		f.Verdict = check.Fail
		f.Class = check.Liveness
		f.Since = x.From
		f.Gists = []string{x.String() + ": hangs"}
		f.Summary = fmt.Sprintf("%s hangs: it %s, and was killed", x, x.How)
		if call := t.suite.hangingCall(x); call != "" {
			f.Summary += ": " + call
		}
		if t.steady.waitedInVain(x) {
			f.Summary += "; until then the harness had waited in vain for " + strings.Join(t.steady.Missing, ", and ")
		}
	case runfolder.NoMemory:
		f.Summary = fmt.Sprintf("this machine had too little memory for %s", x)
	default:
		return f, false
	}
	f.Evidence = append(f.Evidence, x.Last...)
	if x.Logs != "" {
		f.Evidence = append(f.Evidence, fmt.Sprintf("it ran with WHITEWATER_SEED=%d; all its output is in %sstdout.log and stderr.log", x.Seed, path.Join(runfolder.CommandsDir, x.Logs)))
	}
	return f, true
}

// uncheckedBecause says why no check has seen what the faults did; "" if one has. The checks of the built-in clients and the
// assertions inside programs are enough only if the commands include no check.
func (t *testCommands) uncheckedBecause(properties []runfolder.Property) string {
	var firstFault int64
	if len(t.course.Faults) > 0 {
		firstFault = t.course.Faults[0].From
	}
	checks := slices.DeleteFunc(t.commands.succeeded(), func(x runfolder.Execution) bool { return !x.Kind.Checks() })
	i := slices.IndexFunc(t.commands.Chosen, func(c runfolder.Command) bool { return c.Kind.Checks() && c.Kind != runfolder.SingletonDriver })
	switch {
	case slices.ContainsFunc(checks, func(x runfolder.Execution) bool {
		return x.To > firstFault && (i < 0 || x.Kind != runfolder.SingletonDriver)
	}):
		return ""
	case i >= 0:
		return fmt.Sprintf("no check ran after a fault: %s did not get to its end", t.commands.Chosen[i])
	case t.system.Has(system.Clients) && !t.plan.Load.Off, slices.ContainsFunc(properties, hasChecked), t.hasOnlyLimits():
		return ""
	case len(checks) > 0:
		return fmt.Sprintf("no check ran after a fault: %s ended before the first; let it run longer, or %s", checks[0], addCheck)
	}
	return "no check ran: " + addCheck
}

// hasOnlyLimits reports whether no command is a check, and the scenario's limits on errors do the checking.
func (t *testCommands) hasOnlyLimits() bool {
	return plan.LimitsErrors(t.plan) && !slices.ContainsFunc(t.commands.Chosen, func(c runfolder.Command) bool { return c.Kind.Checks() })
}

// endUnseenBecause names a check of the state after the last fault that did not run; "" if all did.
func (t *testCommands) endUnseenBecause() string {
	succeeded := slices.DeleteFunc(t.commands.succeeded(), func(x runfolder.Execution) bool { return x.Round < t.commands.lastRound() })
	i := slices.IndexFunc(t.commands.Chosen, func(c runfolder.Command) bool {
		return c.Kind.IsLast() &&
			!slices.ContainsFunc(succeeded, func(x runfolder.Execution) bool { return x.Command == c })
	})
	if i < 0 {
		return ""
	}
	return fmt.Sprintf("%s did not run, so it has not checked the end of the run; a finally_ command needs all others to end by themselves, an eventually_ command does not", t.commands.Chosen[i])
}

// hasChecked reports whether a property was tested in a way that could have failed the run.
func hasChecked(p runfolder.Property) bool {
	return p.Outcome == runfolder.Held && !slices.Contains([]assertion.Kind{assertion.Sometimes, assertion.Reachable, assertion.Unreachable}, assertion.Kind(p.Kind))
}

// undrivenBecause says why the drivers have made no load; "" if they have, or if they need not.
func (t *testCommands) undrivenBecause() string {
	i := slices.IndexFunc(t.commands.Chosen, func(c runfolder.Command) bool { return c.Kind.Drives() })
	if i < 0 || t.plan.Load.Off || slices.ContainsFunc(t.commands.Executions, func(x runfolder.Execution) bool { return x.Kind.Drives() }) {
		return ""
	}
	return fmt.Sprintf("there was no load: %s never started", t.commands.Chosen[i])
}
