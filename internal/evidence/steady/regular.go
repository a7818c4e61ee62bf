package steady

import (
	"cmp"
	"fmt"
	"time"
)

// This file tells the requests that the load causes from those of a service's start-up jobs, which may run during the first passes.

// longestDoubt is how long the load goes on, at most, only to show whether a request is regular.
const longestDoubt = 15 * time.Second

// sightings counts the ticks of the load in which a flow has succeeded since its caller was started. A burst counts once.
type sightings struct {
	count int
	tick  [clocks]int // of the latest
}

func (s *sightings) add(tick [clocks]int) {
	if s.count == 0 || tick != s.tick {
		s.count++
	}
	s.tick = tick
}

// forgetSightings takes a restart of a service. Its start-up jobs run again, which makes them no more regular.
func (t *Tracker) forgetSightings(service string) {
	for _, f := range t.allFlows {
		if f.from == service {
			f.seen = sightings{}
		}
	}
}

// followsLoad reports whether the flow looks like one that the load causes.
func (f *flow) followsLoad() bool {
	clock, ok := f.pace()
	p := f.paces[clock]
	isFrequent := p.follows() || p.followsLate() || (f.loaded.slots >= leastHits && f.pause() <= lull)
	return ok && (p.keepsUp() || (f.writes && isFrequent))
}

// hasLasted reports whether the flow has come in several ticks, and for as many passes as it was absent at first.
func (f *flow) hasLasted() bool {
	p := f.paces[passes]
	return f.seen.count >= regularSlots && p.last >= 2*p.first
}

// Undecided names a request that may be caused by the load or by a start-up job; "" if there is none, or a decision would take too long.
// The load should go on without faults until then.
func (t *Tracker) Undecided(now int64) string {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.doubtBegan = cmp.Or(t.doubtBegan, now)
	onePass := time.Duration(now-t.loadBegan) / time.Duration(max(1, t.clock[passes]))
	if onePass > longestPoll || time.Duration(now-t.doubtBegan) > longestDoubt {
		return ""
	}
	for _, f := range t.allFlows {
		isWork := f.from != "" && f.every == 0 && f.isDemanded() && f.followsLoad()
		if isWork && !f.hasLasted() && !t.hasStopped(f, now) {
			return fmt.Sprintf("`%s` from %s to %s", f.name, f.from, f.to)
		}
	}
	return ""
}

// mayHaveBeenJob reports whether a flow was too brief to be sure that the load has caused it. No attempt has failed since its last success.
func (q inquiry) mayHaveBeenJob(f *flow) bool {
	isBrief := time.Duration(f.last-f.loaded.first) <= longestPoll
	return isBrief && !f.hadLasted && f.failedAt < f.last && !q.hasOutlivedLateEnd(f.from)
}
