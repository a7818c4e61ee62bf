package plan

import (
	"testing"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

func seconds(n int) yamlfile.Duration { return yamlfile.Duration(time.Duration(n) * time.Second) }

func TestFit_StretchesOnlyGeneralScenarios(t *testing.T) {
	for _, c := range []struct {
		keys                  string
		failover, recovery    int
		wantAfter, wantWithin int
	}{
		{"", 20, 0, 1, 5},
		{"failover: 2s", 20, 0, 10, 50},
		{"failover: 2s", 1, 0, 1, 5},
		{"failover: 2s", 2, 30, 1, 30},
	} {
		sys := &system.System{Nodes: 3, Failover: seconds(c.failover), Recovery: seconds(c.recovery)}
		s := withSteps(t, c.keys, "repeat: {times: 2, steps: [{await: {quiet: 1s}, at: 1s, after: 1s, within: 5s}]}")
		before, fitted := marshalled(t, s), s.Fit(sys)
		st, want := fitted.Timeline[0].Repeat.Steps[0], seconds(c.wantAfter)
		if st.At != want || st.After != want || st.Action.(*step.Await).Quiet != want || st.Within != seconds(c.wantWithin) || fitted.Cluster.Nodes != 3 {
			t.Errorf("%+v: fitted as\n%s", c, marshalled(t, fitted))
		}
		if marshalled(t, s) != before || marshalled(t, checked(t, fitted).Fit(sys)) != marshalled(t, fitted) {
			t.Errorf("%+v: Fit changes its plan, or a fitted one", c)
		}
	}
}

func TestFit_LeavesOutStepsWhoseIfIsNotMet(t *testing.T) {
	sys := &system.System{Nodes: 3, Volatile: true}
	s := withSteps(t, "", "{kill: n1, if: disk}", "repeat: {times: 2, steps: [{kill: n2, if: disk}]}", "pause: 1 all", "heal: pause-4")
	if missing := s.Missing(sys); missing != nil {
		t.Errorf("it needs %v", missing)
	}
	if got := checked(t, s.Fit(sys)).Timeline; len(got) != 2 || got[0].Seed() != s.Timeline[2].Seed() {
		t.Errorf("fitted as\n%s", marshalled(t, s.Fit(sys)))
	}
	if got := s.Fit(&system.System{Nodes: 3}).Timeline; len(got) != 4 {
		t.Errorf("%d steps for a system with disks, want 4", len(got))
	}
	if missing := withSteps(t, "", "{kill: n1, as: K, if: disk}", "pause: not K").Missing(sys); len(missing) != 1 {
		t.Errorf("a scenario that uses the name of a step that is left out needs %v, want the disk", missing)
	}
}

func TestMissing_TooManyNodes(t *testing.T) {
	s := withSteps(t, "cluster: {nodes: 10}", "await: {ops: 1}")
	sys := &system.System{Peer: yamlfile.Words{"peer"}}
	if got := s.Missing(sys); len(got) != 1 || got[0] != "a way to run with 10 nodes (the limit is 9)" {
		t.Errorf("%q", got)
	}
	if sys.Client.Driver = "maelstrom"; len(s.Missing(sys)) > 0 {
		t.Errorf("with Maelstrom's nodes: %q", s.Missing(sys))
	}
}
