package judge

import (
	"regexp"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// throttled matches the description of a refusal by a rate limit.
var throttled = regexp.MustCompile(` got (429|grpc 8)$`)

// suiteItself explains a failure that the suite itself may have caused.
func (r *run) suiteItself(f check.Finding) []trouble {
	x, found := r.tryOf(f)
	if !found || !x.Suite || x.Outcome != runfolder.Failed || f.Check != plan.FindCommand {
		return nil
	}
	const ownData = "let its tests use new names each time, or remove their old data first"
	isCalm := func(x runfolder.Execution) bool {
		return !slices.ContainsFunc(r.course.Faults, func(f check.Fault) bool { return f.From < x.To })
	}
	var calm runfolder.Answers // tests may provoke errors on purpose
	var flaky, killed bool
	for _, e := range r.commands.Executions {
		if e.Suite && e.Kind == runfolder.First && e.Outcome == runfolder.Succeeded {
			calm = e.Answers
		} else if e.Suite && e.Kind.Drives() {
			flaky, killed = flaky || e.Outcome == runfolder.Tolerated && isCalm(e), killed || e.Outcome == runfolder.Killed
		}
	}
	doubt := ""
	switch {
	case flaky || isCalm(x):
		doubt = "the suite also fails without any fault: " + ownData
	case x.Kind == runfolder.First && (!r.plan.BestEffort || calm.Heard() > 0 || x.Answers.Refused+x.Answers.Missing == 0): // a hunt has seen it pass in its calm run
		doubt = "the suite may also fail after a start without faults: `harness validate` tries that"
	case x.Answers.Refused-x.Answers.Denied > calm.Refused-calm.Denied:
		return nil
	case killed:
		doubt = "an earlier run of the suite hung and was killed, so it may have left data behind: give its requests a time limit"
	case x.Answers.Conflicts > calm.Conflicts:
		doubt = "it was told that something exists already, which a test may have left behind during a fault: " + ownData
	case r.mayHaveLeftovers(x, calm):
		doubt = "an earlier run of the suite stopped halfway, so it may trip over its own data: " + ownData + "; if they do, check the same in an eventually_ command"
	case x.Answers.Denied > calm.Denied && throttled.MatchString(x.Answers.Refusal):
		doubt = x.Answers.Refusal + ", and the harness repeats the suite without a pause: turn the rate limit off"
	}
	if doubt == "" {
		return nil
	}
	return because("but " + doubt)
}

// mayHaveLeftovers reports whether an earlier run of the suite may have left data that explains a failure. Data over which the suite has
// passed does not. Nor does that of a run which already missed what the last one misses.
func (r *run) mayHaveLeftovers(last runfolder.Execution, calm runfolder.Answers) bool {
	var first *runfolder.Execution // that stopped halfway
	for _, e := range r.commands.Executions {
		if !e.Suite || e.To >= last.To {
			continue
		}
		if e.Outcome == runfolder.Succeeded {
			first = nil
		}
		if first == nil && r.stoppedHalfway(e, calm) {
			first = &e
		}
	}
	return first != nil && (first.Answers != last.Answers || last.Answers.Missing <= calm.Missing)
}

// stoppedHalfway reports whether a run of the suite may have made some of its usual writes, but not exactly those. What a whole run leaves
// is harmless, because the suite has passed twice in a row.
func (r *run) stoppedHalfway(e runfolder.Execution, calm runfolder.Answers) bool {
	a := e.Answers
	switch most := a.Writes + a.MaybeWrites; {
	case !r.system.Machines || calm.Heard() == 0: // its requests are invisible
		return e.Outcome != runfolder.Succeeded && e.Kind.Drives()
	case most == 0, most == 1 && calm.Writes+calm.MaybeWrites == 1:
		return false
	}
	return a.Writes != calm.Writes || a.MaybeWrites != calm.MaybeWrites
}
