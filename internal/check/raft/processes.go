package raft

import (
	"cmp"
	"iter"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

// process is the events of one process of a node.
type process struct {
	log       *check.Events
	from, to  int  // positions in log; to is the one after the last event
	wiped     bool // the node's disk was wiped before this process started
	restarted bool // an earlier process used the same disk
	complete  bool // for a restarted process: no kill lost events of the earlier ones
}

// processes splits a node's events wherever a process started or the disk was wiped.
func processes(r *check.Run, node string) []process {
	var all []process
	log, begin, wiped := r.EventsOf(node), 0, false
	for i := range log.Len() {
		e := log.At(i)
		if e.Event == observe.EventWipe {
			begin, wiped = i+1, true
			continue
		}
		if i+1 < log.Len() {
			if next := log.At(i + 1); next.Inc == e.Inc && next.Event != observe.EventWipe {
				continue
			}
		}
		p := process{log: log, from: begin, to: i + 1, wiped: wiped}
		if len(all) > 0 && !wiped {
			before := all[len(all)-1]
			stopped := before.last().Event == observe.EventStop
			// A kill can lose events. The state on disk is then unknown until a later process commits: its first commit shows what it
			// recovered. So a clean stop of the previous process is not always enough.
			p.restarted, p.complete = true, stopped && (before.complete || !before.restarted || before.committed())
		}
		all = append(all, p)
		begin, wiped = i+1, false
	}
	return all
}

func (p process) events() iter.Seq[observe.Event] { return p.log.Between(p.from, p.to) }
func (p process) first() observe.Event            { return p.log.At(p.from) }
func (p process) last() observe.Event             { return p.log.At(p.to - 1) }

func (p process) committed() bool {
	for e := range p.events() {
		if e.Event == observe.EventCommit {
			return true
		}
	}
	return false
}

// monotonicSeconds is the metric with the time since the process started, by its own clock.
const monotonicSeconds = "raft_monotonic_seconds"

// samplesByProcess groups a node's successful samples by process, each group in the order in which the node answered.
// Counters and indexes can be compared only within a process.
func samplesByProcess(samples []observe.Sample) [][]observe.Sample {
	var processes [][]observe.Sample
	position := map[float64]int{}
	for _, s := range samples {
		if s.Err != "" {
			continue
		}
		i, known := position[s.Start]
		if !known {
			i = len(processes)
			position[s.Start] = i
			processes = append(processes, nil)
		}
		processes[i] = append(processes[i], s)
	}
	for _, p := range processes {
		slices.SortStableFunc(p, func(a, b observe.Sample) int {
			return cmp.Or(cmp.Compare(a.Series[monotonicSeconds], b.Series[monotonicSeconds]), cmp.Compare(a.Mono, b.Mono))
		})
	}
	return processes
}

// eventsByTime merges the events of all nodes.
func eventsByTime(r *check.Run) iter.Seq[observe.Event] {
	type place struct {
		mono           int64
		node, position int32
	}
	var logs []*check.Events
	total := 0
	for i, node := range r.Nodes {
		logs = append(logs, r.EventsOf(node))
		total += logs[i].Len()
	}
	places := make([]place, 0, total)
	for node, log := range logs {
		for i := range log.Len() {
			places = append(places, place{log.Mono(i), int32(node), int32(i)})
		}
	}
	slices.SortFunc(places, func(a, b place) int {
		return cmp.Or(cmp.Compare(a.mono, b.mono), cmp.Compare(a.node, b.node), cmp.Compare(a.position, b.position))
	})
	return func(yield func(observe.Event) bool) {
		for _, p := range places {
			if !yield(logs[p.node].At(int(p.position))) {
				return
			}
		}
	}
}

func sortedKeys[V any](m map[string]V) []string {
	keys := make([]string, 0, len(m))
	for key := range m {
		keys = append(keys, key)
	}
	slices.Sort(keys)
	return keys
}

// firstKill returns when the node was first killed in the interval (since, limit). Without such a kill it returns limit.
func firstKill(r *check.Run, node string, since, limit int64) int64 {
	for _, f := range r.Faults {
		if f.Kills() && f.From > since && f.Affects(node) {
			limit = min(limit, f.From)
		}
	}
	return limit
}
