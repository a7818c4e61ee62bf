package runner

import (
	"context"
	"errors"

	"whitewater/internal/evidence/attempt"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/attempts"
	"whitewater/internal/runner/testcmd"
	"whitewater/internal/system"
)

var errNoSuite = errors.New("an attempt runs your suite once, and needs to see its requests: add --suite and `machines: true`, or remove `attempt`")

// watchSuite begins to record what attempts need; nil if the run can have none.
func (r *run) watchSuite() testcmd.SuiteWatcher {
	sys := r.o.System
	if !system.HasSuite(sys) || r.stage.Cluster.LAN() == nil || !(r.o.Stepwise || plan.HasStep(r.plan, plan.RunsSuite)) {
		return nil
	}
	services := map[string]string{}
	for _, node := range r.stage.Cluster.Nodes() {
		services[node] = stage.ServiceOf(sys, node)
	}
	r.attempts.SeeksFlakes = r.o.Stepwise
	r.attempts.Remembered = r.o.Remembered
	r.attempts.Recovery = r.plan.Expect.Recovery.Or(sys.Patience())
	r.attempts.Recorder = attempts.NewRecorder(services)
	r.requests.Follow(r.attempts.Recorder.Observe)
	return r.attempts.Recorder
}

// stepOrAttempt carries out a step that repeats no others.
func (r *run) stepOrAttempt(ctx context.Context, st *plan.Step, round string) error {
	if plan.RunsSuite(st) {
		return r.attempt(ctx, st, round)
	}
	early, canBeEarly := st.Action.(stage.Early)
	if _, begins := st.Action.(stage.Fault); begins && !(canBeEarly && early.InFirstStart()) {
		r.attempts.Recorder.Seal()
	}
	return r.stepUnlessQuiet(ctx, st, round)
}

func (r *run) attempt(ctx context.Context, st *plan.Step, round string) error {
	if r.attempts.Recorder == nil {
		return errNoSuite
	}
	r.attempts.Commands = r.commands.Composer
	step := func(ctx context.Context, st *plan.Step) error { return r.stepUnlessQuiet(ctx, st, round) }
	r.attempts.Faults = attempts.OnStage{Stage: &r.stage, Step: step}
	r.watch.Explain("", "")
	defer r.watch.doing.Linger("running the suite once with the fault, and again if a test fails without an error")()
	if err := r.attempts.Rest(ctx); err != nil {
		return err
	}
	r.attempts.Recorder.Seal()
	if !st.Attempt {
		defer r.watch.doing.Begin("running each test alone")()
		return r.attempts.RunEachTest(ctx)
	}
	if st.Test != "" {
		r.round.singleTests++
	}
	outcome, err := r.attempts.Make(ctx, st)
	if outcome == attempt.Wrong && r.o.Decided != nil && r.o.Hold == nil {
		r.record.Update(r.stage.Cluster, func(*runfolder.State) {})
		r.endIfDecided(ctx)
	}
	return err
}

// restBeforeSingleTest spares the run of the whole suite that the first step would only wait for.
func (r *run) restBeforeSingleTest() {
	if r.commands != nil && len(r.plan.Timeline) > 0 && r.plan.Timeline[0].Test != "" {
		r.commands.Pause()
	}
}

// restsUntilChecks reports whether the suite in the checks is all the load after the faults. Work that stays away then gives only a
// warning, so the fault that a search arrives at gets the usual load.
func (r *run) restsUntilChecks() bool {
	return r.o.Stepwise && r.round.singleTests > 1 && r.commands.IsDrained()
}
