package checklist

import (
	"cmp"
	"context"
	"errors"
	"os"
	"slices"
	"time"

	"whitewater/internal/campaign"
	"whitewater/internal/campaign/findings"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
	"whitewater/internal/checklist/listdriver"
	"whitewater/internal/checklist/listplan"
	"whitewater/internal/checklist/survey"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/internal/trial"
)

// surveyTime is how long the load runs until the list is made. A suite has passed twice before that.
const surveyTime = 4 * time.Second

// errNoTimeToHalve is the cause with which a run is cancelled that tries a part of a failed round.
var errNoTimeToHalve = errors.New("the time to find the fault of a failed round is over")

// ErrLastCheckpoint is the cause with which the context of a list ends if the faults so far should still be judged.
var ErrLastCheckpoint = errors.New("the user has interrupted the list")

// listRun carries out one copy of the driver. The campaign's lock guards it.
type listRun struct {
	*campaign.Course
	list *List
	copy *listdriver.Copy // nil while it surveys the system
	end  time.Time        // when it is cancelled; zero: never
	err  error            // of the folder's files, between two steps

	surveyed *survey.Source  // what it had shown before any test ran alone; nil: it has not got so far
	asked    context.Context // when it ends, the run takes no further fault
	cancel   func()
	isSpent  bool // it has made its survey, and cannot go on with faults
}

func surveySteps(sys *system.System) []plan.Step {
	if system.HasSuite(sys) && sys.TestsFolder() == "" {
		return append(listdriver.Calm(surveyTime/4), listdriver.Rest())
	}
	return listdriver.Calm(surveyTime)
}

// begin returns nil if there is nothing to do.
func (l *List) begin(course *campaign.Course) (_ *listRun, err error) {
	l.c.Lock()
	defer l.c.Unlock()
	if !l.HasRun() {
		return nil, nil
	}
	r := &listRun{Course: course, list: l}
	if l.driver == nil {
		l.isSurveyed = true
		l.surveys++
		r.Plan, err = listplan.Around(l.c.Drawer, surveySteps(l.c.Drawer.System), l.draft.template())
		return r, err
	}
	r.copy, err = l.driver.Begin(l.terms())
	if r.copy == nil { // the time has just run out
		return nil, err
	}
	r.Plan = r.copy.Plan()
	if since := r.copy.SearchBegan(); l.c.ShrinkFor > 0 && !since.IsZero() { // the failed round counts without this half
		r.end = slices.MaxFunc([]time.Time{l.endOfOvertime(), since.Add(l.c.ShrinkFor)}, time.Time.Compare)
	}
	return r, err
}

// endOfOvertime returns when the last run should have ended. The caller holds the lock.
func (l *List) endOfOvertime() time.Time {
	return time.Now().Add(l.c.For - l.c.Elapsed() + campaign.Overtime)
}

// Run makes a survey, or runs a copy of the system with some faults.
func (l *List) Run(ctx context.Context, course *campaign.Course) error {
	r, err := l.begin(course)
	if r == nil || err != nil {
		return err
	}
	r.Begin()
	r.Run.Seed = l.seed
	if r.copy != nil {
		l.c.Lock()
		r.copy.Number = r.Run.Number
		l.c.Unlock()
	}
	r.asked = ctx
	ctx, release := r.untilCheckpoint(ctx)
	defer release()
	ctx, cancel := findings.Until(ctx, r.end, errNoTimeToHalve)
	defer cancel()
	r.cancel = cancel
	s := trial.Spec{IsOneOfMany: !l.isBrief && !l.c.First}
	s.Stepwise = true
	s.NextRound = func(folder *runfolder.Folder) *plan.Plan { return r.nextSteps(ctx, folder) }
	if r.copy == nil && !l.learnsAllTests() {
		s.Remembered = l.earlier().Suite.Names()
	}
	if r.copy != nil {
		s.OnlyTest = r.copy.OnlyTest()
		s.NoStudy = s.OnlyTest != "" || r.copy.OnlyWarns()
	}
	if r.copy == nil || !r.copy.IsAlone() {
		s.Decided = judge.FailedBesideAttempts
	}
	ran, err := r.CarryOut(ctx, s)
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
		needsCheckpoint := func() bool { return r.copy != nil && r.copy.NeedsCheckpoint() }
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
	if r.copy == nil {
		l.isSurveyed = false
	} else {
		r.copy.Abandon()
	}
	if need, ok := errors.AsType[*runfolder.NeedError](err); ok && l.driver != nil {
		err = errors.Join(err, l.driver.GiveUp(listed.Power, need.Error()+"; --faults=-power leaves it out"))
	}
	l.c.Unlock()
	return errors.Join(err, os.RemoveAll(r.Dir))
}

// conclude gives the driver a run that has ended.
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
	if r.copy == nil {
		l.isSurveyed = false
		l.c.Findings.IsMoot = ran.Result.Verdict == check.Fail && !trial.FailedToStart(ran.Result)
		return ended.Record(ran.Result, nil)
	}
	return errors.Join(r.copy.End(ended, look, l.terms().Timing), l.save())
}

// nextSteps is called whenever the run has carried out its plan: see [runner.Manner.Stepwise].
func (r *listRun) nextSteps(ctx context.Context, folder *runfolder.Folder) *plan.Plan {
	l := r.list
	isChecking := r.copy != nil && r.copy.IsChecking()
	commands, commandsErr := l.commandsIn(folder)
	faults, _, roundErr := r.EndRound(folder, commands)
	steady, _ := runfolder.ReadSteady(folder) // without it, the estimates are only worse
	look, lookErr := l.lookAt(folder, commands, isChecking || r.copy == nil)
	look.Faults = faults
	var judgeErr error
	if isChecking {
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
	if r.copy == nil || r.copy.OnlyTest() == "" {
		start, _ := r.Times()
		l.learnStarts(steady, start)
	}
	terms := l.terms()
	terms.IsLate = l.c.Elapsed() >= l.c.For
	if r.copy == nil && ranNoTest(commands) { // no fault could be judged
		l.surveys = mostSurveys
		return nil
	}
	if r.copy == nil {
		longer, err := r.withEachTest(folder, commands.Selection, look.Source)
		if longer != nil {
			r.Plan = longer
			return longer
		}
		r.err = errors.Join(err, r.endSurvey(folder, commands))
		if r.isSpent || r.err != nil {
			r.cancel()
			return nil
		}
		terms = l.terms()
		r.copy = l.driver.Adopt(r.Plan)
		r.copy.Number = r.Run.Number
		terms.IsLate = false // a run without any fault would prove nothing
	} else if !mayGoOn || terms.IsLate { // suspects then need a run that their allowance ends
		return nil
	}
	grown, err := r.copy.Continue(look, terms)
	r.Plan = cmp.Or(grown, r.Plan)
	if isChecking {
		err = errors.Join(err, l.save())
	}
	r.err = errors.Join(r.err, err)
	if r.err != nil {
		return nil
	}
	return grown
}
