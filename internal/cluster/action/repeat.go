package action

import (
	"context"
	"errors"
	"time"

	"whitewater/internal/system"
)

// Attempts is what [Caller.Repeat] has done.
type Attempts struct {
	Last   system.Call       // the last call that was made
	Saved  map[string]string // by the one that succeeded
	Failed error             // of the last one that was not refused, and so may have taken effect; nil: there was none
}

// Repeat makes a call until it succeeds. "next" returns the call for each attempt, counted from 0; one without a node is left out. The error
// is a [*Refusal], that of next, or that of the context.
func (c Caller) Repeat(ctx context.Context, pause time.Duration, redirects bool, next func(attempt int) (system.Call, error)) (a Attempts, _ error) {
	for attempt := 0; ; attempt++ {
		call, err := next(attempt)
		if err != nil {
			return a, err
		}
		if call.On != "" {
			a.Last = call
			a.Saved, err = c.Make(ctx, call, redirects)
			if _, refused := errors.AsType[*Refusal](err); refused || err == nil {
				return a, err
			}
			if a.Failed == nil || ctx.Err() == nil { // otherwise err only says that time has run out
				a.Failed = err
			}
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return a, ctx.Err()
		}
	}
}
