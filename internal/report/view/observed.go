package view

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"whitewater/internal/evidence/churn"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/runfolder"
)

// Observed returns the run of a cluster that the harness has not started. Only the samples of its nodes are known.
func Observed(result runfolder.Result, byNode map[string][]observe.Sample) *Run {
	r := reader{folder: &runfolder.Folder{}, result: result}
	r.run = r.fromResult()
	run := &r.run
	run.IsObserved = true
	run.Story = result.Story
	run.Description = result.Description
	run.Faults = []Fault{}
	run.Operations = []Operation{}
	run.Messages = []Message{}
	run.Logs = []Line{}
	run.Nodes = []Node{}
	run.missing("The faults, the nodes' logs and their messages are not known. A node is drawn as down while it did not answer.")
	run.missing("The lanes are drawn from samples, which lie further apart in a long observation. They can miss a short leader or widen a gap, but the figures at the top do not.")
	heartbeats := newHeartbeatBuilder(result.Start, result.Start)
	for _, id := range slices.Sorted(maps.Keys(byNode)) {
		lane := laneBuilder{reader: &r, node: Node{ID: id, Commit: []Point{}, Applied: []Point{}, Events: []Event{}}}
		for _, s := range byNode[id] {
			lane.sample(s)
			heartbeats.add(s)
		}
		lane.node.Commit = thin(lane.node.Commit)
		lane.node.Applied = thin(lane.node.Applied)
		run.Nodes = append(run.Nodes, lane.node)
	}
	if result.HeartbeatPeak > 0 {
		run.Heartbeats = heartbeats.finish()
	}
	run.Course = r.observedMoments()
	return run
}

func (b *laneBuilder) sample(s observe.Sample) {
	add := func(mono int64, role string, commit, applied float64) {
		at := b.since(mono)
		b.become(at, role, uint64(s.Series["raft_term"]))
		b.node.Commit = b.point(b.node.Commit, Point{at, int64(commit)})
		b.node.Applied = b.point(b.node.Applied, Point{at, int64(applied)})
	}
	if churn.FindsNodeGone(s) {
		add(s.Mono, Down, -1, -1)
	}
	if s.Err == "" {
		add(s.End(), observe.State(s.Series, "raft_role", "role"), s.Series["raft_commit_index"], s.Series["raft_applied_index"])
	}
}

func (r *reader) observedMoments() []Moment {
	all := []Moment{{0, "clients", "The harness began to watch."}, {r.run.End, "clients", "It ended."}}
	for _, reign := range r.result.Reigns[:min(len(r.result.Reigns), maxMoments)] {
		all = append(all, Moment{max(0, r.since(reign.From)), "election", fmt.Sprintf("%s was seen as the leader of term %d, until %s.", reign.Node, reign.Term, seconds(r.since(reign.To)))})
	}
	if failed := r.telling(); failed != nil && failed.At != nil {
		all = append(all, Moment{*failed.At, "failure", failed.withoutTime() + "."})
	}
	slices.SortStableFunc(all, func(a, b Moment) int { return cmp.Compare(a.At, b.At) })
	return all
}
