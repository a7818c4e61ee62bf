package attempt

import (
	"slices"

	"whitewater/internal/network/request"
)

// cameAgain reports whether a request has been repeated after its call was answered. That may have fallen within a later call.
func (b *Baseline) cameAgain(t *Traffic, hit Work, struck Call) bool {
	before, _ := b.last.counterpart(struck)
	later := func(t *Traffic, c Call) int {
		return t.count(func(w Work) bool {
			return w.Sent > c.Sent && w.Call != c.Sent && (hit.Writes || w.Call == request.NoCall)
		})[hit.Route]
	}
	return later(t, struck) > later(b.last, before)
}

// wasDoneInTime looks at the run as it was shortly before the end of the suite's longest wait after a hit.
func (b *Baseline) wasDoneInTime(t *Traffic, hit Work) bool {
	until := t.endOfLongestWait(hit.Sent) - int64(shortestDelay)
	early := &Traffic{
		calls: slices.DeleteFunc(slices.Clone(t.calls), func(c Call) bool { return c.Sent > until }),
		work:  slices.DeleteFunc(slices.Clone(t.work), func(w Work) bool { return w.Ended > until }),
	}
	isRetry := func(w Work) bool { return w.Route == hit.Route && w.Sent > hit.Sent && w.IsDone }
	return slices.ContainsFunc(early.work, isRetry) && len(b.Missing(early)) == 0
}

// endOfLongestWait returns when the suite sent the read, after a moment, that lies farthest behind its last write; 0 if there is none.
func (t *Traffic) endOfLongestWait(since int64) (end int64) {
	var longest int64
	for _, c := range t.calls {
		if c.Writes {
			since = max(since, c.Ended)
		} else if c.Sent-since > longest {
			longest = c.Sent - since
			end = c.Sent
		}
	}
	return end
}
