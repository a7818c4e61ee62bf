package judge

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/phrase"
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/pkg/chaos/witness"
)

// plantedBug draws the verdict of a run whose plan expects a failure.
type plantedBug struct {
	*facts
	table   check.Table
	timing  *timing
	cpu     *cpuWaits
	witness *witness.Report // nil: not known
}

// concludePlantedBug sets the verdict of a run with a planted bug. The run passes if one of the named checks failed in time.
// If the run could not show the bug, the verdict is unknown.
func (b *plantedBug) concludePlantedBug(result *runfolder.Result) {
	x := b.plan.ExpectFail
	result.Caught = b.firstCatch(result.Findings)
	missed := b.obstacle(result.Findings, x.Checks)
	switch {
	case result.Caught == nil && missed != nil:
		result.Verdict = check.Unknown
		result.Summary = fmt.Sprintf("the run could not show the planted bug: %s: %s", missed.Check, missed.Summary)
	case result.Caught == nil && !slices.ContainsFunc(x.Checks, func(name string) bool { return b.canFail(name, result.Findings) }):
		result.Verdict = check.Unknown
		result.Summary = fmt.Sprintf("the run could not show the planted bug: %s cannot fail with this system and workload; name a check that the report lists as passed",
			strings.Join(x.Checks, ", "))
	case result.Caught == nil:
		result.Verdict = check.Fail
		result.Summary = fmt.Sprintf("not caught: none of %s failed", strings.Join(x.Checks, ", "))
		if x.Saying != "" {
			result.Summary += fmt.Sprintf(" saying %q", x.Saying)
		}
		if b.timing.explains(b.cpu.starvedSpans(), check.Finding{}) { // an election at the wrong moment can keep the bug from showing
			result.Verdict, result.Summary = check.Unknown, result.Summary+"; "+tooBusy(b.cpu.waited)
		}
	case x.Within != 0 && result.Caught.After > time.Duration(x.Within).Seconds():
		result.Verdict = check.Fail
		result.Summary = fmt.Sprintf("caught by %s only after %.1fs, but the limit is %v", result.Caught.By, result.Caught.After, time.Duration(x.Within))
	default:
		result.Verdict = check.Pass
		result.Summary = fmt.Sprintf("caught by %s after %.1fs", result.Caught.By, result.Caught.After)
		if x.Witness != "" {
			b.concludeWitness(result)
		}
	}
}

// canFail reports whether a check has judged the run. Steps, restarts and programs are always judged, but may have no finding unless they fail.
func (b *plantedBug) canFail(name string, findings []check.Finding) bool {
	row := b.table.Row(name)
	return row.Source == check.Programs || endsTimeline(name) || row.Class != check.Precondition &&
		slices.ContainsFunc(findings, func(f check.Finding) bool { return f.Check == name && f.Verdict != check.NotObserved })
}

// expected reports whether f is a failure that the scenario expects.
func expected(x *plan.ExpectFail, f check.Finding) bool {
	wordings := append(phrase.Wordings(f.Summary), f.FormerSummary)
	says := slices.ContainsFunc(wordings, func(text string) bool { return strings.Contains(text, x.Saying) })
	return f.Verdict == check.Fail && namesCheckOf(x, f) && says
}

func namesCheckOf(x *plan.ExpectFail, f check.Finding) bool {
	return slices.Contains(x.Checks, f.Check) || (slices.Contains(x.Checks, plan.FindTimeline) && plan.OfTimeline(f))
}

// firstCatch returns the earliest failure of a named check; nil if none failed.
func (b *plantedBug) firstCatch(findings []check.Finding) *runfolder.Caught {
	var first *runfolder.Caught
	for _, f := range findings {
		if !expected(b.plan.ExpectFail, f) {
			continue
		}
		when := f.When
		if when == 0 {
			when = b.course.End
		}
		if after := max(0, time.Duration(when-b.course.Start).Seconds()); first == nil || after < first.After {
			first = &runfolder.Caught{By: f.Check, After: after}
		}
	}
	return first
}

// obstacle returns the finding that explains why a run could not show its planted bug: the cluster did not start, a step failed, the load
// or a fault was too weak, the named checks had nothing to judge, or a node noticed its bug itself and ended before it could do harm. It
// returns nil if there is no such finding.
func (b *plantedBug) obstacle(findings []check.Finding, named []string) *check.Finding {
	for i, f := range findings {
		switch {
		case f.Verdict == check.Fail && (f.Check == plan.FindStart || plan.OfTimeline(f) || f.Check == plan.FindExit),
			f.Verdict == check.Unknown && (f.Check == plan.FindExit || slices.Contains(named, f.Check) || endsTimeline(f.Check) || b.table.Row(f.Check).Class == check.Precondition):
			return &findings[i]
		}
	}
	return nil
}

// endsTimeline reports whether a finding of this name keeps the remaining steps from happening.
func endsTimeline(name string) bool {
	return name == plan.FindStart || name == plan.FindTimeline || name == plan.FindRestart
}

// concludeWitness adjusts the verdict after a check has caught the planted bug. The run passes only if the proxy's witness caught it too.
func (b *plantedBug) concludeWitness(result *runfolder.Result) {
	switch rule := b.plan.ExpectFail.Witness; {
	case b.witness == nil:
		result.Verdict = check.Unknown
		result.Summary += "; but there is no report of the proxy's witness"
	case b.witness.Violations[rule] > 0:
		result.Summary += fmt.Sprintf("; the witness saw it break %s", rule)
	case rule == witness.RuleHeartbeats && !judgedHeartbeats(b.witness):
		result.Verdict = check.Unknown
		result.Summary += "; but the proxy got too little processor time to judge heartbeats"
	default:
		result.Verdict = check.Fail
		result.Summary += fmt.Sprintf("; but the witness saw no violation of %s", rule)
	}
}

// judgedHeartbeats reports whether the witness judged more than 20 heartbeats (two seconds) on some link. Fewer cannot show that the rate
// is too high.
func judgedHeartbeats(w *witness.Report) bool {
	for _, l := range w.Links {
		if l.Judged > 2*10 {
			return true
		}
	}
	return false
}
