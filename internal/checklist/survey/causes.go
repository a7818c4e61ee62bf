package survey

import (
	"maps"
	"slices"

	"whitewater/internal/campaign/memory"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/trap"
)

// This file finds the requests that each call causes. The next list compares them with its own, to see which sites have changed.

func (s *Survey) countCall(name string, run int) {
	if s.times[name] == nil {
		s.times[name] = make([]int, len(s.runs))
	}
	s.times[name][run]++
}

// Calls returns the calls that each run of the suite makes, with their causes: see [memory.Suite.Calls].
func (s *Survey) Calls() map[memory.Key]memory.Call {
	if len(s.runs) == 0 {
		return nil
	}
	all := map[memory.Key]memory.Call{memory.KeyOf(trap.Background): {Causes: map[memory.Key]memory.Range{}}}
	for name, each := range s.times {
		c := memory.Call{Causes: map[memory.Key]memory.Range{}}
		if slices.Min(each) == slices.Max(each) {
			c.Times = each[0]
		}
		if slices.Min(each) > 0 {
			all[memory.KeyOf(name)] = c
		}
	}
	calls := slices.Sorted(maps.Keys(s.calls))
	for one, u := range s.routes {
		if u.prepares {
			continue
		}
		for name, times := range s.causesOf(u, calls) {
			if c, isUsual := all[memory.KeyOf(name)]; isUsual {
				c.Causes[one.key()] = times
			}
		}
	}
	return all
}

// causesOf returns how often a request is made in the background and in each call, by the name of the call.
// It takes the times of all calls, in order.
func (s *Survey) causesOf(u *usage, calls []int64) map[string]memory.Range {
	anyNumber := memory.Range{0, MostInCall}
	causes := s.rangesInCalls(u)
	for _, name := range s.callsRacingWith(u, calls) {
		causes[name] = anyNumber
	}
	causes[trap.Background] = anyNumber
	if s.isJobInEachRun(u) {
		causes[trap.Background] = memory.Range{1, MostInCall}
	}
	return causes
}

// rangesInCalls returns how often a single call of each name has had a request at most, as a range over the runs.
func (s *Survey) rangesInCalls(u *usage) map[string]memory.Range {
	type callInRun struct {
		call int64
		run  int
	}
	inCall := map[callInRun]int{}
	most := map[string][]int{}
	for _, o := range u.occurrences {
		if o.call == request.NoCall {
			continue
		}
		name := s.calls[o.call]
		if most[name] == nil {
			most[name] = make([]int, len(s.runs))
		}
		at := callInRun{o.call, o.run}
		inCall[at]++
		most[name][o.run] = max(most[name][o.run], min(inCall[at], MostInCall))
	}
	ranges := map[string]memory.Range{}
	for name, each := range most {
		ranges[name] = memory.Range{slices.Min(each), slices.Max(each)}
	}
	return ranges
}
