package attempt

import (
	"slices"
	"time"

	"whitewater/internal/network/request"
)

// This file tells whether a later call has met the outage of a fault. One lost request can open a circuit breaker, or spoil a whole pool.

// wasLeftEarly reports whether the suite has left a call before any timeout, as a browser does when it goes to another page.
func (c Call) wasLeftEarly() bool {
	return c.IsLeft && c.Connecting+time.Duration(c.Ended-c.Sent) < request.ShortestTimeout
}

// isOfOutage reports whether the outage explains the error of a call. It does unless the service has got all that it asked for.
func (m meeting) isOfOutage(c Call) bool {
	if c.IsStream && c.IsLeft { // a test that fails leaves its streams
		return m.hasMetOutage(c)
	}
	hasAsked := slices.ContainsFunc(m.t.workFor(c), func(w Work) bool { return w.Trouble <= Rejected })
	return c.IsLeft || c.isLimited() || !hasAsked || m.hasMetOutage(c)
}

// hasMetOutage reports whether a request for a call has failed, or the service has avoided what the fault has hit.
func (m meeting) hasMetOutage(c Call) bool {
	now := m.t.workFor(c)
	if slices.ContainsFunc(now, func(w Work) bool { return m.showsOutage(w, now) }) {
		return true
	}
	before, isPlanned := m.last.counterpart(c)
	if !isPlanned || m.work.Name == "" {
		return false
	}
	then := m.last.workFor(before)
	avoids := func(is func(Work) bool) bool { return slices.ContainsFunc(then, is) && !slices.ContainsFunc(now, is) }
	return avoids(func(w Work) bool { return w.To == m.work.To }) || avoids(func(w Work) bool { return w.Route == m.work.Route })
}

// showsOutage takes one of all requests for a call. A service that has asked others is judged by those requests, and not by its answer.
func (m meeting) showsOutage(w Work, all []Work) bool {
	isMiddle := slices.ContainsFunc(all, func(other Work) bool { return other.From == w.To })
	mayHoldLocks := !m.hit.Then.Breaks() || m.hit.Then == request.LeaveDead // the callee still believes in the connection
	switch w.Trouble {
	case Unanswered:
		return true
	case Declined:
		return !isMiddle
	case Rejected:
		return !isMiddle && mayHoldLocks && w.To == m.work.To
	}
	return false
}

// workFor returns the requests that services have made for a call, or may have. A failed attempt to connect belongs to no call.
func (t *Traffic) workFor(c Call) (all []Work) {
	for _, w := range t.work {
		isMeanwhile := w.Sent <= c.Ended && c.Sent <= w.Ended
		mayBeOfAny := w.Call == request.SeveralCalls || (w.Call == request.NoCall && (c.Opaque || w.Trouble == Unanswered))
		if !w.IsCall && (w.Call == c.Sent || (isMeanwhile && mayBeOfAny)) {
			all = append(all, w)
		}
	}
	return all
}

// isUnreadApart returns [Facts.IsUnreadApart]. The answer to unread data may be an error, so this must not have caused the request that
// was hit, and must have gone as usual afterwards.
func (m meeting) isUnreadApart() bool {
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
		return c.isOpenAt(m.hit.Sent) || hasEndedOtherwise || m.hasMetOutage(c)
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
