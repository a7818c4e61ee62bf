package steady

import (
	"fmt"
	"maps"
	"slices"
	"time"
)

// output is the writes of a worker to one service that the load has caused.
type output struct {
	signatures   signatures
	calm         series
	resumed      bool // since the faults have ended
	writesBefore int  // see load.writesAfter; those before a process failed do not count
}

// noteOutput takes a request that was served.
func (t *Tracker) noteOutput(one signature, r Request, isIdlePoll bool) {
	if !r.Writes || isIdlePoll || one.to == "" {
		return
	}
	outputs := t.outputs[one.from]
	switch t.phase {
	case loaded:
		if outputs[one.to] == nil {
			outputs[one.to] = &output{signatures: signatures{}}
		}
		outputs[one.to].signatures.add(one)
		outputs[one.to].calm.add(r.Ended)
	case healed:
		for to, o := range outputs {
			same := one
			same.to = to
			isFailover := to != one.to && outputs[one.to] == nil
			isNewKind := to == one.to && !t.idleRequests[one]
			o.resumed = o.resumed || isNewKind || (o.signatures[same] && (to == one.to || isFailover))
		}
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
	stillWrites := time.Duration(now-t.load.lastWriteAfterEnd) <= lull
	for _, to := range slices.Sorted(maps.Keys(t.outputs[n.Service])) {
		o := t.outputs[n.Service][to]
		writes := t.load.writesAfter - o.writesBefore
		enough := writes >= leastWrites && writes*o.calm.slots >= expectedJobs*t.load.calmWrites
		if o.resumed || !(enough || stillWrites) {
			continue
		}
		// One that still polls, and has met no trouble, may only have found nothing new in the writes.
		hadTrouble := t.anyReplica(n, func(other *node) bool { return other.lastTrouble > o.calm.last || other.last.Began > t.firstFault })
		mayBeContent := len(t.polls[n.Service]) > 0 && !hadTrouble
		text := fmt.Sprintf("%s to write to %s again, as it did under load; the load has made %d writes meanwhile", n.Service, to, t.load.writesAfter)
		return Lack{Text: text, Grace: 2 * o.calm.longestGap, Slight: !enough || mayBeContent || t.anyReplica(n, t.isAtWork)}
	}
	return Lack{}
}
