package judge

import (
	"cmp"
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// concludeOthers looks at what else has failed in a run that has shown its expected failure. A failure that cannot be the same bug
// fails the run. The summary names those that the scenario intends, and each other one is a warning. So none passes in silence.
func (b *plantedBug) concludeOthers(result *runfolder.Result) {
	if result.Caught == nil {
		return
	}
	first := slices.IndexFunc(result.Findings, func(f check.Finding) bool { return b.demands(f) && f.Check == result.Caught.By })
	hasWrongState := slices.ContainsFunc(result.Findings, func(f check.Finding) bool { return b.demands(f) && b.showsWrongState(f) })
	var news, intended []string
	var beside []runfolder.Warning
	for i, f := range result.Findings {
		if f.Verdict != check.Fail {
			continue
		}
		if b.isOtherBug(f, hasWrongState) {
			news = append(news, f.Check+": "+f.Summary)
			continue
		}
		saysOtherwise := namesCheckOf(b.plan.ExpectFail, f) && !b.demands(f)
		if b.isIntended(f) && !saysOtherwise {
			if f.Check != result.Caught.By && !slices.Contains(intended, f.Check) {
				intended = append(intended, f.Check)
			}
			continue
		}
		others := furtherFailuresIn(f)
		if i != first {
			others = append([]string{f.Summary}, others...)
		}
		for _, text := range others {
			beside = append(beside, runfolder.Warning{Check: f.Check, Text: "beside the expected failure: " + text, When: f.When})
		}
	}
	if len(beside) > 0 && first >= 0 && result.Findings[first].Check == plan.FindCommand { // the first may be the new one
		f := result.Findings[first]
		beside = slices.Insert(beside, 0, runfolder.Warning{Check: f.Check, Text: "taken for the expected failure: " + f.Summary, When: f.When})
	}
	result.Warnings = append(beside, result.Warnings...) // the terminal shows only the first few
	if len(intended) > 0 {
		result.Summary += "; also shown by " + strings.Join(intended, ", ")
	}
	if len(news) == 0 {
		return
	}
	result.Verdict = check.Fail
	result.Summary = runfolder.MoreThanExpected + strings.Join(news, "; ")
	result.Caught = nil
}

// isOtherBug reports whether the expected bug does not account for a failure. It accounts for each check that the scenario names.
// Any bug can end in a crash or a timeout, and wrong state breaks several built-in checks at once.
func (b *plantedBug) isOtherBug(f check.Finding, hasWrongState bool) bool {
	if namesCheckOf(b.plan.ExpectFail, f) || !b.breaksSafety(f) {
		return false
	}
	mayFollow := b.showsWrongState(f) || b.table.Row(f.Check).Source == check.Harness // a step can meet the wrong state too
	return !hasWrongState || !mayFollow
}

func (b *plantedBug) breaksSafety(f check.Finding) bool {
	return cmp.Or(f.Class, b.table.Row(f.Check).Class) == check.Safety
}

// showsWrongState reports whether a failure is of a built-in check of safety.
func (b *plantedBug) showsWrongState(f check.Finding) bool {
	return b.breaksSafety(f) && slices.Contains([]check.Source{check.Answers, check.Protocol, check.Requests}, b.table.Row(f.Check).Source)
}
