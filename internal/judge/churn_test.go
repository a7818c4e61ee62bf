package judge

import (
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/evidence/churn"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

func TestMeasureChurn_KnowsWhenALeaderWasGone(t *testing.T) {
	role := func(at int64, term uint64, name string) observe.Event {
		return observe.Event{Event: observe.EventRole, Mono: at, Term: term, Role: name}
	}
	start := func(at int64) observe.Event { return observe.Event{Event: observe.EventStart, Mono: at, Term: 1} }
	commit := func(at int64) observe.Event { return observe.Event{Event: observe.EventCommit, Mono: at, Term: 1} }
	ofLeader := func(kind string, from, acted, to int64) []check.Fault {
		return []check.Fault{{Kind: kind, Nodes: []string{"n1"}, From: from, To: to, Outages: []check.Outage{{Node: "n1", From: acted, To: to}}}}
	}
	successor := []observe.Event{role(30, 2, "candidate"), role(40, 3, "candidate"), role(50, 3, "leader"), role(200, 4, "candidate")}
	for name, c := range map[string]struct {
		later, second []observe.Event
		course        runfolder.Course
		leaderless    int64
	}{
		"killed":                        {[]observe.Event{start(70)}, successor, runfolder.Course{Faults: ofLeader(check.FaultKill, 20, 22, 70)}, 30},
		"killed after its fault began":  {[]observe.Event{commit(21)}, successor, runfolder.Course{Faults: ofLeader(check.FaultKill, 20, 22, 0)}, 29},
		"ended without a record":        {[]observe.Event{commit(15), start(70)}, successor, runfolder.Course{}, 35},
		"exited":                        {nil, successor, runfolder.Course{State: runfolder.State{Exits: []record.Exit{{Node: "n1", Mono: 25}}}}, 25},
		"frozen":                        {[]observe.Event{role(71, 3, "follower")}, successor, runfolder.Course{Faults: ofLeader(check.FaultPause, 9, 10, 70)}, 40},
		"frozen, and still the leader":  {nil, nil, runfolder.Course{Faults: ofLeader(check.FaultPause, 9, 10, 18)}, 8},
		"cut off until it stepped down": {[]observe.Event{role(45, 1, "follower")}, successor, runfolder.Course{}, 5},
	} {
		first := append([]observe.Event{start(1), role(5, 1, "leader")}, c.later...)
		c.course.End = 100
		got, _ := measureChurn(&check.Run{Nodes: []string{"n1", "n2"}, Events: map[string][]observe.Event{"n1": first, "n2": c.second}}, c.course)
		want := churn.Churn{Leaderless: got.Leaderless}
		if c.second != nil {
			want.LeaderChanges, want.WithoutWinner = 1, 1
		}
		if *got != want || int64(got.Leaderless) != c.leaderless {
			t.Errorf("%s: %+v, want %+v with %d ns without a leader", name, *got, want, c.leaderless)
		}
	}
}

func TestMeasureChurn_LetsNoLeaderWinTheTermThatDeposesIt(t *testing.T) {
	events := []observe.Event{
		{Event: observe.EventRole, Mono: 5, Term: 1, Role: "leader"},
		{Event: observe.EventLeader, Mono: 20, Term: 2}, // a node forgets its leader just before it changes its role
		{Event: observe.EventRole, Mono: 21, Term: 2, Role: "follower"},
		{Event: observe.EventRole, Mono: 30, Term: 3, Role: "leader"},
	}
	got, reigns := measureChurn(&check.Run{Nodes: []string{"n1"}, Events: map[string][]observe.Event{"n1": events}}, runfolder.Course{State: runfolder.State{End: 100}})
	want := churn.Churn{LeaderChanges: 1, WithoutWinner: 1, Leaderless: 9}
	if *got != want || len(reigns) != 2 {
		t.Errorf("%+v with the reigns %v, want %+v with two", *got, reigns, want)
	}
}
