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
func (r *run) judge(ctx context.Context, e *check.Run, checks []check.Check) (runfolder.Result, error) {
	result := r.describe(e)
	found, err := r.collect(ctx, e, checks, &result)
	result.Findings = r.decide(found)
	result.Findings = append(result.Findings, r.untriedRounds(result.Findings)...)
	result.Findings = append(r.adviseOnFile(result.Findings), result.Findings...)
	result.Starved, result.Unproven = r.starved() || slices.ContainsFunc(result.Findings, blamesCPU), r.isUnproven(result.Findings)
	excuseProperties(&result)
	result.Findings = foldProperties(result.Findings)
	return result, err
}

// collect returns what the run shows, whatever may have caused it.
func (r *run) collect(ctx context.Context, e *check.Run, checks []check.Check, result *runfolder.Result) ([]check.Finding, error) {
	var answers []check.Finding
	if r.course.Served {
		answers = r.judgeWorkload(ctx, e, checks)
	}
	course, err := r.judgeCourse(e, result)
	writes, writesErr := r.judgeWrites()
	return slices.Concat(r.judgeCommands(result.Properties), answers, writes, course, r.flaws), errors.Join(err, writesErr)
}

// decide is where the judge changes the verdict of a finding. A failure may have an excuse, and a pass may lack evidence. Findings
// are joined only afterwards, so that the excuse of one never covers another.
func (r *run) decide(findings []check.Finding) []check.Finding {
	excuses := Excuses()
	for i := range findings {
		f, row := &findings[i], r.table.Row(findings[i].Check)
		switch f.Verdict {
		case check.Fail:
			f.Class = cmp.Or(f.Class, row.Class)
			for _, x := range excuses {
				if why := r.applies(x, *f, row.Source); why != "" {
					f.Verdict, f.Excuse, f.Summary = x.Result, x.Name, f.Summary+"; "+why
					break
				}
			}
		case check.Pass:
			if row.Source.Complete() && f.Observed.To == 0 || row.Class == check.Precondition {
				f.Observed = r.wholeRun(cmp.Or(f.Observed.What, string(row.Source)))
			} else if why := r.uncovered(f.Observed); why != "" {
				f.Verdict, f.Summary = check.Unknown, why
			}
		}
	}
	return join(findings)
}

// applies returns the words with which an excuse explains a failure; "" if it is not for its class, its source, its node or its time.
func (r *run) applies(x Excuse, f check.Finding, source check.Source) string {
	if !slices.Contains(x.Classes, f.Class) || len(x.Sources) > 0 && !slices.Contains(x.Sources, source) {
		return ""
	}
	if x.Result == check.Unknown && x.Name != excusePower && r.demands(f) && r.plan.ExpectFail.Saying != "" {
		return "" // with `saying`, the scenario causes this failure on purpose, however the host behaves
	}
	for _, t := range x.held(r, f) {
		if (t.node == "" || t.node == f.Node) && r.explains(t.spans, f) {
			return t.why
		}
	}
	return ""
}

// conclude draws the verdict from the findings.
func (r *run) conclude(result *runfolder.Result) {
	result.Verdict = check.Worst(result.Findings)
	switch {
	case r.plan.ExpectFail != nil:
		r.concludePlantedBug(result)
		if r.cutShort() && result.Verdict == check.Fail {
			result.Verdict, result.Summary = check.Unknown, "ended early: "+result.Summary
		}
	case result.Interrupted && result.Verdict != check.Fail:
		result.Verdict, result.Summary = check.Unknown, "interrupted"
		result.Findings = slices.DeleteFunc(result.Findings, func(f check.Finding) bool { return f.Verdict == check.Unknown && f.Excuse == "" })
	case result.Verdict == check.Pass && r.cutShort():
		result.Verdict, result.Summary = check.Unknown, "ended early for a failure that the whole record does not show"
	case result.Verdict == check.Pass:
		result.Summary = r.summaryOfPass(result)
	default:
		findings := slices.Clone(result.Findings)
		if result.Verdict == check.Unknown {
			slices.SortStableFunc(findings, func(a, b check.Finding) int { return r.table.CausesFirst(a.Check, b.Check) })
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
