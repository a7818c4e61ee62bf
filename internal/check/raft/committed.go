package raft

import (
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

// position names an entry. By Log Matching, entries with the same position are equal.
type position struct{ index, term uint64 }

// commitReport is the first event that reported an entry as committed or applied.
type commitReport struct {
	entry observe.Entry
	event *origin // nil: no node reported the entry
}

// committedEntries returns the entries that some node reported as committed or applied, by index.
func committedEntries(r *check.Run) map[uint64]commitReport {
	first := map[uint64]commitReport{}
	for _, node := range r.Nodes {
		for e := range r.EventsOf(node).All() {
			if e.Event != observe.EventCommit && e.Event != observe.EventApply {
				continue
			}
			var from *origin
			for i, entry := range e.Entries {
				index := e.First + uint64(i)
				if known, reported := first[index]; !reported || e.Mono < known.event.mono {
					if from == nil {
						from = originOf(&e)
					}
					first[index] = commitReport{entry, from}
				}
			}
		}
	}
	return first
}

// appliedIndexes maps a node and a value of its applied index to the time when the node first reported that value. A snapshot can end only
// at one of these values.
type appliedIndexes map[string]map[uint64]int64

func appliedIndexesOf(r *check.Run) appliedIndexes {
	return indexesOf(r, observe.EventApply, observe.EventSnapshot, observe.EventInstall)
}

// snapshotIndexesOf returns only those values at which the node reported a snapshot.
func snapshotIndexesOf(r *check.Run) appliedIndexes {
	return indexesOf(r, observe.EventSnapshot, observe.EventInstall)
}

func indexesOf(r *check.Run, events ...string) appliedIndexes {
	all := appliedIndexes{}
	for _, node := range r.Nodes {
		all[node] = map[uint64]int64{}
		for e := range r.EventsOf(node).All() {
			if !slices.Contains(events, e.Event) {
				continue
			}
			if since, known := all[node][e.Last]; !known || e.Mono < since {
				all[node][e.Last] = e.Mono
			}
		}
	}
	return all
}

// elsewhere reports whether another node's applied index was exactly index at the given time or earlier. If so, that node may have sent a
// snapshot that ends at index.
func (a appliedIndexes) elsewhere(node string, index uint64, before int64) bool {
	for other, indexes := range a {
		if since, known := indexes[index]; known && other != node && since <= before {
			return true
		}
	}
	return false
}

// reportedElsewhere reports whether a node other than this one had the entry at p in its log.
func reportedElsewhere(r *check.Run, node string, p position) bool {
	for _, other := range r.Nodes {
		if other == node {
			continue
		}
		for e := range r.EventsOf(other).All() {
			switch e.Event {
			case observe.EventAppend:
				if e.First <= p.index && p.index <= e.Last && e.Entries[p.index-e.First].Term() == p.term {
					return true
				}
			case observe.EventSnapshot, observe.EventInstall, observe.EventStart:
				if e.Last == p.index && e.LastTerm == p.term {
					return true
				}
			}
		}
	}
	return false
}
