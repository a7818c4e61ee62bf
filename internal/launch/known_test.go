package launch

import (
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/plan"
	"whitewater/internal/report/terminal"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial/known"
)

func TestKnownFindings(t *testing.T) {
	s := &Launcher{Choices: Choices{KnownFindings: "known.yaml"}, Accepted: known.List{{Fault: "kill", Failed: "a: old", Reason: "later"}}}
	failed := func(when int64, gists ...string) check.Finding {
		return check.Finding{Check: plan.FindCommand, Verdict: check.Fail, When: when, Gists: gists}
	}
	for name, c := range map[string]struct {
		findings []check.Finding
		want     check.Verdict
		advice   string
	}{
		"known":            {[]check.Finding{failed(9, "a: old")}, check.Pass, ""},
		"and new":          {[]check.Finding{failed(9, "a: old", "a: new")}, check.Fail, `failed: "a: new"`},
		"and unjudged":     {[]check.Finding{failed(9, "a: old"), {Check: "load", Verdict: check.Unknown}}, check.Unknown, ""},
		"before its fault": {[]check.Finding{failed(1, "a: old")}, check.Fail, `fault: "none"`},
		"fixed":            {[]check.Finding{{Verdict: check.Pass}}, check.Pass, "did not show"},
	} {
		r := runfolder.Result{Verdict: check.Worst(c.findings), Listed: true, Findings: c.findings, Faults: []check.Fault{{Kind: "kill", From: 5}}}
		s.acceptKnown(&plan.Plan{}, &r, func(*plan.Plan, string) error { return nil })
		var out strings.Builder
		s.adviseOnKnown([]runfolder.Result{r}, terminal.NewTerminal(&out, terminal.Style{}))
		if r.Verdict != c.want || !strings.Contains(out.String(), c.advice) || (c.advice == "" && out.Len() > 0) {
			t.Errorf("%s: %s, %q", name, r.Verdict, &out)
		}
	}
}

func TestKnownFindings_ProposeOnlyTheLaterExit(t *testing.T) {
	s := &Launcher{Choices: Choices{KnownFindings: "known.yaml"}, Accepted: known.List{{Fault: "none", Failed: "node-exit: exit status #"}}}
	first := check.Finding{Check: plan.FindExit, Verdict: check.Fail, Kind: check.KindCrash, Summary: "exit status 1"}
	later := first
	later.Summary = "signal: aborted"
	first.More = []check.Finding{later}
	r := runfolder.Result{Verdict: check.Fail, Listed: true, Findings: []check.Finding{first}}
	s.acceptKnown(&plan.Plan{}, &r, func(*plan.Plan, string) error { return nil })
	var out strings.Builder
	s.adviseOnKnown([]runfolder.Result{r}, terminal.NewTerminal(&out, terminal.Style{}))
	advice := out.String()
	hasOnlyLater := strings.Count(advice, "failed:") == 1 && strings.Contains(advice, `failed: "node-exit: signal: aborted"`)
	if r.Verdict != check.Fail || !hasOnlyLater || strings.Contains(advice, "did not show") {
		t.Errorf("%s, %q", r.Verdict, advice)
	}
}

func TestKnownFindings_SayWhatTheyMayHide(t *testing.T) {
	s := &Launcher{Accepted: known.List{{Fault: "*", Failed: "*old"}}}
	for name, c := range map[string]struct {
		problem runfolder.Problem
		chosen  []runfolder.Command
		want    check.Verdict
	}{
		"at the end":           {runfolder.Problem{Where: plan.FindRecovery}, nil, check.Pass},
		"at a checkpoint":      {runfolder.Problem{Kind: runfolder.Abandoned}, nil, check.Unknown},
		"in a step":            {runfolder.Problem{Where: plan.FindTimeline}, nil, check.Unknown},
		"without a last check": {runfolder.Problem{}, []runfolder.Command{{Kind: runfolder.Finally}}, check.Unknown},
	} {
		course := runfolder.Course{State: runfolder.State{Ending: runfolder.Completed}, Problems: []runfolder.Problem{c.problem}}
		failure := check.Finding{Verdict: check.Fail, Gists: []string{suite.Failure{Assertion: "old"}.Gist()}}
		r := runfolder.Result{Listed: true, Findings: []check.Finding{failure}}
		s.acceptKnown(&plan.Plan{}, &r, func(p *plan.Plan, _ string) error {
			return undoneIn(p, course, runfolder.Commands{Chosen: c.chosen})
		})
		if r.Verdict != c.want || r.Warnings[0].Text != known.WholeSuiteNote {
			t.Errorf("%s: %s, %v", name, r.Verdict, r.Warnings)
		}
	}
}
