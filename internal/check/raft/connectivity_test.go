package raft

import (
	"slices"
	"testing"

	"whitewater/internal/check"
)

func TestCore(t *testing.T) {
	pairs := func(names ...string) [][2]string {
		var links [][2]string
		for i := 0; i < len(names); i += 2 {
			links = append(links, [2]string{names[i], names[i+1]})
		}
		return links
	}
	for _, tc := range []struct {
		what     string
		nodes    []string
		faults   []check.Fault
		reliable []string // connected by links without losses
		lossy    []string // connected, if links with losses count too
	}{
		{"nothing wrong", []string{"a", "b", "c"}, nil, []string{"a", "b", "c"}, []string{"a", "b", "c"}},
		{"one down", []string{"a", "b", "c"}, []check.Fault{{Kind: check.FaultKill, Target: "a"}}, []string{"b", "c"}, []string{"b", "c"}},
		{"two paused", []string{"a", "b", "c"}, []check.Fault{{Kind: check.FaultPause, Target: "two", Nodes: []string{"a", "b"}}}, nil, nil},
		{"a slow disk, perhaps of the leader", []string{"a", "b", "c"}, []check.Fault{{Kind: check.FaultDisk, Target: "a"}}, nil, nil},
		{"one link cut one way", []string{"a", "b", "c"}, []check.Fault{{Kind: check.FaultPartition, Links: pairs("a", "b")}}, []string{"a", "b", "c"}, []string{"a", "b", "c"}},
		{"all packets that a sends are lost", []string{"a", "b", "c"}, []check.Fault{{
			Kind: check.FaultPartition, Direction: check.DirectionPackets, Links: pairs("a", "b", "a", "c"),
		}}, []string{"b", "c"}, []string{"b", "c"}},
		{"each node can call only one other", []string{"a", "b", "c"}, []check.Fault{{Kind: check.FaultPartition, Links: pairs("a", "b", "b", "c", "c", "a")}}, nil, nil},
		{"lossy links", []string{"a", "b", "c"}, []check.Fault{{Kind: "drop", Links: pairs("a", "b", "b", "a", "b", "c", "a", "c")}}, nil, []string{"a", "b", "c"}},
		{"half of four", []string{"a", "b", "c", "d"}, []check.Fault{{Kind: check.FaultPartition, Links: pairs("a", "c", "a", "d", "b", "c", "b", "d")}}, nil, nil},
		{"one node", []string{"a"}, nil, []string{"a"}, []string{"a"}},
		{"a fault that has ended", []string{"a", "b", "c"}, []check.Fault{{Kind: check.FaultKill, Target: "a", From: 1, To: 5}}, []string{"a", "b", "c"}, []string{"a", "b", "c"}},
	} {
		run := &check.Run{Nodes: tc.nodes, Faults: tc.faults, Start: 10, End: 20}
		periods := periods(run)
		if len(periods) != 1 {
			t.Errorf("%s: %d periods, want one", tc.what, len(periods))
			continue
		}
		if got := sortedKeys(connected(run, periods[0], false)); !slices.Equal(got, tc.reliable) {
			t.Errorf("%s: %v are connected, want %v", tc.what, got, tc.reliable)
		}
		if got := sortedKeys(connected(run, periods[0], true)); !slices.Equal(got, tc.lossy) {
			t.Errorf("%s: with lossy links %v are connected, want %v", tc.what, got, tc.lossy)
		}
	}
}

func TestPeriods_BeginAndEndWithFaults(t *testing.T) {
	run := &check.Run{Nodes: []string{"a", "b", "c"}, Start: 10, End: 50, Faults: []check.Fault{
		{Kind: check.FaultKill, Target: "a", From: 20, To: 30}, {Kind: check.FaultPause, Target: "b", From: 30}, {Kind: check.FaultKill, Target: "c", From: 5, To: 60},
	}}
	var got [][2]int64
	for _, s := range periods(run) {
		got = append(got, [2]int64{s.from, s.to})
		if s.down["a"] != (s.from == 20) || s.down["b"] != (s.from == 30) || !s.down["c"] {
			t.Errorf("down from %d to %d: %v", s.from, s.to, s.down)
		}
	}
	if want := [][2]int64{{10, 20}, {20, 30}, {30, 50}}; !slices.Equal(got, want) {
		t.Errorf("periods %v, want %v", got, want)
	}
}
