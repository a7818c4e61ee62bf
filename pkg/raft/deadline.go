package raft

import (
	"context"
	"errors"
	"slices"
	"time"

	"whitewater/pkg/raft/protocol"
)

// largeRequest is the size in bytes from which a request delays those behind it noticeably on a narrow link.
const largeRequest = 4 << 10

// callContext is the context of a call. It behaves like one from context.WithDeadline, but outlives its deadline while the call makes
// progress.
type callContext struct {
	context.Context
	cancel   context.CancelCauseFunc
	deadline time.Time
}

func (c *callContext) Deadline() (time.Time, bool) { return c.deadline, true }

func (c *callContext) Err() error {
	err := c.Context.Err()
	if err != nil && errors.Is(context.Cause(c.Context), context.DeadlineExceeded) {
		return context.DeadlineExceeded
	}
	return err
}

// Value hides the inner context, so that derived contexts get their error from Err.
func (c *callContext) Value(any) any { return nil }

// startTimeout sets c.ctx. The caller must stop the timer and cancel the context.
func (c *call) startTimeout() *time.Timer {
	timeout := c.timeout()
	c.ctx.Context, c.ctx.cancel = context.WithCancelCause(c.r.ctx)
	c.ctx.deadline = time.Now().Add(timeout)
	return time.AfterFunc(timeout, c.expire)
}

// expire ends the call, unless its timeout has started again.
func (c *call) expire() {
	c.r.mu.Lock()
	left := time.Until(c.extended)
	c.r.mu.Unlock()
	if left <= 0 || c.ctx.Err() != nil {
		c.ctx.cancel(context.DeadlineExceeded)
		return
	}
	time.AfterFunc(min(left, c.r.opts.RPCTimeout), c.expire) // c.extended can also move back
}

// restartTimeouts gives calls their whole timeout again, less the time for which the link has been idle. On a narrow link, entries also
// wait as long as those ahead of them, because their failure would make the leader send those again too.
func restartTimeouts(calls []*call, now time.Time, idle time.Duration, narrow bool) {
	var longest time.Duration
	for _, c := range calls {
		timeout := c.timeout()
		c.narrow = c.narrow || narrow
		if c.narrow && len(c.entries()) > 0 {
			longest = max(longest, timeout)
			timeout = longest
		}
		if !protocol.IsHeartbeat(c.message.Body) { // more heartbeats would only pile up
			timeout -= max(0, idle)
		}
		c.extended = now.Add(timeout)
	}
}

// endLocked forgets a call. The reply to a large request is progress for the calls behind it: several such requests can together take
// longer than a timeout, although none is slow enough to be reported.
func (c *call) endLocked(now time.Time, replied bool) {
	calls := *c.queue
	i := slices.Index(calls, c)
	behind := calls[i+1:]
	if replied && len(behind) > 0 && protocol.LogBytes(c.entries()) >= largeRequest {
		restartTimeouts(behind, now, 0, false)
	}
	*c.queue = slices.Delete(calls, i, i+1)
}

func (c *call) entries() []protocol.Entry {
	request, _ := c.message.Body.(protocol.AppendEntriesRequest)
	return request.Entries
}
