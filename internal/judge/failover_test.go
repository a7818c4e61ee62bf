package judge

import (
	"testing"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

func TestNodeLoss_OnlyWhatTheSystemMustGetOver(t *testing.T) {
	const s = int64(time.Second)
	kill := func(from, to int64, nodes ...string) check.Fault {
		f := check.Fault{Kind: check.FaultKill, Nodes: nodes, From: from * s, To: to * s}
		for _, n := range nodes {
			f.Outages = append(f.Outages, check.Outage{Node: n, From: f.From, To: f.To})
		}
		return f
	}
	cut := func(direction string, links ...[2]string) check.Fault {
		return check.Fault{Kind: check.FaultPartition, Direction: direction, Links: links, From: 50 * s, To: 70 * s}
	}
	around := [][2]string{{"n1", "n2"}, {"n2", "n1"}, {"n1", "n3"}, {"n3", "n1"}}
	lost := kill(50, 70, "n1")
	for _, c := range []struct {
		name   string
		faults []check.Fault
		judged int
		course runfolder.Course
		want   bool
	}{
		{name: "a kill", faults: []check.Fault{lost}, want: true},
		{name: "a cut", faults: []check.Fault{cut("", around...)}, want: true},
		{name: "long after another", faults: []check.Fault{kill(1, 2, "n2"), lost}, judged: 1, want: true},
		{name: "found healthy", faults: []check.Fault{kill(1, 48, "n2"), lost}, judged: 1, course: runfolder.Course{Healthy: []int64{49 * s}}, want: true},
		{name: "soon after another", faults: []check.Fault{kill(1, 48, "n2"), lost}, judged: 1, course: runfolder.Course{Healthy: []int64{s / 2}}},
		{name: "during another", faults: []check.Fault{kill(1, 0, "n2"), lost}, judged: 1},
		{name: "another follows", faults: []check.Fault{lost, kill(52, 70, "n2")}},
		{name: "a node has exited", faults: []check.Fault{lost}, course: runfolder.Course{State: runfolder.State{Exits: []record.Exit{{Mono: s}}}}},
		{name: "too short", faults: []check.Fault{kill(50, 54, "n1")}},
		{name: "two nodes", faults: []check.Fault{kill(50, 70, "n1", "n2")}},
		{name: "alone in its group", faults: []check.Fault{kill(50, 70, "n3")}},
		{name: "a cut of one link", faults: []check.Fault{cut("", around[:2]...)}},
		{name: "a cut in one direction", faults: []check.Fault{cut(check.DirectionPackets, around...)}},
	} {
		sys := &system.System{Failover: yamlfile.Duration(4 * time.Second), Groups: system.FixedGroups{"a": {"1", "2"}, "b": {"3"}}}
		r := &failover{facts: &facts{plan: &plan.Plan{}, system: sys, course: c.course}}
		r.course.End, r.course.Nodes = 100*s, []runfolder.Node{{ID: "n1", Group: "a"}, {ID: "n2", Group: "a"}, {ID: "n3", Group: "b"}}
		if l, ok := r.nodeLoss(c.faults, c.judged); ok != c.want || ok && (l.Node != "n1" || l.From != 50*s || l.To != 70*s || len(l.Remaining) != 2) {
			t.Errorf("%s: %+v is judged: %v, want %v", c.name, l, ok, c.want)
		}
	}
}
