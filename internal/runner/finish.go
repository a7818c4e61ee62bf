package runner

import (
	"context"
	"slices"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/cluster"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/runner/activity"
	"whitewater/internal/runner/app"
	"whitewater/internal/runner/recording"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// drainTime is the time limit for the operations that are still in flight at the end.
const drainTime = 3 * time.Second

// comeBack ends every fault, and waits until the system works again. It does so once in each round.
func (r *run) comeBack(ctx context.Context) error {
	if !r.round.awaited {
		r.round.awaited = true
		r.round.notBack = r.awaitComeback(ctx)
	}
	return r.round.notBack
}

func (r *run) awaitComeback(ctx context.Context) error {
	s, sys := &r.stage, r.o.System
	for _, e := range s.Ledger.EndedBy(stage.ByName) { // a clock that the last step has moved must be read before it is moved back
		if err := sleep.For(ctx, app.ShortestFault-time.Duration(record.Monotonic()-e.From)); err != nil {
			return err
		}
	}
	if err := r.commands.MeetSuite(ctx, s.Ledger.Open()); err != nil {
		return err
	}
	if r.endsLoadFirst() {
		r.drain(ctx)
	}
	if err := r.endFaults(ctx); err != nil {
		return err
	}
	r.settling.NoteHealed()
	if r.healed = true; r.commands != nil {
		r.commands.Quiet.Allow()
	}
	within := r.plan.Expect.Recovery.Or(sys.Patience())
	for _, load := range s.Loads() {
		if !r.plan.Load.Off && !r.restsUntilChecks() {
			load.Resume() // a cluster that has recovered must serve clients again
		}
	}
	err := r.steady.AwaitReturn(ctx, within, r.bestEffort.longestStart, r.timeouts)
	r.watch.EndExplanation()
	if err != nil {
		r.hearChecks(within)
		return err
	}
	if err := r.awaitLeader(ctx, "a leader after all faults ended", within); err != nil {
		return err
	}
	_ = r.health.await(ctx, "after all faults ended") // it records its failure, which does not prevent the final reads
	r.awaitAnswers(ctx, within)
	return r.settling.Await(ctx)
}

// recover ends every fault, waits until all nodes have caught up, and ends the load.
func (r *run) recover(ctx context.Context) error {
	s, sys := &r.stage, r.o.System
	if err := r.comeBack(ctx); err != nil {
		return err
	}
	within := r.plan.Expect.Recovery.Or(sys.Patience())
	if sys.Has(system.EventLog) {
		r.drain(ctx) // the logs that are fetched later must be complete
	}
	// Otherwise the load still runs during this wait. A new leader that does not append a no-op entry needs a client's write to commit the
	// entries of earlier terms.
	if sys.Has(system.Commit) {
		if s.Load != nil {
			s.Load.Pace().Fade(within / 4)
		}
		if err := r.awaitMembers(ctx, within); err != nil {
			return err
		}
	}
	r.drain(ctx)
	defer r.watch.doing.Wait("the system to settle", time.Duration(r.plan.Load.Settle))()
	return sleep.For(ctx, time.Duration(r.plan.Load.Settle))
}

// endFaults heals the links, the disks and the clocks, and brings every process back.
func (r *run) endFaults(ctx context.Context) error {
	s := &r.stage
	defer r.bestEffort.relieve()()
	if err := s.Heal(ctx, slices.Concat(s.Ledger.EndedBy(stage.ByHeal), s.Ledger.EndedBy(stage.ByResume), s.Ledger.EndedBy(stage.ByName))...); err != nil {
		return err
	}
	if down := s.Nodes(stage.IsDown); len(down) > 0 { // all at once, because a node may not be ready without the others
		if err := s.Restart(ctx, down); err != nil {
			return err
		}
	}
	if down := s.Cluster.Parts().In(cluster.Down); len(down) > 0 {
		if err := s.BringBack(ctx, stage.ByRestart, down); err != nil {
			return err
		}
	}
	return nil
}

// awaitMembers waits until every member has caught up. One with a damaged file need not; it is then left out.
func (r *run) awaitMembers(ctx context.Context, within time.Duration) error {
	s := &r.stage
	healthy, damaged := s.Ledger.SplitDamaged(slices.DeleteFunc(r.members(), func(n string) bool { return !s.ShowsCommit(s.Endpoint(n)) }))
	err := r.awaitCaughtUp(ctx, healthy, within)
	for _, n := range damaged {
		endWait := r.watch.doing.Wait(n+" to catch up", within)
		if err == nil && stage.IsRunning(s.Endpoint(n)) && step.AwaitCaughtUp(ctx, s.Cluster, n+" to catch up", []string{n}, within) != nil {
			err = stage.LeaveOut(s, n, "did not catch up")
		}
		endWait()
	}
	return err
}

// members returns the nodes that belong to the cluster now.
func (r *run) members() []string {
	if c := r.stage.Cluster.Snapshot().Configuration(); len(c.Members) > 0 {
		return c.IDs(observe.Voter, observe.Leaving, observe.Joining, observe.Learner)
	}
	members := r.stage.Cluster.Members()
	return slices.DeleteFunc(r.stage.Nodes(stage.IsRunning), func(n string) bool { return !slices.Contains(members, n) })
}

// replicas returns the members that must agree in the end.
func (r *run) replicas() []string {
	healthy, _ := r.stage.Ledger.SplitDamaged(r.members())
	return slices.DeleteFunc(healthy, func(n string) bool { return r.o.System.Has(system.Services) && !r.stage.Endpoint(n).Serves })
}

// drain waits up to drainTime for the operations in flight, and then ends the load.
func (r *run) drain(ctx context.Context) {
	if r.stage.Load == nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, drainTime)
	defer cancel()
	r.stage.Load.Pause()
	if err := r.stage.Load.Drain(ctx); err != nil {
		r.stage.Log.Info("operations are cut short", "err", err)
	}
	r.endLoad()
}

// final makes the final reads, runs the last test commands, collects the logs and counts of all processes, and stops the nodes.
func (r *run) final(ctx context.Context, recovered bool) {
	s := &r.stage
	unread := r.toReadBack(recovered)
	if s.Load != nil {
		r.endLoad()
		for r.healed && r.redelivers && r.timeouts.Pending() && ctx.Err() == nil { // a message may come back, and the final reads cannot be repeated
			r.timeouts.Pass(ctx, "a message may be delivered again")
		}
		if len(unread) > 0 {
			r.checkRecovery(ctx, recovered) // these checks expect no more faults, and must see what a restart would mend
			err := r.readBack(ctx, unread)
			r.note(ctx, plan.FindRecovery, err, r.plan.Expect.Recovery)
			recovered = err == nil
		}
		r.note(ctx, "final-reads", r.finalReads(ctx, recovered), 0)
	}
	if len(unread) == 0 {
		r.checkRecovery(ctx, recovered)
	}
	if ctx.Err() != nil {
		return
	}
	recording.FetchLogs(ctx, s, func(err error) { r.note(ctx, "node-log", err, 0) })
	running := s.Nodes(stage.IsRunning)
	r.metrics.ScrapeNodes(running)
	r.note(ctx, "proxy", r.metrics.ScrapeProxy(ctx), 0)
	r.record.FetchWitness(ctx, &r.stage)
	r.watch.unobserve()
	r.requests.Close()
	r.recordOutlasting()
	r.recordWrites(ctx, recovered)
	if r.holdIfFailed(ctx) {
		return
	}
	defer r.watch.doing.Wait("the nodes to stop", r.o.System.Patience())()
	if !r.o.System.CleanStop { // after SIGTERM, some systems wait for their peers
		r.note(ctx, "clean-stop", s.Cluster.Kill(running), 0)
	} else if err := s.Cluster.Stop(ctx, running); err != nil {
		r.note(ctx, "clean-stop", stage.TimedOut(err, "the nodes to stop: "+err.Error(), r.o.System.Patience(), stage.MustHappen), 0)
	}
}

// checkRecovery runs the last test commands, and then looks at the services and their metrics.
func (r *run) checkRecovery(ctx context.Context, recovered bool) {
	r.finishCommands(ctx)
	r.confirmSteady(ctx, recovered)
	r.note(ctx, plan.FindMetrics, r.settleRules(ctx, recovered), 0) // only now has every load ended
}

// confirmSteady looks at the services after the last checks. A process that has failed during them must come back once more.
func (r *run) confirmSteady(ctx context.Context, recovered bool) {
	if !r.healed || ctx.Err() != nil {
		return
	}
	if recovered {
		r.note(ctx, plan.FindRecovery, r.steady.AwaitAfterRelapse(ctx), r.plan.Expect.Recovery)
	} else {
		r.steady.NoteStillMissing(ctx)
	}
	_ = r.steady.Write() // for Options.Hold; the end of the run writes it again, and reports an error
}

// settleRules gives the rules about metrics their time on a cluster that has recovered, and ends their recording.
func (r *run) settleRules(ctx context.Context, recovered bool) error {
	if !recovered {
		r.rules.Stop()
		return nil
	}
	return r.rules.Settle(ctx, recording.Recovery{
		Members: r.members, Patience: r.plan.Expect.Recovery.Or(r.o.System.Patience()), Timeouts: r.timeouts, Doing: &r.watch.doing,
	})
}

// recordOutlasting acts only once: before the nodes stop, or when the run ends early.
func (r *run) recordOutlasting() {
	if !r.hasOutlasting {
		r.hasOutlasting = true
		stage.RecordOutlasting(&r.stage)
	}
}

// finalReads may take as long as reads keep succeeding. A cluster that has recovered must answer them.
func (r *run) finalReads(ctx context.Context, recovered bool) error {
	within := max(system.UsualPatience, r.o.System.Patience())
	ctx, cancel := stage.Patient(ctx, within, r.watch.acknowledged)
	defer cancel()
	defer r.watch.doing.Linger("reading every key once more, until no read succeeds for " + activity.Span(within))()
	if err := r.stage.Load.FinalReads(ctx); err != nil {
		return stage.TimedOut(err, "every key to be read once more: "+err.Error(), within, recovered)
	}
	return nil
}
