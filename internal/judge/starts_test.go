package judge

import (
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/system"
)

func TestStarts_OnlyAHinderedOneIsExcused(t *testing.T) {
	sys, err := system.Parse("x.yaml", []byte("{name: x, compose: true, roles: {api: {image: a, count: 2}, db: {image: a}, front: {image: a, depends_on: [api]}}}"))
	if err != nil {
		t.Fatal(err)
	}
	fault := func(kind string, from, to int64, nodes ...string) check.Fault {
		f := check.Fault{Kind: kind, Nodes: nodes, From: from * sec, To: to * sec, Effect: map[string]float64{"hits": 1}}
		if kind == check.FaultDNS {
			return f
		}
		for _, node := range nodes {
			f.Outages = append(f.Outages, check.Outage{Node: node, From: f.From, To: f.To})
		}
		return f
	}
	cut := func(from, to string) check.Fault {
		f := fault("partition", 1, 9)
		f.Links = [][2]string{{from, to}}
		return f
	}
	for name, c := range map[string]struct {
		fault check.Fault
		want  check.Verdict
	}{
		"its dependency is down":      {fault("kill", 1, 9, "api-1", "api-2"), check.Unknown},
		"its look-ups fail":           {fault("dns", 1, 0, "front"), check.Unknown},
		"a replica is left":           {fault("kill", 1, 9, "api-1"), check.Fail},
		"it declares no dependency":   {fault("kill", 1, 9, "db"), check.Unknown},
		"its dependency is paused":    {fault("pause", 1, 9, "api-1", "api-2"), check.Unknown},
		"it is cut off":               {cut("front", "db"), check.Unknown},
		"others are cut off":          {cut("api-1", "db"), check.Fail},
		"its own kill":                {fault("kill", 1, 9, "front"), check.Fail},
		"it ran before the kill":      {fault("kill", 4, 9, "api-1", "api-2"), check.Fail},
		"they started together":       {fault("kill", 1, 3, "api-1", "api-2"), check.Fail},
		"it ran before the dns fault": {fault("dns", 4, 9, "front"), check.Fail},
		"other look-ups fail":         {fault("dns", 1, 9, "db"), check.Fail},
	} {
		r := printing(t, nil)
		r.plan.BestEffort = true
		r.system, r.course.Faults, r.course.Exits = sys, []check.Fault{c.fault}, []cluster.Exit{{Node: "front", Started: 3 * sec, Mono: 5 * sec}}
		if got := r.decide(r.exits.findings()); len(got) != 1 || got[0].Verdict != c.want {
			t.Errorf("%s: got %+v, want %s", name, got, c.want)
		}
		r.course.Exits[0].Back = 10 * sec
		if got := r.decide(r.exits.findings())[0]; (got.Verdict == check.Allowed) != (c.want == check.Unknown) {
			t.Errorf("%s, and it starts later: got %+v", name, got)
		}
		r.course.Exits[0].Crashed, r.course.Exits[0].Said = true, "panic: runtime error: index out of range"
		if got := r.decide(r.exits.findings())[0]; got.Verdict != check.Fail {
			t.Errorf("%s, but it has a bug: got %+v", name, got)
		}
		r.course.Exits[0].Crashed = false
		r.plan.BestEffort = false
		if got := r.decide(r.exits.findings())[0]; got.Verdict != check.Fail {
			t.Errorf("%s, in a written scenario: got %+v", name, got)
		}
	}
}
