package judge

import (
	"fmt"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

const findElections = "elections"

// judgeCourse returns the findings about how the run went, beside those of the checks.
func (r *run) judgeCourse(e *check.Run, result *runfolder.Result) ([]check.Finding, error) {
	if r.folder.Manifest.Format == 0 {
		return r.keep(result)
	}
	result.Steps = r.course.Steps
	var own []check.Finding
	own, result.Properties = ownProperties(r)
	all := slices.Concat(own, r.problems(), r.exits(), r.steadyState(), r.restarts(), alarms(r), r.instruments())
	all = slices.DeleteFunc(all, r.isAheadOfJournal)
	if r.course.ProxyExited {
		all = append(all, check.Finding{Check: "proxy-exit", Verdict: check.Unknown, Summary: "the proxy exited during the run"})
	}
	if n := r.course.DroppedPackets; n > 0 {
		all = append(all, check.Finding{
			Check: "link-faults", Verdict: check.Unknown,
			Summary: fmt.Sprintf("%d packets between the nodes were lost without a fault, because this machine was too busy: run less at once", n),
		})
	}
	if !r.course.Served || r.cutShort() {
		return all, nil
	}
	if b := r.plan.Expect.Elections; b != nil {
		all = append(all, r.doubtElections(*b, elections(*b, result.Elections-r.course.FirstLeaders())))
	}
	if len(r.course.Transfers) > 0 && r.system.Has(system.Clients) {
		all = append(all, writeOutage(r.course.Transfers, e.History))
	}
	return all, nil
}

// keep takes over what only the result of a folder without a manifest knows.
func (r *run) keep(result *runfolder.Result) ([]check.Finding, error) {
	old, err := r.folder.Result()
	if err != nil {
		return nil, err
	}
	result.Seconds, result.Elections = old.Seconds, old.Elections
	if old.Caught != nil && r.plan.ExpectFail == nil { // it came from --must-fail
		r.plan.ExpectFail = &plan.ExpectFail{Checks: []string{old.Caught.By}}
	}
	return r.folder.Kept()
}

// elections compares the number of leaders after the first with what the scenario expects.
func elections(b plan.Bounds, later int) check.Finding {
	f := check.Finding{Check: findElections, Verdict: check.Pass, Summary: fmt.Sprintf("%d leaders elected after the first one", later)}
	if later < b.Min {
		f.Verdict, f.Summary = check.Unknown, fmt.Sprintf("%s, at least %d expected", f.Summary, b.Min)
	}
	if b.Max != nil && later > *b.Max {
		f.Verdict, f.Summary = check.Fail, fmt.Sprintf("%s, at most %d expected", f.Summary, *b.Max)
	}
	return f
}
