package judge

import (
	"fmt"
	"os"
	"slices"
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// completed returns a run of this plan that went through all its phases, and in which nothing happened.
func completed(t *testing.T, p *plan.Plan) *judgment {
	t.Helper()
	folder, err := runfolder.Create(t.TempDir(), runfolder.Manifest{}, runfolder.Description{System: []byte("name: x"), Plan: []byte("name: x\nload: {off: true}")})
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(folder.Path(runfolder.JournalFile), []byte(`{"state": {"ending": "completed"}}`+"\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	r, err := open(folder)
	if err != nil {
		t.Fatal(err)
	}
	r.plan = p
	return r
}

func TestElections_LeaveTheStopOut(t *testing.T) {
	r := completed(t, &plan.Plan{})
	r.course.End, r.course.Leaders = 30, []runfolder.Leader{{Node: "n1", Term: 1, Mono: 10}, {Node: "n2", Term: 2, Mono: 20}, {Node: "n3", Term: 3, Mono: 31}}
	if got := r.describe(&check.Run{}).Elections; got != 2 {
		t.Errorf("%d elections before the end, want 2", got)
	}
}

func TestElections_NoneWithAFixedLeader(t *testing.T) {
	r := completed(t, &plan.Plan{})
	r.system.FixedLeader = "primary"
	r.course.End, r.course.Leaders = 30, []runfolder.Leader{{Node: "n1", Term: 1, Mono: 10}, {Node: "n1", Term: 2, Mono: 20}}
	result := r.describe(&check.Run{})
	if summary := r.summaryOfPass(&result); result.Elections != 0 || summary != "" {
		t.Errorf("%d elections, summary %q: a fixed leader that restarts is not elected", result.Elections, summary)
	}
}

func TestProblems_TheJudgeDecides(t *testing.T) {
	for want, p := range map[string]runfolder.Problem{
		"fail safety ":                      {Kind: runfolder.Violation},
		"fail crash ":                       {Kind: runfolder.Violation, About: check.KindCrash},
		"fail liveness ":                    {Kind: runfolder.TimedOut, Limit: 1},
		"unknown liveness no-promised-time": {Kind: runfolder.TimedOut},
		"unknown liveness unmatched-status": {Kind: runfolder.TimedOut, Limit: 1, Status: "no leader"},
		"unknown liveness changing-members": {Kind: runfolder.TimedOut, Limit: 1, Changing: true},
		"unknown liveness shared-power":     {Kind: runfolder.TimedOut, Limit: 1, Along: "db"},
		"unknown  ":                         {Kind: runfolder.Obstacle},
	} {
		r := completed(t, &plan.Plan{})
		if p.Where = plan.FindTimeline; p.Kind == runfolder.Violation {
			r.cpu.waited = time.Second // a busy host does not excuse it
		}
		r.course.Problems = []runfolder.Problem{p}
		f := r.decide(r.problems.findings())[0]
		if got := fmt.Sprintf("%s %s %s", f.Verdict, f.Class, f.Excuse); got != want {
			t.Errorf("%+v: %q, want %q", p, got, want)
		}
	}
}

func TestProblems_ASharedPowerLossIsNamedAndCatchesNoBug(t *testing.T) {
	for _, p := range []runfolder.Problem{{Kind: runfolder.TimedOut, Limit: 1}, {Kind: runfolder.Obstacle}} {
		r := completed(t, &plan.Plan{ExpectFail: &plan.ExpectFail{Checks: []string{plan.FindTimeline}, Saying: "late"}})
		p.Where, p.Text, p.Along = plan.FindTimeline, "late", "db"
		r.course.Problems = []runfolder.Problem{p}
		if f := r.decide(r.problems.findings())[0]; f.Verdict != check.Unknown || f.Summary != "late; but db had lost power too, because of a shared volume" {
			t.Errorf("%s: %s: %s", p.Kind, f.Verdict, f.Summary)
		}
	}
}

func TestExitFindings_OneForEachNode(t *testing.T) {
	r := completed(t, &plan.Plan{})
	r.course.Exits = []cluster.Exit{
		{Node: "n1", Mono: 1, How: "signal: killed"},
		{Node: "n2", Mono: 2, DiskFailed: true},
		{Node: "n1", Mono: 3, How: "exit status 1"},
		{Node: "n3", Mono: 4},
	}
	if found := r.decide(r.exits.findings()); len(found) != 3 || found[0].Node != "n1" || !slices.Equal(found[0].Later, []int64{3}) || found[1].Verdict != check.Allowed || found[2].Node != "n3" {
		t.Errorf("%+v", found)
	}
}

// The summary must not hide that earlier tries had no verdict.
func TestConclude_NamesTheTry(t *testing.T) {
	summary := func(try int) string {
		result := runfolder.Result{Try: try, Findings: []check.Finding{finding("durability", check.Fail, 0)}}
		completed(t, &plan.Plan{}).conclude(&result)
		return result.Summary
	}
	if first, second := summary(1), summary(2); second != first+", on try 2" {
		t.Errorf("the first try has the summary %q, and the second %q", first, second)
	}
}
