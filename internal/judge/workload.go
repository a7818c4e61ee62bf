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

// answers chooses the checks of the workload, and applies them to what the clients were told.
type answers struct {
	*facts
	failover *failover
	service  *service

	workload workload.Workload
}

// findWorkload sets the workload that the journal names, and how many of its operations must succeed.
func (a *answers) findWorkload(e *check.Run) (err error) {
	e.Promises, e.Patience, e.PromisesTime = a.system.Promises, a.plan.Expect.Recovery.Or(a.system.Patience()), a.plan.Demands(a.system, a.plan.Expect.Recovery)
	if !a.system.Has(system.Clients) {
		return nil
	}
	if a.course.Workload == "" {
		a.workload = workload.Infer(e.History).Promising(e.Promises)
		e.Expect.MinOK = a.workload.Expect(a.plan.Expect.OK, a.course.Kinds).MinOK // the releases knew no minimum in total
		return nil
	}
	a.workload, err = workload.Named(a.course.Workload)
	a.workload = a.workload.Promising(e.Promises)
	e.Expect = a.workload.Expect(a.plan.Expect.OK, a.course.Kinds)
	return err
}

// checks returns the checks of the run, in the order of the report.
func (a *answers) checks(e *check.Run) []check.Check {
	own := checkers.For(a.workload, a.system.Promises)
	if a.system.Client.Driver == registry.NameMaelstrom || slices.ContainsFunc(e.History, hasInvalidResponse) { // a driver of a Go test may report one
		own = slices.Insert(own, 0, check.Responses())
	}
	if a.demandsOnlyShareOfClients() {
		own = append(own, check.Availability(a.plan.Expect.Availability))
	}
	own = append(own, a.failover.checks(e)...)
	const ofNodes = check.EventLog | check.Applied | check.Heartbeats
	if a.workload.Ordered || e.Missing&ofNodes != ofNodes {
		own = raft.With(own...)
	}
	return append(own, a.service.loadCheck())
}

func hasInvalidResponse(op load.Operation) bool {
	return slices.ContainsFunc(op.Attempts, func(a load.Attempt) bool { return a.Invalid })
}

func (a *answers) judgeWorkload(ctx context.Context, e *check.Run, checks []check.Check) []check.Finding {
	findings := check.Judge(ctx, e, checks)
	a.doubtAccepted(ctx, e, findings)
	return findings
}
