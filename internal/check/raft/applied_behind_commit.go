package raft

import (
	"context"
	"math"
	"slices"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

// appliedBehindCommit: lastApplied ≤ commitIndex ≤ last index, in every sample and in the order of the events.
//
// A snapshot must end at or below the applied index, and compaction must remove only entries that the snapshot covers. In samples, the
// snapshot index is compared with the commit index instead, because a follower installs a leader's snapshot before it applies it.
// A follower whose log has caught up keeps a leader's snapshot without installing it, and reports it in place of its own next one if that
// is older. So a snapshot that another node has reported before must only be committed.
//
// No event reports a commit of stored entries that a restarted process has not loaded into memory. So until its first commit event, a
// stored entry counts as committed once any node has committed that far. stateMachineSafety checks that it is the same entry.
func appliedBehindCommit(_ context.Context, r *check.Result) string {
	snapshots, committedBy := snapshotIndexesOf(r.Run), highestCommit(r.Run)
	for _, node := range r.Run.Nodes {
		for _, s := range r.Run.Samples[node] {
			atMost(r, node, s, "raft_applied_index", "raft_commit_index")
			atMost(r, node, s, "raft_commit_index", "raft_last_log_index")
			atMost(r, node, s, "raft_snapshot_index", "raft_commit_index")
		}
		for _, p := range processes(r.Run, node) {
			appliedAfterCommit(r, p, snapshots, committedBy)
		}
	}
	return "applied ≤ committed ≤ last index in " + plural.Count(r.Judged, "observation")
}

// atMost reports a failure if the metric named by "low" is greater than the one named by "high" in one sample.
func atMost(r *check.Result, node string, s observe.Sample, low, high string) {
	a, hasA := s.Series[low]
	b, hasB := s.Series[high]
	if !hasA || !hasB {
		return
	}
	r.Judged++
	if a > b {
		r.Fail(s.Mono, node, "%s reported %s %.0f, which is above its %s %.0f", node, low, a, high, b)
	}
}

// highestCommit returns a function that tells how far any node can have committed at a moment. If the events of one are missing,
// there is no bound.
func highestCommit(r *check.Run) func(mono int64) uint64 {
	if slices.ContainsFunc(r.Nodes, func(node string) bool { return r.EventsOf(node).Len() == 0 }) {
		return func(int64) uint64 { return math.MaxUint64 }
	}
	advances := commitAdvances(r)
	return func(mono int64) uint64 {
		if next := firstAfter(advances, mono); next > 0 {
			return advances[next-1].index
		}
		return 0
	}
}

func appliedAfterCommit(r *check.Result, p process, snapshots appliedIndexes, committedBy func(mono int64) uint64) {
	var reported, stored, applied uint64
	for e := range p.events() {
		committed := reported
		if stored > reported {
			committed = max(reported, min(stored, committedBy(e.Mono)))
		}
		switch e.Event {
		case observe.EventStart:
			stored = e.Last
		case observe.EventTruncate:
			stored = min(stored, e.From-1)
		case observe.EventCommit:
			reported, stored = max(reported, e.Last), 0
		case observe.EventApply:
			r.Judged++
			if e.Last > committed {
				failEvent(r, e, "%s applied entry %d, but had committed only up to entry %d", e.Node, e.Last, committed)
			}
			applied = max(applied, e.Last)
		case observe.EventInstall:
			reported, applied, stored = max(reported, e.Last), max(applied, e.Last), 0
		case observe.EventSnapshot:
			r.Judged++
			if received := e.Last <= committed && snapshots.elsewhere(e.Node, e.Last, e.Mono); e.Last > applied && !received {
				failEvent(r, e, "%s took a snapshot up to entry %d, but had applied only up to entry %d", e.Node, e.Last, applied)
			}
			if e.First > e.Last {
				failEvent(r, e, "%s removed entries up to %d from its log, but its snapshot ends at entry %d", e.Node, e.First, e.Last)
			}
		}
	}
}
