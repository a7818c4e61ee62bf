package step

import (
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"whitewater/internal/cluster"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/plan/selector"
)

func awaitOf(t *testing.T, text string) *Await {
	t.Helper()
	a := &Await{}
	if err := yaml.Load([]byte(text), a); err != nil {
		t.Fatal(err)
	}
	return a
}

// onlyCondition returns the only condition of an await in a cluster of n1, n2 and n3.
func onlyCondition(t *testing.T, text string, since cluster.Snapshot) condition {
	t.Helper()
	nodes := []string{"n1", "n2", "n3"}
	all, err := awaitOf(t, text).conditions(since, 0, selector.Pool{Nodes: nodes, Eligible: nodes})
	if err != nil || len(all) != 1 {
		t.Fatalf("%s: %d conditions, want 1 (%v)", text, len(all), err)
	}
	return all[0]
}

// The last report of a node must not count once the node is killed or paused. n1 is such a node; n3 still runs as a follower.
func TestAwait_OnlyRunningNodesCount(t *testing.T) {
	members := cluster.Configuration{Index: 1, Committed: true, Members: []observe.Member{{ID: "n1", Suffrage: observe.Voter}}}
	n1 := cluster.View{
		Role: observe.RoleLeader, Term: 7, Last: 30, Begins: 20, Commit: 25,
		Campaigns: 1, Truncations: 1, Snapshots: 1, Installs: 1, Configuration: members,
	}
	since := cluster.Snapshot{Views: map[string]cluster.View{"n3": {Running: true, Term: 6}}}
	now := func(running bool) cluster.Snapshot {
		n1.Running = running
		return cluster.Snapshot{
			Committed: 25, Elections: []cluster.Election{{Node: "n1", Term: 7}},
			Views: map[string]cluster.View{"n1": n1, "n2": {Last: 10}, "n3": {Running: true, Term: 6}},
		}
	}
	for _, c := range []struct {
		await         string
		running, down bool // whether it holds with n1 in that state
	}{
		{"{not_leader: all}", false, true},
		{"{not_leader: n1}", false, true},
		{"{leader: all}", true, false},
		{"{elected: all}", true, false},
		{"{campaigning: all}", true, false},
		{"{terms: 1}", true, false},
		{"{caught_up: n1}", true, false},
		{"{truncated: n1}", true, false},
		{"{tail: {of: n1, entries: 5}}", true, false},
		{"{snapshot: n1}", true, false},
		{"{installed: n1}", true, false},
		{"{voters: n1}", true, false},
		{"{compacted: {of: n1, past: n2}}", true, false},
		// Logs and committed entries remain when the process has ended.
		{"{behind: {of: n2, entries: 15}}", true, true},
		{"{commits: 25}", true, true},
	} {
		for _, running := range []bool{true, false} {
			want := c.running
			if !running {
				want = c.down
			}
			if got := onlyCondition(t, c.await, since).holds(now(running)); got != want {
				t.Errorf("%s holds: %v, with n1 running: %v", c.await, got, running)
			}
		}
	}
}

func TestChange_ADeadNodesLogDoesNotCount(t *testing.T) {
	v := cluster.View{Configuration: cluster.Configuration{Index: 9, Members: []observe.Member{
		{ID: "n1", Suffrage: observe.Leaving}, {ID: "n2", Suffrage: observe.Voter}, {ID: "n3", Suffrage: observe.Voter}, {ID: "n4", Suffrage: observe.Joining},
	}}}
	c := memberChange{add: []string{"n4"}, remove: []string{"n1"}}
	for _, running := range []bool{true, false} {
		v.Running = running
		if got := c.hasBegun(cluster.Snapshot{Views: map[string]cluster.View{"n2": v}}); got != running {
			t.Errorf("the change has begun: %v, with the node that has it running: %v", got, running)
		}
	}
}

func TestAwait_Snapshots(t *testing.T) {
	views := func(n1, n2, n3 cluster.View) cluster.Snapshot {
		n1.Running, n2.Running, n3.Running = true, true, true
		return cluster.Snapshot{Views: map[string]cluster.View{"n1": n1, "n2": n2, "n3": n3}}
	}
	since := views(cluster.View{Installs: 1, Snapshots: 2}, cluster.View{}, cluster.View{Snapshots: 1})
	for _, c := range []struct {
		name  string
		await string
		now   cluster.Snapshot
		holds bool
	}{
		{"installed", "{installed: n1}", views(cluster.View{Installs: 2}, cluster.View{}, cluster.View{}), true},
		{"installed before", "{installed: n1}", views(cluster.View{Installs: 1}, cluster.View{}, cluster.View{}), false},
		{"installed by one of two", "{installed: [n1, n2]}", views(cluster.View{Installs: 2}, cluster.View{}, cluster.View{}), false},
		{"a snapshot", "{snapshot: [n1, n3]}", views(cluster.View{Snapshots: 3}, cluster.View{}, cluster.View{Snapshots: 2}), true},
		{"no new snapshot", "{snapshot: [n1, n3]}", views(cluster.View{Snapshots: 3}, cluster.View{}, cluster.View{Snapshots: 1}), false},
		{"compacted", "{compacted: {of: [n1, n2], past: n3}}", views(cluster.View{Begins: 8}, cluster.View{Begins: 7}, cluster.View{Last: 6}), true},
		{"compacted up to its end", "{compacted: {of: [n1, n2], past: n3}}", views(cluster.View{Begins: 8}, cluster.View{Begins: 6}, cluster.View{Last: 6}), false},
	} {
		got := onlyCondition(t, c.await, since)
		if got.holds(c.now) != c.holds || got.mustHappen != strings.Contains(c.await, "installed") {
			t.Errorf("%s: holds %v, mustHappen %v", c.name, !c.holds, got.mustHappen)
		}
	}
}

// A killed node can have more entries on disk than its event log shows: here n3 shows 6, and the others had 9 when the wait began.
func TestAwait_CompactedPastAllThatAKilledNodeCanHave(t *testing.T) {
	nodes := []string{"n1", "n2", "n3"}
	all, err := awaitOf(t, "{compacted: {of: [n1, n2], past: n3}}").conditions(cluster.Snapshot{}, 9, selector.Pool{Nodes: nodes, Eligible: nodes})
	if err != nil || len(all) != 1 {
		t.Fatalf("%d conditions, want 1 (%v)", len(all), err)
	}
	for begins, want := range map[uint64]bool{7: false, 9: false, 10: true} {
		log := cluster.View{Running: true, Begins: begins}
		now := cluster.Snapshot{Views: map[string]cluster.View{"n1": log, "n2": log, "n3": {Last: 6}}}
		if got := all[0].holds(now); got != want {
			t.Errorf("with logs that begin after %d: holds %v, want %v", begins, got, want)
		}
	}
}

func TestAwait_Lagging(t *testing.T) {
	now := cluster.Snapshot{Committed: 50, Views: map[string]cluster.View{"n1": {Commit: 10}, "n2": {Running: true, Commit: 45}, "n3": {Running: true, Commit: 40}}}
	for await, want := range map[string]string{
		"{of: any, entries: 5}": "n3", "{of: any, entries: 11}": "n1", "{of: any, entries: 41}": "", "{of: n2, entries: 5}": "n2", "{of: n2, entries: 6}": "",
	} {
		c := onlyCondition(t, "{lagging: "+await+"}", cluster.Snapshot{})
		// The node may have caught up by the time that `as` asks for it.
		if holds, got := c.holds(now), c.by(cluster.Snapshot{}); holds != (want != "") || got != want || c.mustHappen {
			t.Errorf("%s: holds %v by %q, want %q; mustHappen %v", await, holds, got, want, c.mustHappen)
		}
	}
}

func TestAwait_NamesTheNodesThatItWaitsFor(t *testing.T) {
	for await, want := range map[string]string{
		"{elected: not n2}":   "n1 or n3 to be elected",
		"{leader: all}":       "n1, n2 or n3 to lead",
		"{not_leader: n2}":    "n2 not to lead",
		"{installed: not n1}": "n2 and n3 to install a snapshot",
	} {
		if got := onlyCondition(t, await, cluster.Snapshot{}).what; got != want {
			t.Errorf("%s waits for %q, want %q", await, got, want)
		}
	}
}
