package watch

import (
	"time"

	"whitewater/internal/network/request"
)

// This file lists the requests that have not been reported yet.

// GivenUp returns the requests without a reply whose callers have closed their side some time ago, each only once. A server that hangs
// never closes its own, so these would otherwise be reported only at the end. They are still reported when they end.
func (w *Watcher) GivenUp(ago time.Duration) (all []request.Record) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, c := range w.byFlow {
		if c.callerEnded == 0 || time.Duration(w.now()-c.callerEnded) < ago {
			continue
		}
		for one := range c.open {
			if !one.givenUp && !one.begun {
				one.givenUp = true
				all = append(all, request.Record{Kind: one.Kind, Sent: one.Sent, Ended: c.callerEnded, Outcome: request.Abandoned})
			}
		}
	}
	return all
}

// Waiting returns the requests that a machine has sent since a moment, and whose replies have not begun, or are kept from it. They are
// reported when they end.
func (w *Watcher) Waiting(from string, since int64) (all []request.Record) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for f, c := range w.byFlow {
		if f.From != from {
			continue
		}
		for _, one := range c.waiting() {
			if one.Sent >= since {
				all = append(all, one.soFar())
			}
		}
	}
	return all
}

// waiting leaves out a reply that only lacks its acknowledgement, and a stream that flows or that its caller has left.
func (c *connection) waiting() (all []*call) {
	for one := range c.open {
		if !one.begun || (c.isCutOff() && !one.isLeft) {
			all = append(all, one)
		}
	}
	for _, one := range c.replied {
		if !one.Lone && !one.isLeft && one.replyEnd > c.replies.arrived() {
			all = append(all, one)
		}
	}
	return all
}

// isCutOff reports whether a stream cannot go on. One that is only delayed can.
func (c *connection) isCutOff() bool {
	return c.requests.isCut || c.replies.isCut || c.calleeEnded != 0
}

// leaveStreams says that the caller closes its side. A server may notice that much later, and a fault until then hits nobody.
func (c *connection) leaveStreams() {
	if c.isCutOff() {
		return
	}
	for one := range c.open {
		one.isLeft = one.begun
	}
}

// soFar leaves out the content, which the parser may still change.
func (one *call) soFar() request.Record {
	return request.Record{
		Kind: one.Kind, Call: one.Call, Outcome: request.Open,
		Connecting: one.Connecting, Sent: one.Sent, ReplyBegan: one.begun, Replied: one.Replied, Ended: one.on.watcher.now(),
	}
}
