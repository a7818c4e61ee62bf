package judge

import (
	"slices"
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/load"
)

func TestJudgeOutages_OnlyAnswersWithinThem(t *testing.T) {
	kill := check.Fault{Kind: check.FaultKill, From: 90, To: 300, Outages: []check.Outage{{Node: "n1", From: 100, To: 200}}}
	for name, c := range map[string]struct {
		attempt load.Attempt
		missed  bool
	}{
		"an answer":                    {load.Attempt{Node: "n1", Call: 110, Return: 190, Outcome: load.OK}, true},
		"a redirect":                   {load.Attempt{Node: "n1", Call: 110, Return: 190, Outcome: load.Refused, Status: 307}, true},
		"a refused connection":         {load.Attempt{Node: "n1", Call: 110, Return: 190, Outcome: load.Refused}, false},
		"sent while the fault began":   {load.Attempt{Node: "n1", Call: 95, Return: 190, Outcome: load.OK}, false},
		"answered before it was ready": {load.Attempt{Node: "n1", Call: 110, Return: 210, Outcome: load.OK}, false},
		"another node":                 {load.Attempt{Node: "n2", Call: 110, Return: 190, Outcome: load.OK}, false},
	} {
		r := completed(t, &plan.Plan{})
		op := load.Operation{Call: 50, Return: c.attempt.Return, Attempts: []load.Attempt{c.attempt}}
		r.reach.judgeOutages(&check.Run{Faults: []check.Fault{kill}, History: []load.Operation{op}})
		if missed := len(r.reach.flaws) > 0; missed != c.missed || missed && !strings.Contains(r.reach.flaws[0].Summary, "talks to another node") {
			t.Errorf("%s: %+v", name, r.reach.flaws)
		}
	}
}

func TestExcuse_OnlyWhatCameLater(t *testing.T) {
	for name, trouble := range map[string]func(*judgment){
		"a fault that missed": func(r *judgment) { r.reach.missed = 100 },
		"a full disk":         func(r *judgment) { r.course.Machine = runfolder.Machine{DiskShort: "3 MiB", DiskShortFrom: 100} },
	} {
		r := completed(t, &plan.Plan{})
		trouble(r)
		found := []check.Finding{{When: 50}, {When: 150}, {When: 50, Seen: 150}, {}}
		for i := range found {
			found[i].Check, found[i].Verdict = plan.FindExit, check.Fail
		}
		r.decide(found)
		for i, f := range found {
			if (f.Verdict == check.Fail) != (i == 0) {
				t.Errorf("%s: %+v", name, f)
			}
		}
	}
}

func TestConcludePlantedBug_WithACheckThatCannotFail(t *testing.T) {
	findings := []check.Finding{{Check: "durability", Verdict: check.Pass}, {Check: "election-safety", Verdict: check.NotObserved}}
	for name, want := range map[string]check.Verdict{
		"durability": check.Fail, plan.FindExit: check.Fail, "election-safety": check.Unknown, "vote-once": check.Unknown,
	} {
		result := runfolder.Result{Findings: findings}
		completed(t, &plan.Plan{ExpectFail: &plan.ExpectFail{Checks: []string{name}}}).bug.concludePlantedBug(&result)
		if result.Verdict != want {
			t.Errorf("%s: %s, %s; want %s", name, result.Verdict, result.Summary, want)
		}
	}
}

func TestChecks_ResponsesOnlyIfTheyCanFail(t *testing.T) {
	for _, c := range []struct {
		driver        string
		invalid, want bool
	}{{"etcd", false, false}, {"maelstrom", false, true}, {"go", true, true}} {
		r := completed(t, &plan.Plan{})
		r.system.Client.Driver = c.driver
		checks := r.answers.checks(&check.Run{History: []load.Operation{{Attempts: []load.Attempt{{Invalid: c.invalid}}}}})
		if got := slices.ContainsFunc(checks, func(c check.Check) bool { return c.Name == "responses" }); got != c.want {
			t.Errorf("%+v: listed: %v", c, got)
		}
	}
}
