package runner

import (
	"context"
	"slices"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/network"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// endedBy returns the active faults that a step may end.
func (r *run) endedBy(st *plan.Step) []*stage.Entry {
	ledger := &r.stage.Ledger
	switch a := st.Action.(type) {
	case *step.Restart:
		return ledger.EndedBy(stage.ByRestart)
	case *step.Resume:
		return ledger.EndedBy(stage.ByResume)
	case *fault.Heal:
		if *a == fault.HealAll {
			return ledger.EndedBy(stage.ByHeal)
		}
		return slices.DeleteFunc(ledger.Open(), func(e *stage.Entry) bool { return e.Name != string(*a) })
	}
	return nil
}

// patienceOf returns how long a step may wait without progress. A request may come only once in each run of a suite.
func (r *run) patienceOf(st *plan.Step) time.Duration {
	within := st.Within.Or(r.o.System.Patience())
	switch st.Action.(type) {
	case *fault.Request, *fault.Requests:
		return max(within, r.suiteRound())
	}
	return within
}

// suiteRound returns a time in which the suite makes each of its requests; 0 without a suite.
func (r *run) suiteRound() time.Duration {
	if r.commands == nil {
		return 0
	}
	return r.commands.SuiteTime() * 3 / 2
}

func (r *run) isSuiteTheLoad() bool { return r.suiteRound() > 0 && !r.commands.IsPaused() }

// meetSuite lets faults last until the suite has made a request, and until those of links have hit something. A suite makes none for
// seconds while it starts. One that has run once without a hit does not use those links.
func (r *run) meetSuite(ctx context.Context, faults []*stage.Entry) error {
	const pause = 20 * time.Millisecond
	if !r.isSuiteTheLoad() || !r.o.System.Has(system.Packets) || r.commands.Served() == 0 {
		return nil
	}
	defer r.watch.doing.Wait("the suite to meet the fault", r.suiteRound())()
	longest := int64(r.suiteRound())
	for len(faults) > 0 {
		hits, err := r.stage.Cluster.Network().Hits(ctx)
		if err != nil {
			return err
		}
		faults = slices.DeleteFunc(faults, func(e *stage.Entry) bool { return record.Monotonic()-e.From > longest || r.hasMetSuite(e, hits) })
		if len(faults) > 0 && sleep.For(ctx, pause) != nil {
			return ctx.Err()
		}
	}
	return nil
}

func (r *run) hasMetSuite(e *stage.Entry, hits network.Hits) bool {
	lacksHits := len(e.Affected) > 0 && hits.Of(e.OnLinks)-e.Baseline < e.MinEffect[stage.EffectHits]
	return e.Request != nil || (!lacksHits && r.commands.HasSuiteCalled(e.From))
}
