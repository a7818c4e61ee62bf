package judge

import (
	"cmp"
	"math"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/evidence/churn"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/runfolder"
)

// measureChurn returns the churn of a run and its leaders, from the nodes' events. It stops when the load ends, because stopping the nodes
// can cause another election.
func measureChurn(run *check.Run, course runfolder.Course) (*churn.Churn, []churn.Reign) {
	var all []churn.Sighting
	for _, node := range run.Nodes {
		seen := sightingsOf(node, run.EventsOf(node), processEnds(node, course))
		all = append(all, withPauses(seen, node, course.Faults)...)
	}
	slices.SortStableFunc(all, churn.Earlier)
	end := cmp.Or(course.End, course.At)
	var meter churn.Meter
	for _, s := range all {
		if s.At <= end {
			meter.See(s)
		}
	}
	return meter.Churn(end), meter.Reigns(end)
}

// sightingsOf returns each change of a node's role or term, and the end of each of its processes. "ends" is sorted.
func sightingsOf(node string, events *check.Events, ends []processEnd) []churn.Sighting {
	var seen []churn.Sighting
	var before churn.Sighting
	for i := range events.Len() {
		e := events.At(i)
		now := churn.Sighting{At: e.Mono, Node: node, Term: e.Term, Leads: before.Leads}
		switch e.Event {
		case observe.EventStart:
			if i > 0 {
				ended, _ := endBetween(ends, before.At, e.Mono)
				seen = append(seen, churn.Sighting{At: ended, Node: node})
			}
			now.Leads = false
		case observe.EventStop:
			now.Leads = false
		case observe.EventRole:
			now.Leads = e.Role == observe.RoleLeader
		case observe.EventLeader:
			if e.Leader != "" {
				now.Won = e.Term
			}
		case observe.EventWipe: // the harness writes it, long after the process has ended
			continue
		}
		if now.Leads && e.Event != observe.EventRole {
			now.Term = before.Term // a leader writes a higher term just before it steps down, and has not won that one
		}
		if now.Leads != before.Leads || now.Term != before.Term || now.Won != 0 {
			seen = append(seen, now)
		}
		before = now
	}
	if ended, isKnown := endBetween(ends, before.At, math.MaxInt64); isKnown {
		seen = append(seen, churn.Sighting{At: ended, Node: node})
	}
	return seen
}

// processEnd is the time within which a process has ended. A fault begins a moment before it acts.
type processEnd struct{ earliest, latest int64 }

// endBetween returns when a process ended, between its last event and the start of the next one. Without a record, that is its last event.
func endBetween(ends []processEnd, lastEvent, nextStart int64) (at int64, isKnown bool) {
	for _, end := range ends {
		if end.latest >= lastEvent && end.earliest < nextStart {
			return max(end.earliest, lastEvent), true
		}
	}
	return lastEvent, false
}

// processEnds returns the recorded ends of a node's processes, in order.
func processEnds(node string, course runfolder.Course) []processEnd {
	var ends []processEnd
	for _, f := range course.Faults {
		if !f.Kills() || !slices.Contains(f.Nodes, node) {
			continue
		}
		end := processEnd{f.From, f.From}
		for _, outage := range f.Outages {
			if outage.Node == node {
				end.latest = outage.From
			}
		}
		ends = append(ends, end)
	}
	for _, kill := range course.Kills {
		if kill.Node == node && kill.Process == "" {
			ends = append(ends, processEnd{kill.Mono, kill.Mono})
		}
	}
	for _, exit := range course.Exits {
		if exit.Node == node && exit.Process == "" {
			ends = append(ends, processEnd{exit.Mono, exit.Mono})
		}
	}
	slices.SortFunc(ends, func(a, b processEnd) int { return cmp.Compare(a.earliest, b.earliest) })
	return ends
}

// withPauses adds that a node does not lead while it is frozen. Afterwards, it has the role that it had before.
func withPauses(seen []churn.Sighting, node string, faults []check.Fault) []churn.Sighting {
	for _, f := range faults {
		for _, outage := range f.Outages {
			if f.Kind != check.FaultPause || outage.Node != node {
				continue
			}
			resumed := churn.Sighting{At: cmp.Or(outage.To, f.End()), Node: node}
			if next, _ := slices.BinarySearchFunc(seen, resumed, churn.Earlier); next > 0 {
				resumed.Term = seen[next-1].Term
				resumed.Leads = seen[next-1].Leads
			}
			seen = append(seen, churn.Sighting{At: outage.From, Node: node}, resumed)
			slices.SortStableFunc(seen, churn.Earlier)
		}
	}
	return seen
}
