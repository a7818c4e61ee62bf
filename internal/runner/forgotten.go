package runner

import (
	"context"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/network/lan"
)

// forgottenUse is [lan.ForgottenUse], also for a run without machines.
func (r *run) forgottenUse() time.Time {
	network := r.stage.Cluster.LAN()
	if network == nil {
		return time.Time{}
	}
	return lan.ForgottenUse(network)
}

// settles returns when the time to notice a forgotten connection ends. That time begins with the connection's first use, or with the end of
// the faults of that round.
func (r *run) settles() time.Time {
	since := r.forgottenUse()
	if !since.After(r.round.began) {
		return r.round.settles
	}
	if since.Before(r.healedAt) {
		since = r.healedAt
	}
	return since.Add(r.plan.Expect.Recovery.Or(r.o.System.Patience()))
}

// wasSettling implements [testcmd.Options.WasSettling].
func (r *run) wasSettling(when time.Time) bool { return when.Before(r.settles()) }

// awaitSettled gives the system its time to notice a forgotten connection, if the last checks cannot be repeated during that time.
func (r *run) awaitSettled(ctx context.Context) error {
	if !r.o.System.Tests.Destructive {
		return nil
	}
	var err error
	for err == nil && r.wasSettling(time.Now()) { // meanwhile, data may begin to vanish on another connection
		left := time.Until(r.settles())
		endWait := r.watch.doing.Wait("the system to notice a forgotten connection", left)
		err = sleep.For(ctx, left)
		endWait()
	}
	return err
}
