package steady

import (
	"fmt"
	"maps"
	"slices"
	"time"
)

// output is the writes of a worker to one service that the load has caused.
type output struct {
	signatures signatures
	calm       series
	resumed    bool // since the faults have ended
}

// noteOutput takes a request that was served.
func (t *Tracker) noteOutput(one signature, r Request, isIdlePoll bool) {
	if !r.Writes || isIdlePoll || one.to == "" {
		return
	}
	known := t.outputs[one.from][one.to]
	switch {
	case t.phase == loaded && known == nil:
		known = &output{signatures: signatures{}}
		t.outputs[one.from][one.to] = known
		fallthrough
	case t.phase == loaded:
		known.signatures.add(one)
		known.calm.add(r.Ended)
	case t.phase == healed && known != nil && (known.signatures[one] || !t.idleRequests[one]):
		known.resumed = true
	}
}

// dropRareOutputs forgets those that have not recurred until the first fault.
func (t *Tracker) dropRareOutputs(now int64) {
	for _, outputs := range t.outputs {
		maps.DeleteFunc(outputs, func(_ string, o *output) bool {
			return o.calm.slots < 2 || !isRecent(o.calm.last, max(o.calm.longestGap, lull), now)
		})
	}
}

// doesNotWork is about a worker that nobody calls, and whose writes have followed those of the load.
func (t *Tracker) doesNotWork(n *node, now int64) Lack {
	const leastWrites, expectedJobs = 10, 6
	wasStandby := func(other *node) bool {
		return !other.called && other.Service != n.Service && other.calm.jobs.slots == 0 && other.after.jobs.slots >= regularSlots
	}
	isCalled := t.anyReplica(n, func(other *node) bool { return other.called })
	if n.last.Down || isCalled || t.learned[n.Service].Habit != Stays || slices.ContainsFunc(t.all(), wasStandby) {
		return Lack{}
	}
	writes := t.load.writesAfter - n.life.writesBefore
	stillWrites := time.Duration(now-t.load.lastWriteAfterEnd) <= lull
	for _, to := range slices.Sorted(maps.Keys(t.outputs[n.Service])) {
		o := t.outputs[n.Service][to]
		enough := writes >= leastWrites && writes*o.calm.slots >= expectedJobs*t.load.calmWrites
		if o.resumed || !(enough || stillWrites) {
			continue
		}
		text := fmt.Sprintf("%s to write to %s again, as it did under load; the load has made %d writes meanwhile", n.Service, to, t.load.writesAfter)
		return Lack{Text: text, Grace: 2 * o.calm.longestGap, Slight: !enough || t.anyReplica(n, t.isAtWork)}
	}
	return Lack{}
}
