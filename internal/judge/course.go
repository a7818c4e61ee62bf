package judge

import (
	"fmt"
	"slices"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

const findElections = "elections"

// judgeCourse returns the findings about how the run went, beside those of the checks.
func (j *judgment) judgeCourse(e *check.Run, result *runfolder.Result) ([]check.Finding, error) {
	if j.folder.Manifest.Format == 0 {
		return j.keep(result)
	}
	result.Steps = j.course.Steps
	asserted, claims := assertions(j.folder, &j.course)
	measured, rules := j.rules.findings()
	result.Properties = append(claims, rules...)
	all := slices.Concat(asserted, measured, j.problems.findings(), j.exits.findings(), j.steady.findings(), j.exits.restarts(), j.output.alarms(), j.instruments.findings())
	all = slices.DeleteFunc(all, j.isAheadOfJournal)
	if j.course.ProxyExited {
		all = append(all, check.Finding{Check: "proxy-exit", Verdict: check.Unknown, Summary: "the proxy exited during the run"})
	}
	if n := j.course.DroppedPackets; n > 0 {
		all = append(all, check.Finding{
			Check: "link-faults", Verdict: check.Unknown,
			Summary: fmt.Sprintf("%s between the nodes %s lost without a fault, because this machine was too busy: run less at once",
				plural.Count(n, "packet"), plural.Agree(n, "was", "were")),
		})
	}
	if !j.course.Served || j.cutShort() {
		return all, nil
	}
	if b := j.plan.Expect.Elections; b != nil {
		all = append(all, j.skips.doubtElections(*b, elections(*b, result.Elections-j.course.FirstLeaders())))
	}
	if len(j.course.Transfers) > 0 && j.system.Has(system.Clients) {
		all = append(all, writeOutage(j.course.Transfers, e.History))
	}
	return all, nil
}

// keep takes over what only the result of a folder without a manifest knows.
func (j *judgment) keep(result *runfolder.Result) ([]check.Finding, error) {
	old, err := j.folder.Result()
	if err != nil {
		return nil, err
	}
	result.Seconds, result.Elections = old.Seconds, old.Elections
	if old.Caught != nil && j.plan.ExpectFail == nil { // it came from --must-fail
		j.plan.ExpectFail = &plan.ExpectFail{Checks: []string{old.Caught.By}}
	}
	return j.folder.Kept()
}

// elections compares the number of leaders after the first with what the scenario expects.
func elections(b plan.Bounds, later int) check.Finding {
	f := check.Finding{Check: findElections, Verdict: check.Pass, Summary: plural.Count(later, "leader") + " elected after the first one"}
	if later < b.Min {
		f.Verdict, f.Summary = check.Unknown, fmt.Sprintf("%s, at least %d expected", f.Summary, b.Min)
	}
	if b.Max != nil && later > *b.Max {
		f.Verdict, f.Summary = check.Fail, fmt.Sprintf("%s, at most %d expected", f.Summary, *b.Max)
	}
	return f
}
