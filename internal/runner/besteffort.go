package runner

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/evidence/steady"
	"whitewater/internal/instrument/disk"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/app"
)

// skipPause keeps a repetition whose steps are all skipped from spinning.
const skipPause = 10 * time.Millisecond

// bestEffort carries out the steps of a plan with best_effort.
type bestEffort struct {
	run            *run
	overdue        []string // faults whose heal was skipped
	membersInDoubt bool     // a change of members is unfinished, so a majority may be missing

	longestStart time.Duration // of the cluster, and of the nodes that have started again
	stuck        bool          // a node has used up all the time that it has for a start, so it probably will again
}

// step returns an error only if the step must not be skipped.
func (b *bestEffort) step(ctx context.Context, st *plan.Step, round string) error {
	r := b.run
	heal, heals := st.Action.(*fault.Heal)
	mustHeal := heals && r.o.System.NeedsMajority // otherwise the next fault could take its majority
	do := func(ctx context.Context) error { return r.step(ctx, st, round) }
	var err error
	switch _, begins := st.Action.(stage.Fault); {
	case mustHeal:
		defer b.relieve()()
		err = do(ctx)
	case begins: // a fault limits its own waits, and must not be left half done
		err = do(ctx)
	case app.IsSkip(st), app.AwaitsSteady(st): // it has its own limit
		err = do(ctx)
	case b.mayStartNodes(st):
		err = b.start(ctx, time.Duration(st.Within), b.usualStart(st), do)
	default:
		err = withTimeout(ctx, st.Within.Or(r.o.System.Patience()), do)
	}
	r.record.CountStep()
	if _, down := errors.AsType[*stage.NotRestarted](err); down && mustHeal {
		return err
	}
	if err == nil && heals && len(b.overdue) > 0 {
		err = b.healOverdue(ctx)
	} else if err != nil && heals {
		b.overdue = append(b.overdue, string(*heal))
		if _, violated := errors.AsType[*stage.Violation](err); !violated && len(b.overdue) > 1 && !b.stuck { // their nodes may need each other
			err = cmp.Or(b.healOverdue(ctx), err)
		}
	}
	if _, changes := st.Action.(*step.Members); changes && err != nil {
		b.membersInDoubt = true
		return err
	}
	if _, violated := errors.AsType[*stage.Violation](err); err == nil || violated || ctx.Err() != nil ||
		errors.Is(err, cluster.ErrUncleanStop) || errors.Is(err, disk.ErrIncomplete) {
		return err
	}
	r.record.CountSkip(st.Name + ": " + err.Error())
	r.stage.Log.Info("step skipped", "step", st.Name, "why", err)
	return sleep.For(ctx, skipPause)
}

func withTimeout(ctx context.Context, limit time.Duration, do func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	return do(ctx)
}

// mayStartNodes reports whether a step can have to wait until nodes are ready.
func (b *bestEffort) mayStartNodes(st *plan.Step) bool {
	switch a := st.Action.(type) {
	case *step.Restart:
		return true
	case *fault.Heal:
		e, err := b.run.stage.Ledger.Active(string(*a))
		return err == nil && (e.Action.EndedBy() == stage.ByRestart || e.Kind == check.FaultDisk || e.Kind == check.FaultFailpoint)
	}
	return false
}

// usualStart returns how long the nodes of a step need to start. One service may need far less than the whole system.
func (b *bestEffort) usualStart(st *plan.Step) time.Duration {
	heal, heals := st.Action.(*fault.Heal)
	if !heals || st.Within == 0 {
		return b.longestStart
	}
	e, err := b.run.stage.Ledger.Active(string(*heal))
	if err != nil {
		return b.longestStart
	}
	learned, _ := runfolder.ReadSteady(b.run.record.Folder) // without it, the wait is only longer
	return b.startOf(e.Down, learned.Services)
}

// startOf returns the longest start among the services of some nodes. That of the whole system stands in for an unknown one.
func (b *bestEffort) startOf(nodes []string, services map[string]steady.Service) time.Duration {
	roles := cluster.RolesOf(b.run.o.System)
	var longest time.Duration
	for _, node := range nodes {
		own := services[roles[node].Service].Start
		longest = max(longest, cmp.Or(own, b.longestStart))
	}
	return cmp.Or(longest, b.longestStart)
}

// start calls a function that starts nodes. Without a limit, they have as long as the system's file allows. A plan sets a limit where
// another fault may keep them from becoming ready; they then still get more time than their usual start.
func (b *bestEffort) start(ctx context.Context, limit, usual time.Duration, do func(context.Context) error) error {
	if limit != 0 || b.stuck {
		return withTimeout(ctx, max(cmp.Or(limit, b.run.o.System.Patience()), usual*3/2), do)
	}
	began := time.Now()
	err := do(ctx)
	if down, ok := errors.AsType[*stage.NotRestarted](err); ok {
		b.stuck = !down.NotReady.Exited
	} else if err == nil {
		b.longestStart = max(b.longestStart, time.Since(began))
	}
	return err
}

// relieve pauses the clients if stop is not called within the system's patience. A node that is ready only when it has caught up could
// otherwise run after their writes for ever, at a rate that the hunt has drawn and the system has never promised.
func (b *bestEffort) relieve() (stop func()) {
	clients, paused := b.run.stage.Load, make(chan struct{})
	if !b.run.plan.BestEffort || clients == nil || clients.Paused() {
		return func() {}
	}
	timer := time.AfterFunc(b.run.o.System.Patience(), func() {
		clients.Pause()
		close(paused)
	})
	return func() {
		if !timer.Stop() {
			<-paused
			clients.Resume()
		}
	}
}

// healOverdue starts the nodes whose restart was skipped, once no other node is down, paused or cut off. Many nodes are not ready without a
// majority.
func (b *bestEffort) healOverdue(ctx context.Context) error {
	s := &b.run.stage
	if slices.ContainsFunc(s.Ledger.Open(), func(e *stage.Entry) bool {
		by := e.Action.EndedBy()
		return (by == stage.ByRestart || by == stage.ByResume || e.Kind == check.FaultPartition) && !slices.Contains(b.overdue, e.Name)
	}) {
		return nil
	}
	b.overdue = nil
	down := s.Nodes(stage.IsDown)
	if len(down) == 0 {
		return nil
	}
	return b.start(ctx, 0, b.longestStart, func(ctx context.Context) error { return s.Restart(ctx, down) })
}
