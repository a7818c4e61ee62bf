package runner

import (
	"context"
	"errors"
	"slices"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/instrument/disk"
	"whitewater/internal/plan"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

// goesOn reports whether the run continues after a failure, because its plan says so. It then records the failure.
func (r *run) goesOn(ctx context.Context, where string, err error, limit yamlfile.Duration) bool {
	if !r.plan.KeepGoing || ctx.Err() != nil || errors.Is(err, disk.ErrIncomplete) {
		return false
	}
	r.note(ctx, where, err, limit)
	return true
}

// hopeless returns an error for a step that would only wait again for something that has never happened in this run.
func (r *run) hopeless(st *plan.Step) error {
	if r.leaderless && len(r.stage.Cluster.Snapshot().Elections) == 0 && slices.Contains(st.Action.Needs(), system.Leader) {
		return errors.New("no node has ever said that it leads")
	}
	if a, waits := st.Action.(*step.Await); waits && a.Ops > 0 && r.unserved && r.watch.acknowledged() == 0 {
		return errors.New("no operation has ever succeeded")
	}
	return nil
}
