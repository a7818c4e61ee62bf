package scenario

import (
	"errors"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/pkg/chaos/witness"
	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/cluster"
	"whitewater/pkg/harness/observe"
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
		{"another check does not count", []check.Finding{finding("durability", check.Fail, 13*second)}, check.Fail, "not caught"},
		{"all well", []check.Finding{finding("vote-once", check.Pass, 0)}, check.Fail, "not caught"},
		{"too little load", []check.Finding{finding("vote-once", check.Pass, 0), finding("load", check.Unknown, 0)}, check.Unknown, "could not show the planted bug: load: load unknown"},
		{"a step could not be carried out", []check.Finding{finding("durability", check.Fail, 13*second), finding(findTimeline, check.Unknown, 0)}, check.Unknown, "timeline unknown"},
		{"the cluster did not do what a step waited for", []check.Finding{finding(findTimeline, check.Fail, 0)}, check.Unknown, "timeline fail"},
		{"a node noticed its bug itself", []check.Finding{finding("vote-once", check.Pass, 0), finding(findExit, check.Fail, 0)}, check.Unknown, "node-exit fail"},
		{"a named check could not judge", []check.Finding{finding("vote-once", check.Unknown, 0)}, check.Unknown, "vote-once unknown"},
		{"the run could show it, and an unnamed check could not judge", []check.Finding{finding("vote-once", check.Pass, 0), finding("linearizability", check.Unknown, 0)}, check.Fail, "not caught"},
	} {
		r := &run{
			s:     &Scenario{ExpectFail: &ExpectFail{Checks: []string{"vote-once", "election-safety"}, Within: Duration(6 * second)}},
			began: 10 * second, ended: 15 * second,
		}
		result := Result{Findings: c.findings}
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
		r := &run{s: &Scenario{ExpectFail: &ExpectFail{Checks: []string{"vote-once"}, Witness: c.rule}}, witness: c.report}
		result := Result{Findings: []check.Finding{finding("vote-once", check.Fail, 0)}}
		r.conclude(&result)
		if result.Verdict != c.want || !strings.Contains(result.Summary, c.summary) {
			t.Errorf("%s: %s, %q; want %s, …%s…", c.name, result.Verdict, result.Summary, c.want, c.summary)
		}
	}
}

// TestConclude_StarvedPlantedBug: a bug that a starved cluster did not show has not escaped.
func TestConclude_StarvedPlantedBug(t *testing.T) {
	r := &run{s: &Scenario{ExpectFail: &ExpectFail{Checks: []string{"vote-once"}}}, starvedFor: time.Second}
	result := Result{Findings: []check.Finding{finding("vote-once", check.Pass, 0)}}
	r.conclude(&result)
	if result.Verdict != check.Unknown || !strings.Contains(result.Summary, "too busy") {
		t.Errorf("%s, %q; want unknown, …too busy…", result.Verdict, result.Summary)
	}
}

func TestExcuse_LatenessOnAStarvedMachine(t *testing.T) {
	for _, c := range []struct {
		still time.Duration
		check string
		want  check.Verdict
	}{
		{400 * time.Millisecond, "commit-progress", check.Unknown},
		{400 * time.Millisecond, "elections", check.Unknown},
		{400 * time.Millisecond, "durability", check.Fail},
		{400 * time.Millisecond, "recovery", check.Unknown}, // it stalled
		{400 * time.Millisecond, "start", check.Fail},       // a node ended with an error
		{200 * time.Millisecond, "commit-progress", check.Fail},
	} {
		r := &run{s: &Scenario{}, starvedFor: c.still, late: map[string]bool{"recovery": true}}
		findings := []check.Finding{finding(c.check, check.Fail, 0)}
		r.excuse(findings)
		if got := findings[0].Verdict; got != c.want {
			t.Errorf("still for %v, %s failed: judged %s, want %s", c.still, c.check, got, c.want)
		}
	}
}

func TestWaits_AddUpWithinAPeriod(t *testing.T) {
	start := time.Now()
	for _, c := range []struct {
		took, every time.Duration
		want        time.Duration
	}{
		{20 * time.Millisecond, 30 * time.Millisecond, 400 * time.Millisecond},
		{20 * time.Millisecond, 300 * time.Millisecond, 40 * time.Millisecond},
		{700 * time.Millisecond, time.Second, 700 * time.Millisecond},
		{-time.Millisecond, 10 * time.Millisecond, 0},
	} {
		w := waits{period: 600 * time.Millisecond}
		for i := range 100 {
			w.add(start.Add(time.Duration(i)*c.every), c.took)
		}
		if w.most != c.want {
			t.Errorf("waits of %v every %v: %v within 600ms, want %v", c.took, c.every, w.most, c.want)
		}
	}
}

func TestElectionsUntil_LeavesTheStopOut(t *testing.T) {
	elections := []cluster.Election{{Node: "n1", Term: 1, Mono: 10}, {Node: "n2", Term: 2, Mono: 20}, {Node: "n3", Term: 3, Mono: 31}}
	if got := electionsUntil(elections, 30); got != 2 {
		t.Errorf("%d elections before the end, want 2", got)
	}
}

func TestSlowestScrape_OfProcessesThatAnswered(t *testing.T) {
	samples := map[string][]observe.Sample{
		"n1":    {{ScrapeDuration: 20 * time.Millisecond}, {ScrapeDuration: time.Second, Err: "connection refused"}},
		"proxy": {{ScrapeDuration: 580 * time.Millisecond}},
	}
	if got := slowestScrape(samples); got != 580*time.Millisecond {
		t.Errorf("slowest scrape %v, want 580ms", got)
	}
}

func TestFindings_WhatAStarvedMachineExcuses(t *testing.T) {
	for name, late := range map[string]bool{findOutage: true, findTimeline: false} {
		r := &run{s: &Scenario{}, starvedFor: time.Second, late: map[string]bool{findOutage: true}}
		findings := []check.Finding{finding(name, check.Fail, 0)}
		r.excuse(findings)
		if got := findings[0].Verdict == check.Unknown; got != late {
			t.Errorf("%s excused: %v", name, got)
		}
	}
	for err, want := range map[error]check.Verdict{
		&violation{"x"}:                check.Fail,
		&late{"timed out", mustHappen}: check.Fail,
		&late{"timed out", mayHappen}:  check.Unknown,
		errors.New("x"):                check.Unknown,
		cluster.ErrUncleanStop:         check.Fail,
	} {
		if got := verdictOf(err); got != want || isLate(err) != strings.Contains(err.Error(), "timed out") {
			t.Errorf("%v: verdict %s, late %v", err, got, isLate(err))
		}
	}
}

func TestExitFindings_OneForEachNode(t *testing.T) {
	found := exitFindings([]cluster.Exit{
		{Node: "n1", Mono: 1, How: "signal: killed"},
		{Node: "n2", Mono: 2, DiskFailed: true},
		{Node: "n1", Mono: 3, How: "exit status 1"},
		{Node: "n3", Mono: 4},
	})
	if len(found) != 2 || found[0].Node != "n1" || !slices.Equal(found[0].Later, []int64{3}) || found[1].Node != "n3" {
		t.Errorf("%+v", found)
	}
}

// The summary must not hide that earlier tries had no verdict.
func TestJudge_NamesTheTry(t *testing.T) {
	summary := func(try int) string {
		r := &run{s: &Scenario{}, o: Options{Try: try}, log: slog.New(slog.DiscardHandler)}
		r.findings = []check.Finding{finding("durability", check.Fail, 0)}
		return r.judge(t.Context(), false).Summary
	}
	if first, second := summary(1), summary(2); second != first+", on try 2" {
		t.Errorf("the first try has the summary %q, and the second %q", first, second)
	}
}
