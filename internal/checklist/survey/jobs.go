package survey

import (
	"slices"

	"whitewater/internal/network/request"
)

// This file has the rule for a racing job, which is background work that falls within a call by chance. Such a request is no cause
// of that call. The call still gets its site if each run has had the request there, because it may really make it.

// callsRacingWith names the calls within which a background request has fallen, or may fall in another list. It takes the times of all
// calls, in order. It returns nil for a request that only calls make.
func (s *Survey) callsRacingWith(u *usage, calls []int64) (names []string) {
	if u.isOnlyInCalls() && !u.wasJobInEachRun {
		return nil
	}
	var before, after []string
	for _, o := range u.occurrences {
		if o.call != request.NoCall {
			names = append(names, s.calls[o.call])
		}
		if u.isJob(o) {
			next, _ := slices.BinarySearch(calls, o.sent)
			before = append(before, s.nameAt(calls, next-1))
			after = append(after, s.nameAt(calls, next))
		}
	}
	return slices.Concat(names, soleName(before), soleName(after))
}

// nameAt returns the name of the call at an index, or "" if there is no such call.
func (s *Survey) nameAt(calls []int64, at int) string {
	if at < 0 || at >= len(calls) {
		return ""
	}
	return s.calls[calls[at]]
}

// soleName returns the name that all neighbours of a job share, if they do. Chance does not move a job into several different calls in
// every run, so the code has changed if another list has it there.
func soleName(neighbours []string) []string {
	names := slices.Compact(neighbours)
	if len(names) != 1 {
		return nil
	}
	return names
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
