package judge

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

// judge returns the result of a run without its verdict: the findings of these checks and of everything else that the run has recorded.
func (j *judgment) judge(ctx context.Context, e *check.Run, checks []check.Check) (runfolder.Result, error) {
	result := j.describe(e)
	found, err := j.collect(ctx, e, checks, &result)
	result.Findings = j.decide(found)
	result.Findings = append(result.Findings, j.problems.untriedRounds(result.Findings)...)
	result.Findings = append(j.file.adviseOnFile(result.Findings), result.Findings...)
	result.Starved, result.Unproven = j.cpu.starved() || slices.ContainsFunc(result.Findings, blamesCPU), j.file.isUnproven(result.Findings)
	excuseProperties(&result)
	result.Findings = foldProperties(result.Findings)
	result.Warnings = j.warnings(result.Findings)
	return result, err
}

// collect returns what the run shows, whatever may have caused it.
func (j *judgment) collect(ctx context.Context, e *check.Run, checks []check.Check, result *runfolder.Result) ([]check.Finding, error) {
	var answers []check.Finding
	if j.course.Served {
		answers = j.answers.judgeWorkload(ctx, e, checks)
	}
	course, err := j.judgeCourse(e, result)
	writes, writesErr := j.writes.findings()
	limits, limitsErr := j.limits.findings(ctx, e)
	return slices.Concat(j.tests.findings(result.Properties), answers, writes, limits, course, j.reader.flaws, j.reach.flaws), errors.Join(err, writesErr, limitsErr)
}

// decide is where the judge changes the verdict of a finding. A failure may have an excuse, and a pass may lack evidence. Findings
// are joined only afterwards, so that the excuse of one never covers another.
func (j *judgment) decide(findings []check.Finding) []check.Finding {
	excuses := j.excuses()
	for i := range findings {
		f, row := &findings[i], j.table.Row(findings[i].Check)
		switch f.Verdict {
		case check.Fail:
			f.Class = cmp.Or(f.Class, row.Class)
			for _, x := range excuses {
				if why := j.applies(x, *f, row.Source); why != "" {
					f.Verdict, f.Excuse, f.Summary = x.Result, x.Name, f.Summary+"; "+why
					break
				}
			}
		case check.Pass:
			if row.Source.Complete() && f.Observed.To == 0 || row.Class == check.Precondition {
				f.Observed = j.coverage.wholeRun(cmp.Or(f.Observed.What, string(row.Source)))
			} else if why := j.coverage.uncovered(f.Observed); why != "" {
				f.Verdict, f.Summary = check.Unknown, why
			}
		}
	}
	return join(findings, quotesOf(&j.course))
}

// applies returns the words with which an excuse explains a failure; "" if it is not for its class, its source, its node or its time.
func (j *judgment) applies(x Excuse, f check.Finding, source check.Source) string {
	if !slices.Contains(x.Classes, f.Class) || len(x.Sources) > 0 && !slices.Contains(x.Sources, source) {
		return ""
	}
	doubts := x.Result == check.Unknown || x.Name == excuseLeftovers
	if doubts && x.Name != excusePower && j.demands(f) && j.plan.ExpectFail.Saying != "" {
		return "" // with `saying`, the scenario causes this failure on purpose, however the host behaves
	}
	for _, t := range x.held(f) {
		if (t.node == "" || t.node == f.Node) && j.timing.explains(t.spans, f) {
			return t.why
		}
	}
	return ""
}

// conclude draws the verdict from the findings.
func (j *judgment) conclude(result *runfolder.Result) {
	result.Verdict = check.Worst(result.Findings)
	switch {
	case j.plan.ExpectFail != nil:
		j.bug.concludePlantedBug(result)
		if j.cutShort() && result.Verdict == check.Fail {
			result.Verdict, result.Summary = check.Unknown, "ended early: "+result.Summary
		}
	case result.Interrupted && result.Verdict != check.Fail:
		result.Verdict, result.Summary = check.Unknown, "interrupted"
		result.Findings = slices.DeleteFunc(result.Findings, func(f check.Finding) bool { return f.Verdict == check.Unknown && f.Excuse == "" })
	case result.Verdict == check.Pass && j.cutShort():
		result.Verdict, result.Summary = check.Unknown, "ended early for a failure that the whole record does not show"
	case result.Verdict == check.Pass:
		result.Summary = j.summaryOfPass(result)
	default:
		findings := slices.Clone(result.Findings)
		if result.Verdict == check.Unknown {
			slices.SortStableFunc(findings, func(a, b check.Finding) int { return j.table.CausesFirst(a.Check, b.Check) })
		}
		var words []string
		for _, f := range findings {
			if f.Verdict == result.Verdict {
				words = append(words, f.Check+": "+f.Summary)
			}
		}
		result.Summary, result.Listed = strings.Join(words, "; "), true
	}
	if result.Try > 1 {
		result.Summary += fmt.Sprintf(", on try %d", result.Try)
	}
}
