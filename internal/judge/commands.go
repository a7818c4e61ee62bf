package judge

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/evidence/assertion"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

const addCheck = "add a command whose name begins with anytime_, eventually_ or finally_"

// judgeCommands returns the findings about the user's test commands: one for each try that did not end well and, if all have
// ended well at last, one that says whether they have checked enough.
func (r *run) judgeCommands(properties []runfolder.Property) []check.Finding {
	all := r.failedCommands()
	if slices.ContainsFunc(r.commands.Executions, r.isFinalFailure) || len(r.commands.Chosen) == 0 {
		return all
	}
	f := check.Finding{Check: plan.FindCommand, Verdict: check.Pass, Summary: r.commandCounts(), Observed: r.observedByCommands(properties)}
	f.Notes = r.lateNotes()
	if why := cmp.Or(r.uncheckedBecause(properties), r.endUnseenBecause(), r.undrivenBecause(), r.unservedBecause(), r.idleSuiteBecause()); why != "" {
		f.Verdict, f.Summary = check.Unknown, why
	}
	return append([]check.Finding{f}, all...)
}

// isFinalFailure reports whether a command has ended badly, and has never passed as a last check.
func (r *run) isFinalFailure(x runfolder.Execution) bool {
	bad := slices.Contains([]runfolder.Outcome{runfolder.Failed, runfolder.Hung, runfolder.NotStarted, runfolder.NoMemory}, x.Outcome)
	return bad && !(x.Kind.IsLast() && slices.ContainsFunc(r.triesOf(x), hasSucceeded))
}

// failedCommands returns a finding for each bad end of a command.
func (r *run) failedCommands() (all []check.Finding) {
	for _, x := range r.commands.Executions {
		if f, bad := r.judgeExecution(x); bad {
			all = append(all, f)
		}
	}
	return all
}

// observedByCommands returns when checks have succeeded. If the built-in clients or assertions do the checking, drivers count too.
func (r *run) observedByCommands(properties []runfolder.Property) check.Observed {
	if r.system.Has(system.Clients) && !r.plan.Load.Off { // their checks answer for the faults
		return r.wholeRun("test commands")
	}
	o := check.Observed{What: "checks by test commands", Remedy: "let the tests run longer, or " + addCheck}
	asserts := slices.ContainsFunc(properties, hasChecked)
	if asserts && r.plan.Load.Off { // no driver runs
		return r.wholeRun("assertions")
	}
	for _, x := range r.succeeded() {
		if x.Kind.Checks() || asserts {
			o.Add("", r.beforeOutage(x.To))
		}
	}
	return o
}

// beforeOutage returns the last moment up to this one at which no fault kept a node down. What a node has lost shows only when it is back.
func (r *run) beforeOutage(when int64) int64 {
	for _, f := range slices.Backward(r.course.Faults) {
		if f.Kills() && f.From <= when && when < f.To {
			when = f.From - 1
		}
	}
	return when
}

func (r *run) judgeExecution(x runfolder.Execution) (_ check.Finding, bad bool) {
	f := check.Finding{Check: plan.FindCommand, Verdict: check.Unknown, Kind: check.KindCommand, When: x.To, Said: x.Said, Place: check.Place{Code: x.String()}}
	outcome := x.Outcome
	if outcome == runfolder.Tolerated {
		outcome = cmp.Or(x.Ended, runfolder.Failed)
	}
	switch outcome {
	case runfolder.Failed:
		f.Verdict = check.Fail
		if x.Said == "" {
			f.Summary = fmt.Sprintf("%s failed without any output (%s)", x, x.How)
		} else {
			f.Summary = fmt.Sprintf("%s (%s, %s)", x.Said, x, x.How)
		}
		if wrong, is := r.wrongResultIn(x); is {
			f.Said = wrong.Failure.String()
			f.Summary = fmt.Sprintf("%s (%s, although all its requests were answered)", f.Said, x)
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
		f.Summary = fmt.Sprintf("%s hangs: it %s, and was killed", x, x.How)
		if r.waitedInVain(x) {
			f.Summary += "; until then the harness had waited in vain for " + strings.Join(r.steady.Missing, ", and ")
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

// succeeded returns the commands that have succeeded.
func (r *run) succeeded() []runfolder.Execution {
	return slices.DeleteFunc(slices.Clone(r.commands.Executions), func(x runfolder.Execution) bool { return x.Outcome != runfolder.Succeeded })
}

// uncheckedBecause says why no check has seen what the faults did; "" if one has. The checks of the built-in clients and the
// assertions inside programs are enough only if the commands include no check.
func (r *run) uncheckedBecause(properties []runfolder.Property) string {
	var firstFault int64
	if len(r.course.Faults) > 0 {
		firstFault = r.course.Faults[0].From
	}
	checks := slices.DeleteFunc(r.succeeded(), func(x runfolder.Execution) bool { return !x.Kind.Checks() })
	i := slices.IndexFunc(r.commands.Chosen, func(c runfolder.Command) bool { return c.Kind.Checks() && c.Kind != runfolder.SingletonDriver })
	switch {
	case slices.ContainsFunc(checks, func(x runfolder.Execution) bool {
		return x.To > firstFault && (i < 0 || x.Kind != runfolder.SingletonDriver)
	}):
		return ""
	case i >= 0:
		return fmt.Sprintf("no check ran after a fault: %s did not get to its end", r.commands.Chosen[i])
	case r.system.Has(system.Clients) && !r.plan.Load.Off, slices.ContainsFunc(properties, hasChecked):
		return ""
	case len(checks) > 0:
		return fmt.Sprintf("no check ran after a fault: %s ended before the first; let it run longer, or %s", checks[0], addCheck)
	}
	return "no check ran: " + addCheck
}

// endUnseenBecause names a check of the state after the last fault that did not run; "" if all did.
func (r *run) endUnseenBecause() string {
	succeeded := slices.DeleteFunc(r.succeeded(), func(x runfolder.Execution) bool { return x.Round < r.lastRound() })
	i := slices.IndexFunc(r.commands.Chosen, func(c runfolder.Command) bool {
		return c.Kind.IsLast() &&
			!slices.ContainsFunc(succeeded, func(x runfolder.Execution) bool { return x.Command == c })
	})
	if i < 0 {
		return ""
	}
	return fmt.Sprintf("%s did not run, so it has not checked the end of the run; a finally_ command needs all others to end by themselves, an eventually_ command does not", r.commands.Chosen[i])
}

func (r *run) lastRound() int {
	if len(r.commands.Executions) == 0 {
		return 0
	}
	return r.commands.Executions[len(r.commands.Executions)-1].Round
}

// hasChecked reports whether a property was tested in a way that could have failed the run.
func hasChecked(p runfolder.Property) bool {
	return p.Outcome == runfolder.Held && !slices.Contains([]assertion.Kind{assertion.Sometimes, assertion.Reachable, assertion.Unreachable}, assertion.Kind(p.Kind))
}

// undrivenBecause says why the drivers have made no load; "" if they have, or if they need not.
func (r *run) undrivenBecause() string {
	i := slices.IndexFunc(r.commands.Chosen, func(c runfolder.Command) bool { return c.Kind.Drives() })
	if i < 0 || r.plan.Load.Off || slices.ContainsFunc(r.commands.Executions, func(x runfolder.Execution) bool { return x.Kind.Drives() }) {
		return ""
	}
	return fmt.Sprintf("there was no load: %s never started", r.commands.Chosen[i])
}

// commandCounts says how often each command has succeeded, as in "parallel_driver_order 212, finally_count 1".
func (r *run) commandCounts() string {
	const most = 6
	counts := map[runfolder.Command]int{}
	for _, x := range r.succeeded() {
		counts[x.Command]++
	}
	var words []string
	for _, c := range r.commands.Chosen {
		words = append(words, fmt.Sprintf("%s %d", c.Name, counts[c]))
	}
	if more := len(words) - most; more > 1 {
		words = append(words[:most], fmt.Sprintf("%d more commands", more))
	}
	text := strings.Join(words, ", ")
	if template := r.commands.Chosen[0].Template; template != "" {
		text = template + ": " + text
	}
	return text
}
