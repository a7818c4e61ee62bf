package judge

import (
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

func bypassedRun(way cluster.Bypass) *judgment {
	r := newJudgment(&runfolder.Folder{}, &facts{plan: &plan.Plan{}, system: &system.System{Peer: []string{"peer"}}}, records{})
	r.course.Faults = []check.Fault{{Name: "kill"}, {Name: "cut", Links: [][2]string{{"n1", "n2"}}}}
	r.course.Bypasses = []runfolder.Bypass{{Fault: 1, Bypass: way}}
	r.reach.judgeBypasses(r.course.Faults)
	return r
}

func TestJudgeBypasses(t *testing.T) {
	for want, way := range map[string]cluster.Bypass{
		"(n1 to port peer of n2): give the nodes each other's ${addr.PORT}": {From: "n1", To: "n2", Port: "peer", Number: 7},
		"(n1 to port 7 of n2): list every such port":                        {From: "n1", To: "n2", Number: 7},
		"no UDP (port gossip of n2): set `machines: true`":                  {UDP: true, To: "n2", Port: "gossip", Number: 7},
		"(n1 to n2 through the socket /tmp/s): in the system file":          {From: "n1", To: "n2", Kind: "socket", Path: "/tmp/s"},
	} {
		r := bypassedRun(way)
		if len(r.reach.flaws) != 1 || r.reach.flaws[0].Verdict != check.Unknown || !strings.Contains(r.reach.flaws[0].Summary, want) {
			t.Errorf("findings %v, want an unknown one with %q", r.reach.flaws, want)
		}
		load := check.Load().Judge(t.Context(), &check.Run{Faults: r.course.Faults, Missing: check.Clients})
		if load.Summary != "1 fault had an effect" {
			t.Errorf("the check of the load says %q", load.Summary)
		}
	}
}

func TestExcuse_AFaultThatWasBypassed(t *testing.T) {
	for name, want := range map[string]check.Verdict{plan.FindTimeline: check.Unknown, "recovery": check.Unknown, "linearizability": check.Fail} {
		findings := []check.Finding{{Check: name, Verdict: check.Fail}}
		if bypassedRun(cluster.Bypass{From: "n1", To: "n2"}).decide(findings); findings[0].Verdict != want {
			t.Errorf("%s: %s, want %s", name, findings[0].Verdict, want)
		}
	}
}
