package raft

import (
	"context"
	"fmt"
	"slices"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

// staleLeader: a leader steps down when it learns of a higher term. Replies to its calls carry that term. So a leader breaks the
// rule if it remains leader for more than five election timeouts after another node won a later term, while its calls to
// that node, or to a majority, were answered.
//
// A leader that is cut off or paused may remain leader, and so may one whose links lose messages. A leadership lasts until the
// node's next change of role, or until its last event or sample as leader.
func staleLeader(_ context.Context, r *check.Result) string {
	needEvents(r)
	leaders := leaderships(r.Run)
	periods := periods(r.Run)
	replaced := 0
	for _, old := range leaders {
		r.Judged++
		end := lastSeenLeading(r.Run, old)
		later := slices.DeleteFunc(slices.Clone(leaders), func(l leadership) bool { return l.term <= old.term || l.mono >= end })
		if len(later) > 0 {
			replaced++
		}
		for _, l := range later {
			if from, stale := reachableLeader(r.Run, periods, old, l, end); stale {
				r.Fail(from+stepDownTime(r.Run), old.node, "%s remained leader of term %d for %.1f s although %s had won term %d at %s and other nodes answered its calls",
					old.node, old.term, float64(end-from)/1e9, l.node, l.term, r.Run.Offset(l.mono))
				break
			}
		}
	}
	return fmt.Sprintf("%s; %d still led when a later leader was elected, and stepped down in time", plural.Count(len(leaders), "leader"), replaced)
}

// lastSeenLeading returns the end of a leadership.
func lastSeenLeading(r *check.Run, l leadership) int64 {
	if l.until != 0 {
		return l.until
	}
	last, next := l.mono, r.End // next: when the node's next process started
	for e := range r.EventsOf(l.node).All() {
		if e.Inc == l.incarnation {
			last = max(last, e.Mono)
		} else if e.Mono > l.mono {
			next = min(next, e.Mono)
		}
	}
	for _, s := range r.Samples[l.node] {
		leads := s.Series[observe.Key("raft_role", "role", observe.RoleLeader)] == 1 && uint64(s.Series["raft_term"]) == l.term
		if leads && s.Mono < next {
			last = max(last, s.Mono)
		}
	}
	return min(firstKill(r, l.node, l.mono, last), next)
}

// stepDownTime is how long a leader may take to learn of a higher term, in nanoseconds.
func stepDownTime(r *check.Run) int64 { return 5 * int64(electionTimeout(r)) }

// reachableLeader looks for an interval in which the old leader still led although its calls were answered. The interval must follow the
// later leader's election and be longer than stepDownTime. It begins at the returned time.
func reachableLeader(r *check.Run, periods []period, old, later leadership, end int64) (from int64, found bool) {
	from = later.mono
	for _, p := range periods {
		switch {
		case p.to <= later.mono:
		case !p.answered(old.node, later.node):
			from = p.to
		case min(p.to, end)-from > stepDownTime(r):
			return from, true
		}
	}
	return 0, false
}

// answered reports whether calls from a node to the other one, or to a majority, are answered.
func (p period) answered(node, other string) bool {
	if p.reaches(node, other, false) {
		return true
	}
	reached := func(peer string) bool { return peer == node || p.reaches(node, peer, false) }
	return !p.down[node] && !slices.ContainsFunc(p.configurations, func(c configuration) bool { return !c.majority(reached) })
}
