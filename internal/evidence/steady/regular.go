package steady

import (
	"fmt"
	"time"
)

// This file tells the requests that the load causes from those of a service's start-up jobs, which may run during the first passes.

// leastWork is how long a request must have recurred until it is no longer taken for a job.
const leastWork = 2 * time.Second

// sightings counts the ticks of the load in which a flow has succeeded since its caller was started. A brief burst counts once.
type sightings struct {
	count int
	tick  [clocks]int // of the latest
	when  int64       // likewise
}

func (s *sightings) add(tick [clocks]int, when int64) {
	isNew := tick != s.tick && time.Duration(when-s.when) >= slot
	if s.count == 0 || isNew {
		*s = sightings{s.count + 1, tick, when}
	}
}

// noteRestart keeps start-up jobs from looking regular because each start repeats them. A request that has not followed the load so far,
// although it had the chance, must from now on come in several ticks of one process.
func (t *Tracker) noteRestart(service string) {
	for _, f := range t.allFlows {
		if f.from != service {
			continue
		}
		hasMissedPasses := f.seen.count < t.clock[passes]
		if hasMissedPasses && !f.followsLoad() {
			f.mayBeOfStart = true
		}
		f.seen = sightings{}
	}
}

// followsLoad reports whether the flow looks like one that the load causes.
func (f *flow) followsLoad() bool {
	clock, ok := f.pace()
	p := f.paces[clock]
	isFrequent := p.follows() || p.followsLate() || (f.loaded.slots >= leastHits && f.pause() <= lull)
	return ok && (p.keepsUp() || (f.writes && isFrequent))
}

// hasLasted reports whether the flow has come for some time, in several ticks, and for as many passes as it was absent at first.
func (f *flow) hasLasted() bool {
	p := f.paces[passes]
	span := time.Duration(f.loaded.last - f.loaded.first)
	return span >= leastWork && f.seen.count >= regularSlots && p.last >= 2*p.first
}

// Undecided names a request that may be caused by the load or by a start-up job; "" if there is none, or a decision would take too long.
// The load should go on without faults until then. A request is given some time, because a worker may only have a slow job.
func (t *Tracker) Undecided(now int64) string {
	t.mu.Lock()
	defer t.mu.Unlock()
	onePass := time.Duration(now-t.loadBegan) / time.Duration(max(1, t.clock[passes]))
	if t.phase != loaded || onePass > longestPoll {
		return ""
	}
	for _, f := range t.allFlows {
		isWork := f.from != "" && f.every == 0 && f.isDemanded() && f.followsLoad()
		hasEnded := t.hasStopped(f, now) && time.Duration(now-f.last) > calmWatch
		if isWork && !f.hasLasted() && !hasEnded {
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
