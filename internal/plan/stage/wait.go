package stage

import (
	"context"
	"errors"
	"fmt"
	"time"

	"whitewater/internal/base/sleep"
)

// Late means that something did not happen in time.
type Late struct {
	Text       string
	MustHappen bool          // a sound system would have done it
	Waited     time.Duration // without progress; 0: since the step began
}

func (e *Late) Error() string { return e.Text }

// Violation is something that a sound system does not do, however slow it or the machine is.
type Violation struct{ Text string }

func (e *Violation) Error() string { return e.Text }

// TooLate returns a [Late] for something that a sound system does in time.
func TooLate(format string, args ...any) error {
	return &Late{Text: fmt.Sprintf(format, args...), MustHappen: MustHappen}
}

// Violated returns a [Violation].
func Violated(format string, args ...any) error { return &Violation{fmt.Sprintf(format, args...)} }

// These values say whether a sound system always does what a step waits for.
const (
	MustHappen = true
	MayHappen  = false
)

// TimedOut turns context.DeadlineExceeded into a [Late] that says what was waited for. It returns other errors unchanged.
func TimedOut(err error, what string, within time.Duration, must bool) error {
	if errors.Is(err, context.DeadlineExceeded) {
		return &Late{Text: fmt.Sprintf("timed out after %v waiting for %s", within.Round(10*time.Millisecond), what), MustHappen: must, Waited: within}
	}
	return err
}

// Patient returns a context that ends with context.DeadlineExceeded once progress has not risen for the given time. progress is called
// from another goroutine.
func Patient(parent context.Context, within time.Duration, progress func() uint64) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(parent)
	done, reached := make(chan struct{}), progress()
	go func() {
		defer close(done)
		for risen := time.Now(); sleep.For(ctx, min(within/10, time.Until(risen.Add(within)))) == nil; {
			if now := progress(); now > reached {
				reached, risen = now, time.Now()
			} else if time.Since(risen) >= within {
				cancel(context.DeadlineExceeded)
			}
		}
	}()
	return patient{ctx, parent}, func() {
		cancel(nil)
		<-done
	}
}

// patient reports a lack of progress as a passed deadline.
type patient struct {
	context.Context
	parent context.Context
}

// Value hides the embedded context. Otherwise derived contexts would attach to it, and end with context.Canceled.
func (p patient) Value(key any) any { return p.parent.Value(key) }

func (p patient) Err() error {
	if errors.Is(context.Cause(p.Context), context.DeadlineExceeded) {
		return context.DeadlineExceeded
	}
	return p.Context.Err()
}
