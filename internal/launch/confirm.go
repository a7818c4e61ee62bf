package launch

import (
	"errors"
	"os"

	"whitewater/internal/check"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
)

// confirmed runs a plan into a folder. If it fails after a skip with a stride, a run with exact skips takes its place. But if that one finds
// nothing, the first stays, as unknown: its failure may be real, and rare.
func confirmed(p *plan.Plan, dir string, run func(p *plan.Plan, isRepeat bool) (runfolder.Result, error)) (runfolder.Result, error) {
	first, err := run(p, false)
	if err != nil || first.Interrupted || !judge.IsUnconfirmed(first) {
		return first, err
	}
	aside := dir + ".stride"
	if err := os.Rename(dir, aside); err != nil {
		return first, err
	}
	exact, err := run(plan.WithExactSkips(p), true)
	if err == nil && check.Worst(exact.Findings) == check.Fail {
		return exact, os.RemoveAll(aside)
	}
	return first, errors.Join(err, os.RemoveAll(dir), os.Rename(aside, dir))
}

// asRepeat returns the options for the run with exact skips. Its progress says why the nodes start again.
func asRepeat(o runner.Options) runner.Options {
	report := o.Progress
	if report == nil {
		return o
	}
	o.Progress = func(now runner.Progress) {
		if now.Phase == "start" {
			now.Reason = "it failed after a skip with a stride, so it runs again with exact skips, which take longer"
		}
		report(now)
	}
	return o
}
