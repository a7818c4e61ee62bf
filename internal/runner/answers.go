package runner

import (
	"context"
	"slices"
	"sync"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
	"whitewater/pkg/harness/record"
)

// mostLateAnswers is how many answers are enough in any case.
const mostLateAnswers = 10_000

// lateAnswers collects the successful operations that began after the faults had ended.
type lateAnswers struct {
	checks []check.Check // that need them

	mu    sync.Mutex // guards since, ops
	since int64      // 0: none are collected
	ops   []load.Operation
}

func (a *lateAnswers) collect(since int64) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.since, a.ops = since, nil
}

func (a *lateAnswers) add(op load.Operation) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.since != 0 && op.Call >= a.since && op.Outcome == load.OK && len(a.ops) < mostLateAnswers {
		a.ops = append(a.ops, op)
	}
}

// suffice reports whether each check finds something to judge in them. Its verdict on a part of the history means nothing.
func (a *lateAnswers) suffice(ctx context.Context) bool {
	a.mu.Lock()
	part := &check.Run{History: a.ops}
	a.mu.Unlock()
	return len(part.History) == mostLateAnswers || len(part.History) > 0 && !slices.ContainsFunc(a.checks, func(c check.Check) bool {
		f := c.Judge(ctx, part)
		return f.Verdict != check.Fail && f.Observed.To == 0
	})
}

// endsLoadFirst reports whether the load ends before the faults do, because later writes could repair what the final reads should see.
func (r *run) endsLoadFirst() bool {
	return r.o.System.Traits().SettlesAlone && (len(r.answers.checks) == 0 || len(r.stage.Ledger.Faults()) == 0)
}

// awaitAnswers lets the load go on until the checks have answers from after the last fault. The judge notices if they get none.
func (r *run) awaitAnswers(ctx context.Context, within time.Duration) {
	if r.plan.Load.Off || r.unserved || r.endsLoadFirst() || r.restsUntilChecks() || len(r.stage.Ledger.Faults()) == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	defer r.watch.doing.Wait("the load to be served after the faults", within)()
	if r.stage.Load == nil {
		if r.commands != nil {
			r.commands.AwaitRecovery(ctx)
		}
		if r.commands != nil && r.commands.OnlyDrives() { // assertions do the checking
			r.commands.AwaitDriven(ctx, r.commands.Driven())
		}
		return
	}
	r.answers.collect(record.Monotonic())
	defer r.answers.collect(0)
	for pause := 5 * time.Millisecond; !r.answers.suffice(ctx); pause += pause / 4 {
		if sleep.For(ctx, pause) != nil {
			r.stage.Log.Info("too few operations have succeeded after the faults")
			r.round.unanswered = true
			return
		}
	}
}
