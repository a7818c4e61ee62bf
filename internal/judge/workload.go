package judge

import (
	"context"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/check/raft"
	"whitewater/internal/driver/registry"
	"whitewater/internal/system"
	"whitewater/internal/workload"
	"whitewater/internal/workload/checkers"
	"whitewater/pkg/harness/load"
)

// findWorkload sets the workload that the journal names, and how many of its operations must succeed.
func (r *run) findWorkload(e *check.Run) (err error) {
	e.Promises, e.Patience, e.PromisesTime = r.system.Promises, r.plan.Expect.Recovery.Or(r.system.Patience()), r.plan.Demands(r.system, r.plan.Expect.Recovery)
	if !r.system.Has(system.Clients) {
		return nil
	}
	if r.course.Workload == "" {
		r.workload = workload.Infer(e.History).Promising(e.Promises)
		e.Expect.MinOK = r.workload.Expect(r.plan.Expect.OK, r.course.Kinds).MinOK // the releases knew no minimum in total
		return nil
	}
	r.workload, err = workload.Named(r.course.Workload)
	r.workload = r.workload.Promising(e.Promises)
	e.Expect = r.workload.Expect(r.plan.Expect.OK, r.course.Kinds)
	return err
}

// checks returns the checks of the run, in the order of the report.
func (r *run) checks(e *check.Run) []check.Check {
	own := checkers.For(r.workload, r.system.Promises)
	if r.system.Client.Driver == registry.NameMaelstrom || slices.ContainsFunc(e.History, hasInvalidResponse) { // a driver of a Go test may report one
		own = slices.Insert(own, 0, check.Responses())
	}
	if least := r.plan.Expect.Availability; least > 0 {
		own = append(own, check.Availability(least))
	}
	own = append(own, r.failoverChecks(e)...)
	const ofNodes = check.EventLog | check.Applied | check.Heartbeats
	if r.workload.Ordered || e.Missing&ofNodes != ofNodes {
		own = raft.With(own...)
	}
	return append(own, r.loadCheck())
}

func hasInvalidResponse(op load.Operation) bool {
	return slices.ContainsFunc(op.Attempts, func(a load.Attempt) bool { return a.Invalid })
}

func (r *run) judgeWorkload(ctx context.Context, e *check.Run, checks []check.Check) []check.Finding {
	findings := check.Judge(ctx, e, checks)
	r.doubtAccepted(ctx, e, findings)
	return findings
}
