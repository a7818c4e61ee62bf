package launch

import (
	"errors"
	"os"

	"whitewater/internal/check"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// confirmed runs a plan into a folder. If it fails after a skip with a stride, a run with exact skips takes its place. But if that one finds
// nothing, the first stays, as unknown: its failure may be real, and rare.
func confirmed(p *plan.Plan, dir string, run func(*plan.Plan) (runfolder.Result, error)) (runfolder.Result, error) {
	first, err := run(p)
	if err != nil || first.Interrupted || !judge.IsUnconfirmed(first) {
		return first, err
	}
	aside := dir + ".stride"
	if err := os.Rename(dir, aside); err != nil {
		return first, err
	}
	exact, err := run(plan.WithoutStrides(p))
	if err == nil && check.Worst(exact.Findings) == check.Fail {
		return exact, os.RemoveAll(aside)
	}
	return first, errors.Join(err, os.RemoveAll(dir), os.Rename(aside, dir))
}
