package runner

import (
	"context"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// toReadBack returns the nodes whose memory may hide what their faulty disks have done to their files. It returns none unless the system
// has served the clients again by itself, because a restart would mend that.
func (r *run) toReadBack(recovered bool) []string {
	s := &r.stage
	if !recovered || r.round.unanswered || r.unserved || s.Load == nil || r.plan.Load.Off || !r.o.System.Has(system.Disk) {
		return nil
	}
	healthy, _ := s.Ledger.SplitDamaged(r.members())
	return stage.MetDiskErrors(s, healthy)
}

// readBack restarts nodes one after the other, so that a cluster keeps its majority. The load must have ended.
func (r *run) readBack(ctx context.Context, nodes []string) error {
	within := r.plan.Expect.Recovery.Or(r.o.System.Patience())
	for _, node := range nodes {
		endWait := r.watch.doing.Wait(node+" to start again and read its files", within)
		err := stage.ReadBack(ctx, &r.stage, node)
		endWait()
		if err != nil {
			return err
		}
		if err := r.awaitLeader(ctx, "a leader after the restart of "+node, within); err != nil {
			return err
		}
		_ = r.health.await(ctx, "after the restart of "+node) // it records its failure
		if r.o.System.Has(system.Commit) {
			_ = r.awaitMembers(ctx, within) // without a client's write, a new leader need not commit anything
		}
	}
	return sleep.For(ctx, time.Duration(r.plan.Load.Settle))
}
