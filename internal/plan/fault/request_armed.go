package fault

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/check"
	"whitewater/internal/network/lan"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/trap"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// strikePoll is the time between two looks at the strikes. A request waits in the switch until its node has been killed or paused.
const strikePoll = 10 * time.Millisecond

// armedStep is a step with faults at requests while it runs. Each strike becomes an entry of the ledger.
type armedStep struct {
	*Requests
	stage   *stage.Stage
	step    stage.Step
	set     *trap.Set
	over    <-chan struct{} // see [stage.Stage.Armed]; nil: the time of the step counts
	entered int             // strikes
	open    []*stage.Entry  // of those on the wire that will end by themselves
}

func (a *armedStep) follow(ctx context.Context) error {
	began := time.Now()
	for active, closed := began, false; ; {
		if closed = closed || a.isOver(active) || a.Limit > 0 && time.Since(began) >= time.Duration(a.Limit); closed {
			a.set.Close()
		}
		if a.awaitsIdle() {
			lan.OfferIdle(a.stage.Cluster.LAN())
		}
		for _, k := range a.set.Strikes()[a.entered:] {
			if err := a.enter(ctx, k); err != nil {
				return err
			}
			active = time.Now()
		}
		if err := a.closeEnded(ctx); err != nil {
			return err
		}
		if len(a.open) > 0 || a.awaitsUse() {
			active = time.Now()
		} else if closed || a.entered == len(a.Each) {
			a.set.Close()
			return nil
		}
		if err := sleep.For(ctx, strikePoll); err != nil {
			return err
		}
	}
}

// isOver reports whether no further request is waited for.
func (a *armedStep) isOver(active time.Time) bool {
	select {
	case <-a.over:
		return true
	default:
		return a.over == nil && time.Since(active) >= a.step.Within
	}
}

func (a *armedStep) awaitsIdle() bool {
	return slices.ContainsFunc(a.Each, func(r Request) bool { return r.Then.WhileIdle() })
}

// awaitsUse reports whether a connection has just been forgotten, and no data has vanished on it yet.
func (a *armedStep) awaitsUse() bool {
	const patience = 2 * time.Second
	return slices.ContainsFunc(a.set.Strikes(), func(k *trap.Strike) bool {
		return k.Then == request.Forget && k.Hits() == 0 && time.Duration(record.Monotonic()-k.At) < patience
	})
}

func (a *armedStep) enter(ctx context.Context, k *trap.Strike) error {
	a.entered++
	r := &a.Each[k.Hit().Rule]
	if r.Then.Halts() {
		return a.halt(ctx, r, k)
	}
	e, err := a.stage.Begin(ctx, struck{r, k}, a.step, stage.Target{Text: r.String()})
	if err == nil && !r.needsHeal() {
		a.open = append(a.open, e)
	}
	return err
}

func (a *armedStep) closeEnded(ctx context.Context) (err error) {
	a.open = slices.DeleteFunc(a.open, func(e *stage.Entry) bool {
		over := e.Action.(struck).strike.Ended() != 0
		if over {
			err = cmp.Or(err, a.stage.Heal(ctx, e))
		}
		return over
	})
	return err
}

// halt kills or pauses a node as the usual steps do, so that the checks need not know about requests.
func (a *armedStep) halt(ctx context.Context, r *Request, k *trap.Strike) error {
	defer k.End()
	s, st, hit := a.stage, a.step, hitOf(a.stage.System, k)
	node := stage.On(r.Then.Victim(hit.Caller, hit.Callee))
	var f stage.Fault = &Pause{Targeted: node}
	if r.Then.Kills() {
		f = &Kill{Targeted: node}
	}
	st.Effect = nil
	if _, err := f.Do(ctx, s, st); err != nil {
		return err
	}
	open := s.Ledger.Open()
	e := open[len(open)-1]
	e.From, e.Request = min(e.From, k.At), &hit
	e.Tell(s, hit.String())
	if k.Release(); r.needsHeal() {
		return nil
	}
	if err := sleep.For(ctx, time.Duration(r.For)); err != nil {
		return err
	}
	return s.Heal(ctx, e)
}

// struck is a fault that has met its request, and acts only on the wire.
type struck struct {
	*Request
	strike *trap.Strike
}

// Measure implements [stage.Measuring].
func (f struck) Measure(s *stage.Stage, e *stage.Entry) { describe(&e.Fault, s.System, f.strike) }

// Outlasts implements [stage.Outlasting].
func (f struck) Outlasts() bool { return f.Then == request.Forget }

func (f struck) End(_ context.Context, s *stage.Stage, e *stage.Entry) error {
	f.strike.End()
	f.Measure(s, e)
	e.Lifted(f.strike.Ended())
	return nil
}

// describe copies into the record of a fault what a strike has done so far.
func describe(f *check.Fault, sys *system.System, k *trap.Strike) {
	hit := hitOf(sys, k)
	f.Target, f.Request = fmt.Sprintf("`%s` from %s to %s: %s", hit.Name, hit.Caller, hit.Callee, hit.Then), &hit
	f.From, f.Links, f.Effect[stage.EffectHits] = k.At, [][2]string{{hit.Caller, hit.Callee}}, float64(k.Hits())
}

func hitOf(sys *system.System, k *trap.Strike) request.Hit {
	hit := k.Hit()
	hit.From, hit.To = stage.ServiceOf(sys, hit.Caller), stage.ServiceOf(sys, hit.Callee)
	return hit
}
