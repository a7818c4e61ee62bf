package attempt

import (
	"slices"
	"time"

	"whitewater/internal/network/request"
)

// This file tells whether a later call has met the outage of a fault. One lost request can open a circuit breaker, or spoil a whole pool.

// wasLeftEarly reports whether the suite has left a call before any timeout, as a browser does when it goes to another page.
func (c Call) wasLeftEarly() bool {
	return c.IsLeft && c.Connecting+time.Duration(c.Ended-c.Sent) < shortestDelay
}

// isOfOutage reports whether the outage explains the error of a call. It does unless the service has got all that it asked for.
// Any call of that name shows what it may need, because a cache can be cold after the fault.
func (m meeting) isOfOutage(c Call) bool {
	work := m.t.workFor(c)
	if c.IsStream && c.IsLeft { // a test that fails leaves its streams
		return m.hasFailed(work)
	}
	usual := m.last.byName[c.Name]
	hasAsked := slices.ContainsFunc(work, isAnswered)
	saysUnavailable := c.Refused && c.Answer != "500"
	isTurnedAway := !hasAsked && (len(usual) == 0 || saysUnavailable) // a service may refuse all calls while another is away
	if c.IsLeft || c.isLimited() || isTurnedAway || m.hasFailed(work) {
		return true
	}
	return slices.ContainsFunc(usual, func(at int) bool {
		usualWork := m.last.workFor(m.last.calls[at])
		return avoids(work, usualWork, m.isAtCallee) || avoids(work, usualWork, isAnswered)
	})
}

// hasMetOutage reports whether the outage may have changed an answer that is no error.
// A 4xx does not count for what it has avoided, because a service that misses its data also stops early, unless it stands for a 500.
func (m meeting) hasMetOutage(c Call) bool {
	work := m.t.workFor(c)
	before, isPlanned := m.last.counterpart(c)
	passesErrorOn := slices.ContainsFunc(work, func(w Work) bool { return w.Trouble == Failed })
	mayHaveAvoided := isPlanned && (c.Error == "" || passesErrorOn)
	return m.hasFailed(work) || (mayHaveAvoided && avoids(work, m.last.workFor(before), m.isAtCallee))
}

// avoidsOnlyTheHit reports whether a call lacks the request that was hit. That can be a circuit breaker for it, or missing data.
func (m meeting) avoidsOnlyTheHit(c Call) bool {
	before, isPlanned := m.last.counterpart(c)
	return isPlanned && avoids(m.t.workFor(c), m.last.workFor(before), func(w Work) bool { return w.Route == m.work.Route })
}

func isAnswered(w Work) bool { return w.Trouble <= Rejected }

func (m meeting) isAtCallee(w Work) bool { return w.To == m.work.To }

// avoids reports whether the work for a call has none of some requests, although that for one of the baseline has.
func avoids(work, usual []Work, is func(Work) bool) bool {
	return slices.ContainsFunc(usual, is) && !slices.ContainsFunc(work, is)
}

// hasFailed reports whether one of the requests for a call has failed. A service that has asked others is judged by those, and not by its answer.
func (m meeting) hasFailed(all []Work) bool {
	mayHoldLocks := !m.hit.Then.Breaks() || m.hit.Then == request.LeaveDead // the callee still believes in the connection
	return slices.ContainsFunc(all, func(w Work) bool {
		mayBeOfData := w.Trouble == Failed || w.Trouble == Rejected
		mayBeOutage := w.Trouble == Declined || (mayBeOfData && mayHoldLocks && m.isAtCallee(w))
		return w.Trouble == Unanswered || (mayBeOutage && !slices.ContainsFunc(all, w.isAtCallerOf))
	})
}

func (w Work) isAtCallerOf(other Work) bool { return w.To == other.From }

// workFor returns the requests that services have made for a call, or may have. A failed attempt to connect belongs to no call.
func (t *Traffic) workFor(c Call) (all []Work) {
	for _, at := range t.byCall[c.Sent] {
		all = append(all, t.work[at])
	}
	background := t.unanswered
	if c.Opaque {
		background = t.byCall[request.NoCall]
	}
	return slices.Concat(all, t.workDuring(c, t.byCall[request.SeveralCalls]), t.workDuring(c, background))
}

// workDuring takes the indexes of some requests, which are in the order of their ends.
func (t *Traffic) workDuring(c Call, indexes []int) (all []Work) {
	for _, at := range indexes[t.firstEndAfter(c.Sent-1, indexes):] {
		w := &t.work[at]
		if w.Ended > c.Ended+t.longestWork {
			break
		}
		if w.Sent <= c.Ended {
			all = append(all, *w)
		}
	}
	return all
}

// isUnreadApart returns [Facts.IsUnreadApart]. The answer to unread data may be an error, so this must not have caused the request that
// was hit, and must have gone as usual afterwards.
func (m meeting) isUnreadApart(mayTellLater bool) bool {
	if m.work.Name == "" || !slices.ContainsFunc(m.t.calls, func(c Call) bool { return c.Opaque }) {
		return false
	}
	if m.hit.Call == request.NoCall && m.t.lastWriteBefore(m.hit.Sent).Opaque {
		return false
	}
	return !slices.ContainsFunc(m.t.calls, func(c Call) bool {
		if !c.Opaque || c.Ended < m.hit.Sent {
			return false
		}
		before, isPlanned := m.last.counterpart(c)
		hasEndedOtherwise := isPlanned && before.Answer != c.Answer
		mayBeTold := mayTellLater || c.isOpenAt(m.hit.Sent)
		return mayBeTold || hasEndedOtherwise || m.hasMetOutage(c)
	})
}

// lastWriteBefore returns the call that a job at some moment most likely stems from; an empty one if there is none.
func (t *Traffic) lastWriteBefore(when int64) (last Call) {
	for _, c := range t.calls {
		isLater := last.Sent < c.Sent && c.Sent <= when
		if isLater && (c.Writes || c.Opaque) {
			last = c
		}
	}
	return last
}
