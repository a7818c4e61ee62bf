package steady

import (
	"cmp"
	"fmt"
	"time"
)

const (
	// leastHits is how often a request must have followed the load until its absence alone can fail a run.
	leastHits = 4
	// shortPause is the longest pause of a request that is worth waiting for more than once.
	shortPause = 2 * time.Second

	mayBeBusy = "it may be busy with jobs"
)

// absence applies the rule to one flow: what has regularly succeeded without faults must succeed again.
func (q inquiry) absence(f *flow) []Lack {
	isUp := func(n *node) bool { return !n.last.Down }
	if !f.isDemanded() || (f.from != "" && !q.anyReplica(f.from, isUp)) || !q.anyReplica(f.to, isUp) {
		return nil
	}
	lack, isMissing := Lack{}, false
	switch {
	case f.after.slots == 0 && !q.isSilent(f.hangsAt) && f.failedAt < q.deadline && !q.isSpent():
		lack, isMissing = Lack{IsAwaited: true}, true // it shows as a refusal when the load gives up
	case f.getsOnlyErrors() && !(f.every > 0 && q.idleRequests[signature{f.from, f.to, f.name, Error}]): // an error may say that a queue is empty
		text := fmt.Sprintf("`%s` from %s to %s to get anything but errors", f.name, cmp.Or(f.from, "the load"), f.to)
		lack, isMissing = Lack{Text: text, But: "a few of them got errors without faults, too", IsAwaited: q.now <= q.deadline}, true
	case f.every > 0:
		lack, isMissing = q.absentPoll(f)
	case f.after.slots == 0:
		lack, isMissing = q.absentWork(f)
	}
	if !isMissing {
		return nil
	}
	lack.Node = q.anyNode(cmp.Or(f.from, f.to)).last.Node
	lack.flow = f
	if other := q.successor(f); other != nil {
		lack.But = fmt.Sprintf("%s now sends that to %s", cmp.Or(other.from, "the load"), other.to)
		lack.IsAwaited = lack.IsAwaited && !other.isNew() // otherwise the two may have nothing but a name in common
	}
	return []Lack{lack}
}

// absentPoll demands two successes, because one may be only that of a start or of a new connection.
func (q inquiry) absentPoll(f *flow) (Lack, bool) {
	text := fmt.Sprintf("%s to poll %s", f.from, Poll{Name: f.name, To: f.to, Every: f.every})
	lack := Lack{Text: text + ", as it did before", IsAwaited: q.now <= q.deadline+int64(2*f.pause())}
	isUntroubled := !q.hadTroubleSince(f.from, q.roundBegan)
	if f.after.slots >= 2 || (f.after.slots == 1 && isUntroubled && f.every > shortPause) {
		lack.Text = text + " as often as before"
		lack.But = "it still polls, so some of its threads may have ended or be busy"
		return lack, f.usual != vigour{} && !f.isUpToSpeed && !isUntroubled && f.every <= shortPause
	}
	isCalled := q.anyReplica(f.from, func(n *node) bool { return n.called })
	isBusy := func(n *node) bool {
		return isRecent(n.lastJob, max(lull, n.calmJobs.longestGap), q.now) || q.isAtWork(n)
	}
	switch {
	case isCalled && f.name == anyRequest:
		lack.But = "that may be replication, which turns round in a failover"
		lack.IsAwaited = q.now <= q.healedAt+int64(leastHold+2*f.pause())
	case !isCalled && q.anyReplica(f.from, isBusy):
		lack.But = mayBeBusy
	default:
		lack.Unsure = q.mayHaveFinished(f)
	}
	return lack, true
}

// mayHaveFinished reports whether a poll has stopped without a sign of trouble, at an age that no run has seen it outlive.
func (q inquiry) mayHaveFinished(f *flow) bool {
	if q.hasOutlivedLateEnd(f.from) {
		return false
	}
	hasRestarted := q.anyReplica(f.from, func(n *node) bool { return n.last.Began > f.last })
	mayBeTroubleOfAnother := f.failedAt < f.last && !hasRestarted && q.pollsAgain[f.from]
	return f.wasQuiet || !q.hadTroubleSince(f.from, f.last) || mayBeTroubleOfAnother
}

// hasOutlivedLateEnd reports whether some work of a service has ended in an earlier run, at an age that it has since passed without faults.
func (q inquiry) hasOutlivedLateEnd(service string) bool {
	known := q.known[service]
	return known.LateEnd > 0 && known.outlives(q.learned[service].Watched)
}

// absentWork is about a request that the load causes. It is missing once the load has gone on without it for three of its longest gaps.
func (q inquiry) absentWork(f *flow) (Lack, bool) {
	isOnlyOfStart := f.mayBeOfStart && f.seen.count < regularSlots
	if isOnlyOfStart || !f.followsLoad() {
		return Lack{}, false
	}
	clock, _ := f.pace()
	p := f.paces[clock]
	ticks := q.clock[clock] - q.clockAtHeal[clock]
	isDue := ticks >= 3*p.longestGap
	// The load must have asked for it after the time for recovery.
	lastChance := q.deadline + int64(f.pause())
	hasHadChance := q.tickedAt[clock] > lastChance || q.anyReplica(f.from, func(n *node) bool { return n.blamed })
	isWorthWaiting := q.load == Drivers || (q.load == Suite && f.pause() <= longestPoll/2)
	lack := Lack{IsAwaited: isWorthWaiting && !(isDue && hasHadChance) && q.now <= lastChance+int64(3*f.pause()+leastHold)}
	isLeftOut := q.hasSuite && q.load == Ended && q.passesInChecks >= p.longestGap // a large suite need pass only once
	if !isDue && !isLeftOut {
		return lack, lack.IsAwaited
	}
	lack.Text = fmt.Sprintf("`%s` from %s to %s to succeed again, as it did under load", f.name, cmp.Or(f.from, "the load"), f.to)
	lack.IsAwaited = lack.IsAwaited || q.now <= lastChance
	lack.OfWork = true
	lack.Unsure = q.mayHaveBeenJob(f)
	lack.But = q.explainWork(f, p, hasHadChance)
	if !isDue && lack.But == "" {
		lack.But = "the suite has run too seldom after the faults to be sure"
	}
	return lack, true
}

// explainWork says why a system may be sound although a request that the load has caused is missing; "" if nothing does.
func (q inquiry) explainWork(f *flow, p pace, hasHadChance bool) string {
	isLinkBack := q.isLinkBack[f.link()]
	isCalled := q.anyReplica(f.from, func(n *node) bool { return n.called })
	isBusy := func(n *node) bool {
		return q.isAtWork(n) && (n.last.Busy || p.hits < leastHits || n.lastAnswered > q.healedAt)
	}
	switch {
	case f.from == "" || q.isLoadMissing:
		return "the load may have changed what it does"
	case !p.keepsUp() || f.mayBeOfStart || (isLinkBack && p.hits < leastHits):
		return "it was not seen in enough passes of the load"
	case !hasHadChance:
		return "the load ended before the time for recovery"
	case f.wasQuiet || ((isLinkBack || !f.writes) && !q.hadTroubleSince(f.from, f.last)):
		return "it stopped without any error or restart"
	case isLinkBack && !f.writes && f.failedAt < f.last:
		return "other requests there succeed, so a cache may have replaced it"
	case isCalled && f.name == anyRequest && q.hasLink(f.to, f.from):
		return "that may be replication, which turns round in a failover"
	case !isCalled && q.anyReplica(f.from, isBusy):
		return mayBeBusy
	}
	return ""
}

// successor returns the flow of a standby, if f has not come back: the same request from another caller or to another callee. One that is
// new comes first.
func (q inquiry) successor(f *flow) (found *flow) {
	if f.after.slots > 0 {
		return nil
	}
	for _, other := range q.backByName[f.name] {
		hasMoved := other.from == f.from || (other.to == f.to && other.from != "")
		if hasMoved && other.isNew() {
			return other
		}
		if other.from == f.from && f.every > 0 {
			found = other
		}
	}
	return found
}

// hadTroubleSince reports whether a request of a service has failed since a moment, or one of its processes has started.
func (t *Tracker) hadTroubleSince(service string, when int64) bool {
	return t.anyReplica(service, func(n *node) bool { return n.lastTrouble > when || n.last.Began > when })
}
