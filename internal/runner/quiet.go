package runner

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

// shortestFault is how long a fault lasts before a quiet period ends it, so that it can have an effect.
const shortestFault = 500 * time.Millisecond

// quiet fits the quiet periods that test commands ask for into the timeline. A request ends the active faults early. The steps that
// belong to them are then left out, and all later ones are carried out as with best_effort: the scenario no longer knows the state of the
// cluster, so it must demand nothing.
type quiet struct {
	run      *run
	lifted   []string      // faults that have been ended early
	skipping bool          // no fault has begun since
	held     time.Duration // how long the timeline has stood still
}

var errAsked = errors.New("a command has asked for a quiet period")

// step carries out a step, unless a quiet period has made it pointless.
func (q *quiet) step(ctx context.Context, st *plan.Step, round string) error {
	r := q.run
	do := func(ctx context.Context) error {
		if r.plan.BestEffort || len(q.lifted) > 0 {
			return r.bestEffort.step(ctx, st, round)
		}
		return r.step(ctx, st, round)
	}
	if r.commands == nil {
		return do(ctx)
	}
	if _, waits := st.Action.(*step.Await); waits && q.skipping {
		return nil
	} else if waits {
		return q.wait(ctx, do)
	} else if isSkip(st) {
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
func (q *quiet) skip(ctx context.Context, do func(context.Context) error) error {
	lifted := len(q.lifted)
	if err := q.wait(ctx, do); err != nil || len(q.lifted) == lifted {
		return err
	}
	return do(ctx)
}

// forget lets a repetition heal its fault in the next round. The entry stays, because it also says that a fault was ended early.
func (q *quiet) forget(name string) {
	if i := slices.Index(q.lifted, name); i >= 0 {
		q.lifted[i] = ""
	}
}

// sleep waits before a step.
func (q *quiet) sleep(ctx context.Context, d time.Duration) error {
	if q.run.commands == nil || d <= 0 {
		return sleep.For(ctx, d)
	}
	return q.wait(ctx, func(ctx context.Context) error { return sleep.For(ctx, d) })
}

// active returns the faults that a quiet period ends.
func (q *quiet) active() []*stage.Entry {
	l := &q.run.stage.Ledger
	return slices.Concat(l.EndedBy(stage.ByHeal), l.EndedBy(stage.ByResume), l.EndedBy(stage.ByRestart), l.EndedBy(stage.ByName))
}

// wait calls a function that changes nothing. A request during a fault interrupts it.
func (q *quiet) wait(ctx context.Context, wait func(context.Context) error) error {
	requests := q.run.commands.Quiet
	if len(q.active()) == 0 {
		requests.Allow()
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
	}(requests.Asked())
	if err := wait(interruptible); err == nil || !errors.Is(context.Cause(interruptible), errAsked) {
		return err
	}
	return q.lift(ctx)
}

// hold returns once no quiet period is asked for or under way.
func (q *quiet) hold(ctx context.Context) error {
	requests, began := q.run.commands.Quiet, time.Now()
	defer func() { q.held += time.Since(began) }()
	select {
	case <-requests.Asked():
		if err := q.lift(ctx); err != nil {
			return err
		}
	default:
	}
	return requests.Await(ctx)
}

// lift ends the active faults, and grants the requests. A fault that is cut short must still have had an effect, but not a certain one.
func (q *quiet) lift(ctx context.Context) error {
	for _, e := range q.active() {
		if err := sleep.For(ctx, shortestFault-time.Duration(record.Monotonic()-e.From)); err != nil {
			return err
		}
		proof, least := e.Action.Proof()[0], 1.0
		if given, ok := e.MinEffect[proof]; ok {
			least = min(least, given)
		}
		e.MinEffect = map[string]float64{proof: least}
		q.lifted, q.skipping = append(q.lifted, e.Name), true
	}
	q.run.stage.Log.Info("a command has asked for a quiet period")
	if err := q.run.endFaults(ctx); err != nil {
		return err
	}
	q.run.commands.Quiet.Allow()
	return nil
}
