package raft

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

// membership: members change by joint consensus (§6).
//
//   - Every node that reports a committed configuration reports the same one for its index.
//   - Each committed configuration is a valid next step of the one before it.
//   - A leader appends a new configuration only after the previous one is committed, except to roll a change back.
//   - Elections are won, and entries committed, by a majority of the current configuration (membership_majorities.go).
//
// One entry may change several members, and a member may change its address.
func membership(_ context.Context, r *check.Result) string {
	needEvents(r)
	committed := committedConfigurations(r)
	for i, next := range committed {
		if i > 0 && !committed[i-1].leadsTo(next.configuration) {
			before := committed[i-1]
			r.Fail(next.mono, next.node, "the members changed from %v (entry %d) to %v (entry %d, reported by %s), which is not a valid step of joint consensus",
				before, before.index, next, next.index, next.node)
		}
	}
	for _, node := range r.Run.Nodes {
		oneChangeAtATime(r, r.Run.EventsOf(node))
	}
	elections, commits := judgeMajorities(r, committed)
	return fmt.Sprintf("%s committed in valid steps; %s and %s by their majorities",
		plural.Count(len(committed), "configuration"), plural.Count(elections, "election"), plural.Count(commits, "commit"))
}

// committedConfigurations returns the committed configurations, ordered by index. If two are committed at once, a node reports only the
// second as committed. To find the first, this function also includes each configuration that a leader appended and whose entry was
// committed.
func committedConfigurations(r *check.Result) []configurationReport {
	first := map[uint64]configurationReport{}
	for _, c := range slices.Concat(configurations(r.Run), configurationsOfCommittedEntries(r.Run)) {
		if !c.committed {
			continue
		}
		r.Judged++
		known, seen := first[c.index]
		switch {
		case !seen:
			first[c.index] = c
		case !known.same(c.configuration):
			r.Fail(c.mono, c.node, "the members as of entry %d are %v on %s, but %v on %s", c.index, c, c.node, known, known.node)
		}
	}
	all := make([]configurationReport, 0, len(first))
	for _, c := range first {
		all = append(all, c)
	}
	slices.SortFunc(all, func(a, b configurationReport) int { return cmp.Compare(a.index, b.index) })
	return all
}

// configurationsOfCommittedEntries returns the configurations that leaders appended and that were committed later.
func configurationsOfCommittedEntries(r *check.Run) []configurationReport {
	committed := committedEntries(r)
	var all []configurationReport
	for _, node := range r.Nodes {
		var log nodeLog
		leads := false
		for e := range r.EventsOf(node).All() {
			switch e.Event {
			case observe.EventStart:
				leads = false
			case observe.EventRole:
				leads = e.Role == observe.RoleLeader
			}
			log.apply(e)
			// A leader reports the append before the configuration.
			own := leads && e.Event == observe.EventConfiguration && !e.Committed && e.Index > 0
			if entry := log.at(e.Index); own && entry.known && !entry.termOnly && entry.entry == committed[e.Index].entry {
				all = append(all, configurationReport{configurationOf(e), true, node, e.Mono})
			}
		}
	}
	return all
}

// change is a configuration in a node's log.
type change struct {
	configuration
	// since is the lowest index at which this configuration may have replaced the previous one. It is 0 if both are equal, or if no
	// previous one is known.
	since uint64
}

// oneChangeAtATime checks that a leader makes only one membership change at a time.
//
// A follower that receives several configurations at once reports only the last one. Its events do not show where the change began,
// so the check assumes the earliest possible index.
func oneChangeAtATime(r *check.Result, events *check.Events) {
	var changes []change
	committed, leads := uint64(0), false
	for e := range events.All() {
		switch e.Event {
		case observe.EventStart:
			changes, committed, leads = nil, 0, false
		case observe.EventRole:
			leads = e.Role == observe.RoleLeader
		case observe.EventCommit, observe.EventInstall:
			committed = max(committed, e.Last)
		case observe.EventConfiguration:
			if e.Committed {
				committed = max(committed, e.Index)
			}
			changes = addChange(r, changes, e, committed, leads)
		}
	}
}

func addChange(r *check.Result, changes []change, e observe.Event, committed uint64, leads bool) []change {
	for len(changes) > 0 && changes[len(changes)-1].index > e.Index {
		changes = changes[:len(changes)-1] // the log was truncated
	}
	next := change{configuration: configurationOf(e)}
	if len(changes) == 0 {
		return append(changes, next)
	}
	before := changes[len(changes)-1]
	if before.index == e.Index {
		return changes
	}
	if !before.same(next.configuration) {
		next.since = before.index + 1
	}
	if !leads || next.since == 0 {
		return append(changes, next)
	}
	next.since = e.Index
	rollback := before.changing() && !before.joint && next.same(before.rolledBack())
	i := slices.IndexFunc(changes, func(c change) bool { return c.since > committed })
	if i >= 0 && !rollback {
		failEvent(r, e, "%s, the leader, changed the members to %v with entry %d before the change to %v with entry %d was committed (it had committed up to entry %d)",
			e.Node, next, e.Index, changes[i], changes[i].index, committed)
	}
	return append(changes, next)
}

// finalConfiguration returns the newest committed configuration at the end of the run.
func finalConfiguration(r *check.Run) configuration {
	if newest, found := newestCommitted(configurations(r), math.MaxInt64); found {
		return newest.configuration
	}
	return allVoters(r)
}
