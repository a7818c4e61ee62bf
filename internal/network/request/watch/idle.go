package watch

import (
	"cmp"
	"net/netip"
	"slices"
	"time"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/protocols"
)

const (
	// blockingTime is how long a request must have waited until its connection counts as idle, as during a long poll.
	blockingTime = 200 * time.Millisecond
	// A connection with fewer requests than keptRequests may be about to end, unless it has been silent for keptTime.
	keptRequests, keptTime = 5, 100 * time.Millisecond
)

// Idle is a connection that carries nothing now. Its moment is that of its last request.
type Idle struct {
	request.Moment
	Caller, Callee         netip.AddrPort
	NextRequest, NextReply uint32 // sequence numbers
}

// usage is how a connection has been used so far.
type usage struct {
	last           *call // nil before the first request
	requests       int
	sample         sample
	lastData       int64 // when a side last sent some
	holdsLocks     bool  // see [request.Protocol]; that stays true under TLS
	inTransaction  bool  // before the last request
	overlaps       bool  // a request has come soon after one that had no reply yet
	caller, callee netip.AddrPort
}

// note takes a new request.
func (u *usage) note(one *call) {
	before := u.last
	u.last = one
	u.requests++
	u.sample.note(one.Name, u.requests)
	if before == nil {
		return
	}
	u.inTransaction = u.holdsLocks && one.on.leavesTransactionOpen(before)
	isPending := one.on.open[before] && before.requestEnd != one.requestEnd // a batch in one segment may be that of a caller that blocks
	u.overlaps = u.overlaps || (isPending && time.Duration(one.Sent-before.Sent) < request.ShortestTimeout)
}

// idleFor returns 0 if the connection is at work.
func (c *connection) idleFor(now int64) time.Duration {
	u := &c.usage
	silence := time.Duration(now - u.lastData)
	switch {
	case u.last == nil, c.callerEnded != 0, c.calleeEnded != 0:
		return 0
	case u.requests < keptRequests && silence < keptTime:
		return 0
	case len(c.open) > 0 && silence < c.pollingTime():
		return 0
	case u.holdsLocks && c.mayBeInTransaction(silence):
		return 0
	}
	return silence
}

// pollingTime returns how long the requests without a reply must have waited to count as long polls. A write may only be slow, unless
// it takes a job away.
func (c *connection) pollingTime() time.Duration {
	for one := range c.open {
		if purpose := c.purposeOf(one.Kind); purpose.MayWrite && !purpose.Removes {
			return request.LongIdle
		}
	}
	return blockingTime
}

// mayBeInTransaction goes by the replies. Where they do not tell, as under TLS or after an error of MySQL, only a long silence does.
func (c *connection) mayBeInTransaction(silence time.Duration) bool {
	last := c.usage.last
	isUnsure := silence < request.LongIdle
	if last.IsTurn() {
		return isUnsure
	}
	return c.leavesTransactionOpen(last) || (isUnsure && last.Outcome == request.Error)
}

// leavesTransactionOpen takes the last request. A ping or an error may say nothing about that.
func (c *connection) leavesTransactionOpen(last *call) bool {
	purpose := c.purposeOf(last.Kind)
	switch {
	case request.ValuesOf(&last.Record).Effects&request.EndsTransaction != 0:
		return false
	case last.Outcome == request.Error, purpose.Prepares && !purpose.Begins:
		return c.usage.inTransaction
	}
	return true
}

// Idle returns the idle connections, those that were used last first.
func (w *Watcher) Idle() (all []Idle) {
	w.mu.Lock()
	defer w.mu.Unlock()
	now := w.now()
	for _, c := range w.byFlow {
		silence := c.idleFor(now)
		if silence <= 0 {
			continue
		}
		last := c.usage.last
		all = append(all, Idle{
			Moment: request.Moment{Kind: last.Kind, Formerly: request.NamesOf(last.formerly), Connection: c.number, Sent: last.Sent, Idle: silence},
			Caller: c.usage.caller, Callee: c.usage.callee, NextRequest: c.requests.next(), NextReply: c.replies.next(),
		})
	}
	slices.SortFunc(all, func(a, b Idle) int { return cmp.Compare(a.Idle, b.Idle) })
	return all
}

// of returns the connection that has a flow in either direction, or nil.
func (w *Watcher) of(f Flow) *connection { return cmp.Or(w.byFlow[f], w.byFlow[f.opposite()]) }

// IsShared reports whether the caller of a connection is known to send requests while it waits for others.
func (w *Watcher) IsShared(f Flow) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	c := w.of(f)
	return c != nil && (c.usage.overlaps || protocols.IsShared(c.protocol))
}

// Beside returns how many requests of a connection are without their reply, beside that of a moment.
func (w *Watcher) Beside(f Flow, m request.Moment) (n int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	c := w.of(f)
	if c == nil {
		return 0
	}
	for one := range c.open {
		if one.Sent != m.Sent && !one.IsTurn() {
			n++
		}
	}
	for _, one := range c.replied {
		isInSegment := m.Reply && one.replyEnd == c.replies.sent
		if isInSegment && one.Sent != m.Sent && one.IsAwaited() {
			n++
		}
	}
	return n
}
