package launch

import (
	"os"
	"path/filepath"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// The plan has no stride of its own: the run has taken one for its last check.
func TestConfirmed_RepeatsWithoutTheStrideOfTheLastSkip(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "run")
	first := &plan.Plan{}
	got, err := confirmed(first, dir, func(p *plan.Plan, isRepeat bool) (runfolder.Result, error) {
		if p.Cluster.ExactSkips != isRepeat {
			t.Errorf("exact skips: %v, but the run is a repeat: %v", p.Cluster.ExactSkips, isRepeat)
		}
		f := check.Finding{Verdict: check.Unknown, Excuse: "merged-ticks"}
		if p.Cluster.ExactSkips {
			f = check.Finding{Verdict: check.Fail}
		}
		return runfolder.Result{Verdict: f.Verdict, Findings: []check.Finding{f}}, os.Mkdir(dir, 0o755)
	})
	if err != nil || got.Verdict != check.Fail || first.Cluster.ExactSkips {
		t.Errorf("the verdict is %s (%v), want fail; the first plan has changed: %v", got.Verdict, err, first.Cluster.ExactSkips)
	}
}
