package survey

import (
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
	for one, u := range s.routes {
		if u.prepares {
			continue
		}
		for name, times := range s.causesOf(u) {
			if c, isUsual := all[memory.KeyOf(name)]; isUsual {
				c.Causes[one.key()] = times
			}
		}
	}
	return all
}

// causesOf returns how often a request is made in the background and in each call, by the name of the call.
// If the request is background work at all, no call has to make it, because a job can fall within any call.
func (s *Survey) causesOf(u *usage) map[string]memory.Range {
	anyNumber := memory.Range{0, MostInCall}
	causes := s.rangesInCalls(u)
	isJobInEachRun := s.isJobInEachRun(u)
	if isJobInEachRun || !u.isOnlyInCalls() {
		for name := range causes {
			causes[name] = anyNumber
		}
	}
	causes[trap.Background] = anyNumber
	if isJobInEachRun {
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

// isJobInEachRun reports whether each run has had an effect in the background. Other background requests may come from a timer.
func (s *Survey) isJobInEachRun(u *usage) bool {
	hasJob := make([]bool, len(s.runs))
	for _, o := range u.occurrences {
		hasJob[o.run] = hasJob[o.run] || u.isJob(o)
	}
	return u.wasJobInEachRun || !slices.Contains(hasJob, false)
}

// isJob reports whether an occurrence is an effect in the background, and not the poll of an idle worker.
func (u *usage) isJob(o occurrence) bool {
	return o.call == request.NoCall && u.effects > 0 && u.matters(o, request.Aim{})
}
