package judge

import (
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/plan"
	"whitewater/internal/system"
)

func TestExits_ASupervisedServiceMayExitButNotCrash(t *testing.T) {
	for name, c := range map[string]struct {
		exit cluster.Exit
		want check.Verdict
	}{
		"an exit":          {cluster.Exit{Restarted: true}, check.Pass},
		"a panic":          {cluster.Exit{Restarted: true, Crashed: true, Said: "panic: nil map"}, check.Fail},
		"an ignored panic": {cluster.Exit{Restarted: true, Crashed: true, Said: "panic: no database"}, check.Pass},
		"no supervisor":    {cluster.Exit{Said: "no database"}, check.Fail},
	} {
		r := &run{plan: &plan.Plan{}, system: &system.System{Output: system.Output{Ignore: []string{"no database"}}}}
		c.exit.Node = "worker"
		r.course.Exits = []cluster.Exit{c.exit}
		if found := append(r.exits(), r.restarts()...); len(found) != 1 || found[0].Verdict != c.want {
			t.Errorf("%s: got %+v, want %s", name, found, c.want)
		}
	}
}

func TestExits_ASupervisedExitHidesNoPanic(t *testing.T) {
	r := printing(t, map[int64]string{2: "panic: nil map"})
	r.course.Exits = []cluster.Exit{{Node: "n1", Mono: 2*sec + 1, Restarted: true}}
	if got := r.decide(alarms(r)); len(got) != 1 || got[0].Verdict != check.Fail {
		t.Errorf("%+v", got)
	}
}
