package raft

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sort"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
	"whitewater/pkg/harness/load"
)

// commitProgress: the commit index advances while a majority is connected and clients write.
//
// The cluster must commit something within ten election timeouts, or within 5 s if that is longer, because a busy machine can
// stall too. The limit applies only while faults and members do not change, a majority is connected by links without losses,
// and undisturbed clients attempt writes on that majority.
func commitProgress(_ context.Context, r *check.Result) string {
	if r.Run.Missing&check.Clients != 0 {
		r.Idle = true
		return ""
	}
	limit := int64(max(10*electionTimeout(r.Run), 5*time.Second))
	advances := commitAdvances(r.Run)
	if len(advances) == 0 {
		r.NotObserved("commit events and samples of raft_commit_index")
	}
	for _, p := range periods(r.Run) {
		if len(connected(r.Run, p, true)) > 0 {
			r.Judged += firstAfter(advances, p.to) - firstAfter(advances, p.from)
		}
		long := slices.DeleteFunc(stalls(advances, p.from, p.to), func(stall interval) bool { return stall.to-stall.from <= limit })
		connected := connected(r.Run, p, false)
		if len(connected) == 0 || len(long) == 0 || p.clientsHit {
			continue
		}
		attempts := writeAttempts(r.Run, connected)
		for _, stall := range long {
			for _, writing := range attempts {
				from, to := max(stall.from, writing.from), min(stall.to, writing.to)
				if to-from > limit {
					r.Fail(from+limit, "", "the commit index stayed at %d for %.1f s although %v were connected and clients were writing",
						stall.index, float64(to-from)/1e9, nodeList(sortedKeys(connected)))
				}
			}
		}
	}
	highest := uint64(0)
	if len(advances) > 0 {
		highest = advances[len(advances)-1].index
	}
	return fmt.Sprintf("the commit index advanced to %d", highest)
}

// advance is a moment at which the highest commit index of all nodes rose.
type advance struct {
	mono  int64
	index uint64
}

// commitAdvances returns the advances that events or samples show.
func commitAdvances(r *check.Run) []advance {
	var seen []advance
	for _, node := range r.Nodes {
		for e := range r.EventsOf(node).All() {
			if e.Event == observe.EventCommit || e.Event == observe.EventInstall {
				seen = append(seen, advance{e.Mono, e.Last})
			}
		}
		for _, s := range r.Samples[node] {
			if index, ok := s.Series["raft_commit_index"]; ok {
				seen = append(seen, advance{s.End(), uint64(index)})
			}
		}
	}
	slices.SortFunc(seen, func(a, b advance) int { return cmp.Or(cmp.Compare(a.mono, b.mono), cmp.Compare(a.index, b.index)) })
	highest := uint64(0)
	return slices.DeleteFunc(seen, func(a advance) bool {
		higher := a.index > highest
		highest = max(highest, a.index)
		return !higher
	})
}

// firstAfter returns the position of the first advance after a moment.
func firstAfter(advances []advance, mono int64) int {
	return sort.Search(len(advances), func(i int) bool { return advances[i].mono > mono })
}

// interval is a span of time. In the result of [stalls], index is the commit index during the stall. Elsewhere it is 0.
type interval struct {
	from, to int64
	index    uint64
}

// stalls returns the intervals between advances.
func stalls(advances []advance, from, to int64) []interval {
	current := interval{from: from}
	first := firstAfter(advances, from)
	if first > 0 {
		current.index = advances[first-1].index
	}
	var all []interval
	for _, a := range advances[first:firstAfter(advances, to-1)] {
		current.to = a.mono
		all = append(all, current)
		current = interval{from: a.mono, index: a.index}
	}
	current.to = to
	return append(all, current)
}

// writeAttempts returns the intervals in which clients attempted writes on the given nodes. A pause of up to a second does not end an
// interval.
func writeAttempts(r *check.Run, nodes map[string]bool) []interval {
	var attempts []interval
	for _, op := range r.History {
		if !op.Writes() {
			continue
		}
		if len(op.Attempts) == 0 { // the client could not even open a session
			attempts = append(attempts, interval{from: op.Call, to: op.Ended()})
		}
		for _, a := range op.Attempts {
			if nodes[a.Node] {
				attempts = append(attempts, interval{from: a.Call, to: a.Return})
			}
		}
	}
	slices.SortFunc(attempts, func(a, b interval) int { return cmp.Compare(a.from, b.from) })
	var merged []interval
	for _, a := range attempts {
		last := len(merged) - 1
		if last >= 0 && a.from <= merged[last].to+int64(time.Second) {
			merged[last].to = max(merged[last].to, a.to)
			continue
		}
		merged = append(merged, a)
	}
	return slices.DeleteFunc(merged, func(a interval) bool { return a.to == load.Forever })
}
