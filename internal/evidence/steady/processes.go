package steady

import (
	"cmp"
	"fmt"
	"time"

	"whitewater/internal/base/plural"
)

// A process must last for leastHold after it has become ready or begun to work. If an earlier one has failed after the faults, it must
// outlive that one, up to longestHold.
const leastHold, longestHold = 3 * time.Second, 20 * time.Second

func (q inquiry) doesNotLast(n *node) []Lack {
	look, s := n.last, q.learned[n.Service]
	untouched := look.Runs && look.Began < q.firstFault && time.Duration(q.now-look.Began) >= leastHold
	// A process that has worked may end with 0 on purpose, as one with a limit on its jobs does.
	hasWorked := n.useful.slots >= 2 || n.served >= inARow
	hasRepeated := look.CleanExits > n.cleanAtHeal && (s.Habit == Repeats || hasWorked)
	if look.Completed != 0 || look.Down || hasRepeated || untouched { // the judge sees an exit for good by itself
		return nil
	}
	sign := cmp.Or(n.life.readyAt, n.life.firstRequest, look.Began+int64(min(s.Start, longestStart)))
	if look.Runs && q.now >= max(sign+int64(leastHold), look.Began+int64(n.hold)) {
		return nil
	}
	text := fmt.Sprintf("%s to keep running; it has failed %s, and exited %s with code 0",
		look.Node, plural.Count(look.Failures, "time"), plural.Count(look.CleanExits, "time"))
	if look.LastFailure != "" {
		text += "; its last failure: " + look.LastFailure
	}
	hasTimeToLast := look.Began <= q.deadline && q.now <= q.deadline+int64(longestStart+longestHold)
	return []Lack{{Node: look.Node, Text: text, IsAwaited: hasTimeToLast, OfProcess: true}}
}

// doesNotLoop is about a job in a loop that makes requests in each round.
func (q inquiry) doesNotLoop(n *node) []Lack {
	s := q.learned[n.Service]
	goesOn := func(other *node) bool {
		return other.called || other.last.CleanExits > other.cleanAtHeal || other.made.slots >= 2
	}
	if s.Habit != Repeats || len(s.Calls) == 0 || n.last.Down || q.anyReplica(n.Service, goesOn) {
		return nil
	}
	lack := Lack{Node: n.last.Node, Text: n.last.Node + " to end or to make requests again", IsAwaited: q.now <= q.deadline+int64(2*s.Start)}
	if q.anyReplica(n.Service, q.isAtWork) {
		lack.But = mayBeBusy
	}
	return []Lack{lack}
}

// isAtWork reports whether a silent process may have a long job: its last request was no idle one, and it computes or sleeps. Runtimes
// have timers of their own, so another wait with a limit counts only if the process has not shown that its jobs are short.
func (t *Tracker) isAtWork(n *node) bool {
	const manyJobs = 3
	gotJob := n.lastAnswered > n.last.Began && n.lastRequest.answer == Served && !t.idleRequests[n.lastRequest]
	waits := n.last.Sleep >= lull && n.calmJobs.slots < manyJobs
	return gotJob && (n.last.Busy || n.last.LongSleep || waits)
}
