package checklist

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"time"

	"whitewater/internal/campaign"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/findings"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
	"whitewater/internal/checklist/listdriver"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

// errNoTimeToHalve is the cause with which a run is cancelled that tries a part of a failed round.
var errNoTimeToHalve = errors.New("the time to find the fault of a failed round is over")

// ErrLastCheckpoint is the cause with which the context of a list ends if the faults so far should still be judged.
var ErrLastCheckpoint = errors.New("the user has interrupted the list")

// listRun is one run of a list. The campaign's lock guards it.
type listRun struct {
	*campaign.LiveRun
	list *List
	role role
	end  time.Time // when the run is cancelled; zero: never
	err  error     // what has gone wrong between two steps

	asked   context.Context // when it ends, the run takes no further fault
	cancel  func()
	isSpent bool // the run has made its survey, and cannot go on with faults
}

// role is what a run is for: [surveying] or [driving]. A run that completes the last survey changes from the first to the second.
// The caller of each method but needs holds the lock.
type role interface {
	// prepare completes the spec, once the run has its number.
	prepare(*trial.Spec)
	needs() needs
	// needsCheckpoint reports whether the run has made faults that only wait for their checks.
	needsCheckpoint() bool
	// next returns the plan with which the run goes on; nil ends the run.
	next(pause) *plan.Plan
	// One of these two is called last: abandon if the run has no verdict, and else conclude.
	abandon()
	conclude(*endedRun, listdriver.Look) error
}

// needs says what a role wants to have read at the next pause, besides the faults and the attempts.
type needs struct {
	requests   bool
	verdict    bool // the run has just made the checks of a round
	startTimes bool
}

// pause is what a run has recorded when it waits for further steps.
type pause struct {
	folder   *runfolder.Folder
	commands runfolder.Commands
	look     listdriver.Look
	mayGoOn  bool // neither the campaign nor the user wants the run to end
}

// begin returns nil if there is nothing to do.
func (l *List) begin(live *campaign.LiveRun) (*listRun, error) {
	l.c.Lock()
	defer l.c.Unlock()
	if !l.HasRun() {
		return nil, nil
	}
	r := &listRun{LiveRun: live, list: l}
	if l.driver == nil {
		return r, r.beginSurvey()
	}
	if err := r.beginDriving(); err != nil || r.role == nil {
		return nil, err
	}
	return r, nil
}

// Run makes a survey, or runs a copy of the system with some faults.
func (l *List) Run(ctx context.Context, live *campaign.LiveRun) error {
	r, err := l.begin(live)
	if r == nil || err != nil {
		return err
	}
	r.Begin()
	r.Run.Seed = l.seed
	r.asked = ctx
	ctx, release := r.untilCheckpoint(ctx)
	defer release()
	ctx, cancel := findings.Until(ctx, r.end, errNoTimeToHalve)
	defer cancel()
	r.cancel = cancel
	s := trial.Spec{IsOneOfMany: !l.isBrief && !l.c.First}
	s.Stepwise = true
	s.NextRound = func(folder *runfolder.Folder) *plan.Plan { return r.nextSteps(ctx, folder) }
	l.c.Lock()
	r.role.prepare(&s)
	l.c.Unlock()
	ran, err := r.CarryOut(ctx, s)
	keepErr := r.keep()
	return errors.Join(r.finish(ctx, s, ran, err), keepErr)
}

// keep copies the run under its number and writes its report, if the user has asked for that.
func (r *listRun) keep() error {
	c := r.list.c
	_, err := os.Stat(filepath.Join(r.Dir, runfolder.ResultFile))
	hasResult := err == nil // otherwise it has not begun, or the error about its suite has moved it
	if !r.list.o.KeepsRuns || !hasResult {
		return nil
	}
	if err := c.Folder.KeepRun(r.Run.Number, r.Dir); err != nil {
		return err
	}
	return c.Findings.ReportOn(filepath.Join(c.Folder.Dir, campaignfolder.KeptRunPath(r.Run.Number)))
}

// finish concludes a run that has ended with a verdict, and abandons any other.
func (r *listRun) finish(ctx context.Context, s trial.Spec, ran trial.Case, err error) error {
	if r.isSpent {
		return errors.Join(r.err, r.abandon(nil))
	}
	lacksChecks := ctx.Err() != nil && s.Decided != nil && !hasFailedCheck(ran.Result)
	isCutOff := trial.IsCutOff(ran.Result) || lacksChecks
	err = errors.Join(err, r.err)
	if err == nil && !isCutOff {
		return r.conclude(ran)
	}
	if why := campaign.WhyStopped(ctx); errors.Is(why, campaign.ErrStop) {
		err = r.NoteStopped(ran.Result, why)
	} else if why != nil || errors.Is(context.Cause(ctx), errNoTimeToHalve) {
		err = nil
	}
	return r.abandon(err)
}

// untilCheckpoint returns a context that outlasts [ErrLastCheckpoint] if the run has faults that only wait for their checks.
func (r *listRun) untilCheckpoint(ctx context.Context) (_ context.Context, release func()) {
	own, cancel := context.WithCancelCause(context.WithoutCancel(ctx))
	stop := context.AfterFunc(ctx, func() {
		needsCheckpoint := func() bool { return r.role.needsCheckpoint() }
		if errors.Is(context.Cause(ctx), ErrLastCheckpoint) && r.list.c.Holds(needsCheckpoint) {
			select {
			case <-r.list.o.GiveUp:
			case <-own.Done():
			}
		}
		cancel(context.Cause(ctx))
	})
	return own, func() {
		stop()
		cancel(nil)
	}
}

// hasFailedCheck reports whether more has failed than a test under a fault. The round of such a test still needs its checks.
func hasFailedCheck(result runfolder.Result) bool {
	return slices.ContainsFunc(result.Findings, func(f check.Finding) bool { return f.Verdict == check.Fail && !judge.IsOfSuiteUnderFaults(f) })
}

// abandon drops a run without a verdict, and passes its error on.
func (r *listRun) abandon(err error) error {
	l := r.list
	l.c.Lock()
	r.role.abandon()
	if need, ok := errors.AsType[*runfolder.NeedError](err); ok && l.driver != nil {
		err = errors.Join(err, l.driver.GiveUp(listed.Power, need.Error()+"; --faults=-power leaves it out"))
	}
	l.c.Unlock()
	return errors.Join(err, os.RemoveAll(r.Dir))
}

// conclude reads a run that has ended, and gives it to its role.
func (r *listRun) conclude(ran trial.Case) error {
	l, folder := r.list, &runfolder.Folder{Dir: ran.Spec.Dir}
	commands, commandsErr := l.commandsIn(folder)
	look, lookErr := l.lookAt(folder, commands, true)
	if err := errors.Join(commandsErr, lookErr); err != nil {
		return r.abandon(err)
	}
	look.Result = ran.Result
	look.Faults = ran.Result.Faults
	ended := &endedRun{listRun: r, ran: ran}
	l.c.Lock()
	defer l.c.Unlock()
	r.Run.At = l.c.Elapsed().Seconds()
	return r.role.conclude(ended, look)
}

// nextSteps is called whenever the run has carried out its plan: see [runner.Manner.Stepwise].
func (r *listRun) nextSteps(ctx context.Context, folder *runfolder.Folder) *plan.Plan {
	l := r.list
	needs := r.role.needs()
	commands, commandsErr := l.commandsIn(folder)
	faults, _, roundErr := r.EndRound(folder, commands)
	steady, _ := runfolder.ReadSteady(folder) // without it, the estimates are only worse
	look, lookErr := l.lookAt(folder, commands, needs.requests)
	look.Faults = faults
	var judgeErr error
	if needs.verdict {
		look.Result, judgeErr = l.c.Trials.AtCheckpoint(ctx, folder)
	}
	mayGoOn := l.c.MayGoOn() && r.asked.Err() == nil
	l.c.Lock()
	defer l.c.Unlock()
	if ctx.Err() != nil {
		return nil
	}
	r.err = errors.Join(commandsErr, roundErr, lookErr, judgeErr)
	if r.err != nil {
		return nil
	}
	if needs.startTimes {
		start, _ := r.Times()
		l.learnStarts(steady, start)
	}
	return r.role.next(pause{folder: folder, commands: commands, look: look, mayGoOn: mayGoOn})
}
