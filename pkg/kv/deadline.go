package kv

import (
	"context"
	"sync/atomic"
	"time"
)

// deadlines gives requests their timeout. Requests that begin at about the same time share a context, which saves a timer for
// each of them.
type deadlines struct {
	timeout time.Duration
	last    atomic.Pointer[deadline]
}

type deadline struct {
	ctx         context.Context
	sharedUntil time.Time
}

// after returns a context that expires at now + timeout, or up to 1 % of the timeout later.
func (d *deadlines) after(now time.Time) context.Context {
	if last := d.last.Load(); last != nil && now.Before(last.sharedUntil) {
		return last.ctx
	}
	sharedUntil := now.Add(d.timeout / 100)
	ctx, cancel := context.WithDeadline(context.Background(), sharedUntil.Add(d.timeout))
	_ = cancel // no single request owns the context; its deadline releases it
	d.last.Store(&deadline{ctx, sharedUntil})
	return ctx
}
