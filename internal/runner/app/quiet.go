package app

import (
	"context"
	"errors"
	"slices"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/pkg/harness/record"
)

// ShortestFault is how long a fault lasts before a quiet period ends it, so that it can have an effect.
const ShortestFault = 500 * time.Millisecond

// Quiet fits the quiet periods that test commands ask for into the timeline. A request ends the active faults early. The steps that
// belong to them are then left out, and all later ones are carried out as with best_effort: the scenario no longer knows the state of the
// cluster, so it must demand nothing. Until Follow, it only passes the steps on.
type Quiet struct {
	stage     *stage.Stage
	requests  QuietRequests // nil: there are no test commands
	endFaults func(context.Context) error

	lifted   []string      // faults that have been ended early
	skipping bool          // no fault has begun since
	held     time.Duration // how long the timeline has stood still
}

var errAsked = errors.New("a command has asked for a quiet period")

// QuietRequests are those of the test commands: see [testcmd.Quiet].
type QuietRequests interface {
	Asked() <-chan struct{}
	Allow()
	Await(context.Context) error
}

// Follow makes the timeline heed the requests. "endFaults" ends all active faults.
func (q *Quiet) Follow(s *stage.Stage, requests QuietRequests, endFaults func(context.Context) error) {
	q.stage = s
	q.requests = requests
	q.endFaults = endFaults
}

// HasLifted reports whether a fault has been ended early.
func (q *Quiet) HasLifted() bool { return len(q.lifted) > 0 }

// Held returns how long the timeline has stood still.
func (q *Quiet) Held() time.Duration { return q.held }

// Step carries out a step by calling "do", unless a quiet period has made it pointless.
func (q *Quiet) Step(ctx context.Context, st *plan.Step, do func(context.Context) error) error {
	if q.requests == nil {
		return do(ctx)
	}
	if _, waits := st.Action.(*step.Await); waits && q.skipping {
		return nil
	} else if waits {
		return q.wait(ctx, do)
	} else if IsSkip(st) {
		return q.skip(ctx, do)
	}
	if err := q.hold(ctx); err != nil {
		return err
	}
	switch a := st.Action.(type) {
	case stage.Fault:
		q.skipping = false
		q.forget(st.Name)
	case *fault.Heal:
		if slices.Contains(q.lifted, string(*a)) {
			return nil
		}
	case *step.Restart, *step.Resume:
		if q.skipping {
			return nil
		}
	}
	return do(ctx)
}

// skip begins a skip anew if a quiet period has cut it short.
func (q *Quiet) skip(ctx context.Context, do func(context.Context) error) error {
	lifted := len(q.lifted)
	if err := q.wait(ctx, do); err != nil || len(q.lifted) == lifted {
		return err
	}
	return do(ctx)
}

// forget lets a repetition heal its fault in the next round. The entry stays, because it also says that a fault was ended early.
func (q *Quiet) forget(name string) {
	if i := slices.Index(q.lifted, name); i >= 0 {
		q.lifted[i] = ""
	}
}

// Sleep waits before a step.
func (q *Quiet) Sleep(ctx context.Context, d time.Duration) error {
	if q.requests == nil || d <= 0 {
		return sleep.For(ctx, d)
	}
	return q.wait(ctx, func(ctx context.Context) error { return sleep.For(ctx, d) })
}

// active returns the faults that a quiet period ends.
func (q *Quiet) active() []*stage.Entry {
	l := &q.stage.Ledger
	return slices.Concat(l.EndedBy(stage.ByHeal), l.EndedBy(stage.ByResume), l.EndedBy(stage.ByRestart), l.EndedBy(stage.ByName))
}

// wait calls a function that changes nothing. A request during a fault interrupts it.
func (q *Quiet) wait(ctx context.Context, wait func(context.Context) error) error {
	if len(q.active()) == 0 {
		q.requests.Allow()
		return wait(ctx)
	}
	interruptible, interrupt := context.WithCancelCause(ctx)
	defer interrupt(nil)
	go func(asked <-chan struct{}) {
		select {
		case <-asked:
			interrupt(errAsked)
		case <-interruptible.Done():
		}
	}(q.requests.Asked())
	if err := wait(interruptible); err == nil || !errors.Is(context.Cause(interruptible), errAsked) {
		return err
	}
	return q.lift(ctx)
}

// hold returns once no quiet period is asked for or under way.
func (q *Quiet) hold(ctx context.Context) error {
	began := time.Now()
	defer func() { q.held += time.Since(began) }()
	select {
	case <-q.requests.Asked():
		if err := q.lift(ctx); err != nil {
			return err
		}
	default:
	}
	return q.requests.Await(ctx)
}

// lift ends the active faults, and grants the requests. A fault that is cut short must still have had an effect, but not a certain one.
func (q *Quiet) lift(ctx context.Context) error {
	for _, e := range q.active() {
		if err := sleep.For(ctx, ShortestFault-time.Duration(record.Monotonic()-e.From)); err != nil {
			return err
		}
		proof, least := e.Action.Proof()[0], 1.0
		if given, ok := e.MinEffect[proof]; ok {
			least = min(least, given)
		}
		e.MinEffect = map[string]float64{proof: least}
		q.lifted, q.skipping = append(q.lifted, e.Name), true
	}
	q.stage.Log.Info("a command has asked for a quiet period")
	if err := q.endFaults(ctx); err != nil {
		return err
	}
	q.requests.Allow()
	return nil
}

// IsSkip reports whether a step skips time.
func IsSkip(st *plan.Step) bool {
	_, skips := st.Action.(*step.Skip)
	return skips
}
