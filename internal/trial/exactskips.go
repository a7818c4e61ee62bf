package trial

import (
	"context"

	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

func (q *inquiry) failedAfterStride() bool {
	return q.err == nil && !q.Result.Interrupted && judge.IsUnconfirmed(q.Result)
}

// repeatWithExactSkips leaves the run unknown if the repeat finds nothing: its failure may be real, and rare.
func (q *inquiry) repeatWithExactSkips(ctx context.Context) error {
	s := q.Spec.withPurpose("it failed after a fast-forward in coarse steps, so it runs again with exact steps, which take longer", runfolder.Result{})
	s.Plan = plan.WithExactSkips(s.Plan)
	_, _, err := q.repeatInPlace(ctx, s, ofASuite(), ".stride")
	return err
}
