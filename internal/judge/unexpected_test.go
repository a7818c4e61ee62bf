package judge

import (
	"fmt"
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

func TestExpectFail_HidesNoOtherBug(t *testing.T) {
	failed := func(name, summary string, gists ...string) check.Finding {
		return check.Finding{Check: name, Verdict: check.Fail, Summary: summary, Gists: gists}
	}
	for name, c := range map[string]struct {
		findings []check.Finding // the first is expected
		want     check.Verdict
	}{
		"another command":           {[]check.Finding{failed(plan.FindCommand, "old"), failed(plan.FindCommand, "new")}, check.Pass},
		"another test":              {[]check.Finding{failed(plan.FindCommand, "old", "suite: old", "suite: new")}, check.Pass},
		"a loss beside a crash":     {[]check.Finding{failed(plan.FindExit, "old"), failed("durability", "new")}, check.Fail},
		"a loss beside a command":   {[]check.Finding{failed(plan.FindCommand, "old"), failed("lost-writes", "new")}, check.Fail},
		"a timeout after a crash":   {[]check.Finding{failed(plan.FindExit, "old"), failed(plan.FindRecovery, "new")}, check.Pass},
		"a step after a loss":       {[]check.Finding{failed("durability", "old"), {Check: plan.FindTimeline, Verdict: check.Fail, Class: check.Safety, Summary: "new"}}, check.Pass},
		"a wrong read after a loss": {[]check.Finding{failed("durability", "old"), failed("linearizability", "new")}, check.Pass},
	} {
		result := runfolder.Result{Findings: c.findings}
		r := completed(t, &plan.Plan{ExpectFail: &plan.ExpectFail{Checks: []string{c.findings[0].Check}, Saying: "old"}})
		r.conclude(&result)
		r.bug.concludeOthers(&result)
		quotes := strings.Count(fmt.Sprint(result.Summary, result.Warnings), "new")
		if result.Verdict != c.want || quotes != 1 {
			t.Errorf("%s: %s, %q, %v", name, result.Verdict, result.Summary, result.Warnings)
		}
	}
}

func TestExpectFail_NamesEachOfSeveralCommands(t *testing.T) {
	result := runfolder.Result{Findings: []check.Finding{
		{Check: plan.FindCommand, Verdict: check.Fail, Summary: "lost data"},
		{Check: plan.FindCommand, Verdict: check.Fail, Summary: "old bug"},
	}}
	r := completed(t, &plan.Plan{ExpectFail: &plan.ExpectFail{Checks: []string{plan.FindCommand}}})
	r.conclude(&result)
	r.bug.concludeOthers(&result)
	if said := fmt.Sprint(result.Warnings); !strings.Contains(said, "lost data") || !strings.Contains(said, "old bug") {
		t.Error(said)
	}
}
