package launch

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"whitewater/internal/cluster"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

func TestNeeds_LeavesOutDiskFaultsOnlyForACallThatIsNeeded(t *testing.T) {
	sys, exited := parsed(t, plainSystem), errors.New("n1 exited")
	for _, c := range []struct {
		name   string
		tries  bool // a call that is refused
		works  func(p *plan.Plan, watched bool) bool
		needed bool
		runs   int // for two plans with disk faults
	}{
		{"insists", true, func(_ *plan.Plan, watched bool) bool { return !watched }, true, 3},
		{"falls back", true, func(*plan.Plan, bool) bool { return true }, false, 2},
		{"falls back, and has a wrong file", true, func(*plan.Plan, bool) bool { return false }, false, 4},
		{"falls back, and fails by the fault", true, func(p *plan.Plan, _ bool) bool { return p.Name == "trial" }, false, 3},
		{"fails for another reason", false, func(_ *plan.Plan, watched bool) bool { return !watched }, false, 2},
	} {
		runs := 0
		run := func(p *plan.Plan, dir string) (runfolder.Result, error) {
			var o cluster.Options
			runs++
			if p.Prepare(&o); o.Disks && c.tries {
				node := filepath.Join(dir, "n1")
				if err := errors.Join(os.MkdirAll(node, 0o755), os.WriteFile(filepath.Join(node, "refused-calls.txt"), []byte("io_uring_setup\n"), 0o644)); err != nil {
					t.Fatal(err)
				}
			}
			if !c.works(p, o.Disks) {
				return runfolder.Result{Load: map[string]int{"get": 9}}, exited
			}
			return runfolder.Result{Load: map[string]int{"put": 9}}, nil
		}
		var needs Needs
		for _, disks := range []bool{true, true, false} {
			p, err := plan.Parse("s.yaml", fmt.Appendf(nil, "name: s\nexpect: {ok: {get: 1}}\ntimeline: [{%s: all}]", map[bool]string{true: "sync", false: "kill"}[disks]))
			if err != nil {
				t.Fatal(err)
			}
			_, err = needs.Run(t.Context(), sys, p, filepath.Join(t.TempDir(), "run"), run)
			if need, is := errors.AsType[*runfolder.NeedError](err); is != (c.needed && disks) || is && need.Calls != "io_uring_setup" {
				t.Errorf("%s, with disks %v: %v", c.name, disks, err)
			}
		}
		if runs != c.runs+1 {
			t.Errorf("%s: %d runs, want %d", c.name, runs, c.runs+1)
		}
	}
}
