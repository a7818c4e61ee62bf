package judge

import (
	"strings"
	"testing"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/pkg/chaos/witness"
)

func finding(name string, v check.Verdict, when int64) check.Finding {
	return check.Finding{Check: name, Verdict: v, When: when, Summary: name + " " + string(v)}
}

func TestConclude_PlantedBug(t *testing.T) {
	second := int64(1e9)
	for _, c := range []struct {
		name     string
		findings []check.Finding
		want     check.Verdict
		summary  string
	}{
		{"caught", []check.Finding{finding("vote-once", check.Fail, 13*second), finding("load", check.Unknown, 0)}, check.Pass, "caught by vote-once after 3.0s"},
		{"the earliest counts", []check.Finding{finding("vote-once", check.Fail, 15*second), finding("election-safety", check.Fail, 12*second)}, check.Pass, "caught by election-safety after 2.0s"},
		{"without a time, the whole load counts", []check.Finding{finding("vote-once", check.Fail, 0)}, check.Pass, "after 5.0s"},
		{"too late", []check.Finding{finding("vote-once", check.Fail, 18*second)}, check.Fail, "only after 8.0s"},
		{"another check does not count", []check.Finding{finding("vote-once", check.Pass, 0), finding("durability", check.Fail, 13*second)}, check.Fail, "not caught"},
		{"all well", []check.Finding{finding("vote-once", check.Pass, 0)}, check.Fail, "not caught"},
		{"too little load", []check.Finding{finding("vote-once", check.Pass, 0), finding("load", check.Unknown, 0)}, check.Unknown, "could not show the planted bug: load: load unknown"},
		{"a step could not be carried out", []check.Finding{finding("durability", check.Fail, 13*second), finding(plan.FindTimeline, check.Unknown, 0)}, check.Unknown, "timeline unknown"},
		{"the cluster did not do what a step waited for", []check.Finding{finding(plan.FindTimeline, check.Fail, 0)}, check.Unknown, "timeline fail"},
		{"a node noticed its bug itself", []check.Finding{finding("vote-once", check.Pass, 0), finding(plan.FindExit, check.Fail, 0)}, check.Unknown, "node-exit fail"},
		{"a named check could not judge", []check.Finding{finding("vote-once", check.Unknown, 0)}, check.Unknown, "vote-once unknown"},
		{"the run could show it, and an unnamed check could not judge", []check.Finding{finding("vote-once", check.Pass, 0), finding("linearizability", check.Unknown, 0)}, check.Fail, "not caught"},
	} {
		r := completed(t, &plan.Plan{ExpectFail: &plan.ExpectFail{Checks: []string{"vote-once", "election-safety"}, Within: yamlfile.Duration(6 * second)}})
		r.course.Start, r.course.End = 10*second, 15*second
		result := runfolder.Result{Findings: c.findings}
		r.conclude(&result)
		if result.Verdict != c.want || !strings.Contains(result.Summary, c.summary) {
			t.Errorf("%s: %s, %q; want %s, …%s…", c.name, result.Verdict, result.Summary, c.want, c.summary)
		}
	}
}

// TestConclude_Witness: the violations that the witness saw must include the expected rule.
func TestConclude_Witness(t *testing.T) {
	links := map[string]witness.LinkReport{"n1->n2": {Judged: 30}}
	for _, c := range []struct {
		name, rule string
		report     *witness.Report
		want       check.Verdict
		summary    string
	}{
		{"it saw the violation", witness.RuleOneVote, &witness.Report{Violations: map[string]uint64{witness.RuleOneVote: 2}}, check.Pass, "saw it break one-vote"},
		{"it saw something else", witness.RuleOneVote, &witness.Report{Violations: map[string]uint64{witness.RuleTerm: 2}}, check.Fail, "the witness saw no violation"},
		{"no report", witness.RuleOneVote, nil, check.Unknown, "no report"},
		{"it could not judge", witness.RuleHeartbeats, &witness.Report{}, check.Unknown, "too little processor time"},
		{"it judged, and saw nothing", witness.RuleHeartbeats, &witness.Report{Links: links}, check.Fail, "the witness saw no violation"},
	} {
		r := completed(t, &plan.Plan{ExpectFail: &plan.ExpectFail{Checks: []string{"vote-once"}, Witness: c.rule}})
		r.bug.witness = c.report
		result := runfolder.Result{Findings: []check.Finding{finding("vote-once", check.Fail, 0)}}
		r.conclude(&result)
		if result.Verdict != c.want || !strings.Contains(result.Summary, c.summary) {
			t.Errorf("%s: %s, %q; want %s, …%s…", c.name, result.Verdict, result.Summary, c.want, c.summary)
		}
	}
}

// TestConclude_StarvedPlantedBug: a bug that a starved cluster did not show has not escaped.
func TestConclude_StarvedPlantedBug(t *testing.T) {
	r := completed(t, &plan.Plan{ExpectFail: &plan.ExpectFail{Checks: []string{"vote-once"}}})
	r.cpu.waited = time.Second
	result := runfolder.Result{Findings: []check.Finding{finding("vote-once", check.Pass, 0)}}
	r.conclude(&result)
	if result.Verdict != check.Unknown || !strings.Contains(result.Summary, "too busy") {
		t.Errorf("%s, %q; want unknown, …too busy…", result.Verdict, result.Summary)
	}
}

// On a busy machine, a late step counts as the expected failure only if the scenario names its text.
func TestExpectFail_Saying(t *testing.T) {
	for _, c := range []struct {
		saying     string
		starvedFor time.Duration
		want       check.Verdict
	}{
		{"did not transfer", time.Second, check.Pass},
		{"", time.Second, check.Unknown},
		{"another failure", time.Second, check.Unknown},
		{"another failure", 0, check.Unknown},
	} {
		s := &plan.Plan{ExpectFail: &plan.ExpectFail{Checks: []string{plan.FindTimeline}, Saying: c.saying}}
		r := completed(t, s)
		r.cpu.waited = c.starvedFor
		result := runfolder.Result{Findings: []check.Finding{{Check: plan.FindTimeline, Verdict: check.Fail, Summary: "n1 did not transfer"}}}
		r.decide(result.Findings)
		r.bug.concludePlantedBug(&result)
		if result.Verdict != c.want {
			t.Errorf("saying %q, starved for %v: %s (%s), want %s", c.saying, c.starvedFor, result.Verdict, result.Summary, c.want)
		}
	}
}
