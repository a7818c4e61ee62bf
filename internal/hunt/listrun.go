package hunt

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"whitewater/internal/campaign/huntfolder"
	"whitewater/internal/check"
	"whitewater/internal/checklist/listdriver"
	"whitewater/internal/checklist/survey"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/testcmd"
	"whitewater/internal/system"
	"whitewater/internal/trial"
)

// surveyTime is how long the load runs until the list is made. A suite has passed twice before that.
const surveyTime = 4 * time.Second

// listRun carries out one copy of the checklist's driver. The hunt's lock guards it.
type listRun struct {
	course
	copy *listdriver.Copy // nil while it surveys the system
	end  time.Time        // when it is cancelled; zero: never
	err  error            // of the hunt's own files, between two steps

	surveyed *survey.Source // what it had shown before each test ran alone; nil: they have not
	cancel   func()
	isSpent  bool // it has made its survey, and cannot go on with faults
}

// beginListRun returns nil if there is nothing to do. The caller holds mu.
func (h *Hunt) beginListRun(place *turn) (_ *listRun, err error) {
	if !h.hasListWork() {
		return nil, nil
	}
	r := &listRun{course: course{hunt: h, turn: place}}
	if l := h.list; l.driver == nil {
		l.isSurveyed = true
		l.surveys++
		r.plan, err = h.o.Drawer.Around(surveySteps(h.system), l.draft.template())
	} else {
		r.copy, err = l.driver.Begin(h.terms())
		if r.copy == nil { // the time has just run out
			return nil, err
		}
		r.plan = r.copy.Plan()
		r.end = h.endOfHalving(r.copy.SearchBegan())
	}
	m := h.o.Folder.Manifest
	h.number += m.Shards
	h.progress.UnderWay++
	// All runs have the same seed, so that they choose the same test commands.
	r.run = &huntfolder.Run{Number: h.number, Seed: seedOf(m.Seed, 1), Identified: len(m.Files) > 0}
	return r, err
}

func surveySteps(sys *system.System) []plan.Step {
	if system.HasSuite(sys) && sys.TestsFolder() == "" {
		return append(listdriver.Calm(surveyTime/4), listdriver.Rest())
	}
	return listdriver.Calm(surveyTime)
}

// runListed makes one run for the list, if there is still something to do.
func (h *Hunt) runListed(ctx context.Context, place *turn) error {
	h.mu.Lock()
	r, err := h.beginListRun(place)
	h.mu.Unlock()
	if r == nil || err != nil {
		place.end()
		return err
	}
	report, done := h.follow(fmt.Sprint("run ", r.run.Number))
	defer done()
	ctx, cancel := until(ctx, r.end, errNoTimeToNarrow)
	defer cancel()
	ctx, r.cancel = context.WithCancel(ctx)
	defer r.cancel()
	s := trial.Spec{Dir: filepath.Join(h.o.Folder.WorkDir(), fmt.Sprint(r.run.Number)), Progress: report, Stepwise: true}
	s.NextRound = func(folder *runfolder.Folder) *plan.Plan { return r.nextSteps(ctx, folder) }
	if r.copy != nil {
		s.OnlyTest = r.copy.OnlyTest()
		s.NoStudy = s.OnlyTest != "" || r.copy.OnlyWarns()
	}
	if r.copy == nil || !r.copy.IsAlone() {
		s.Decided = judge.FailedBesideAttempts
	}
	began := time.Now()
	ran, err := r.carryOut(ctx, s)
	h.mu.Lock()
	h.noteLength(ran, place, time.Since(began))
	h.progress.UnderWay--
	h.mu.Unlock()
	if r.isSpent {
		r.abandon()
		return errors.Join(r.err, os.RemoveAll(s.Dir))
	}
	isCutOff := trial.IsCutOff(ran.Result) || (ctx.Err() != nil && s.Decided != nil && !hasFailedCheck(ran.Result))
	if err == nil && r.err == nil && !isCutOff {
		return r.conclude(ran)
	}
	err = errors.Join(err, r.err)
	r.abandon()
	if why := whyStopped(ctx); errors.Is(why, errStop) {
		err = h.noteStopped(*r.run, ran.Result, s.Dir, why)
	} else if why != nil {
		err = nil
	}
	return errors.Join(err, os.RemoveAll(s.Dir))
}

// hasFailedCheck reports whether more has failed than a test under a fault. The round of such a test still needs its checks.
func hasFailedCheck(result runfolder.Result) bool {
	return slices.ContainsFunc(result.Findings, func(f check.Finding) bool { return f.Verdict == check.Fail && !judge.IsOfSuiteUnderFaults(f) })
}

func (r *listRun) abandon() {
	r.hunt.mu.Lock()
	defer r.hunt.mu.Unlock()
	if r.copy == nil {
		r.hunt.list.isSurveyed = false
	} else {
		r.copy.Abandon()
	}
}

// conclude gives the driver a run that has ended.
func (r *listRun) conclude(ran trial.Case) error {
	h, folder := r.hunt, &runfolder.Folder{Dir: ran.Spec.Dir}
	commands, commandsErr := h.commandsIn(folder)
	look, lookErr := h.lookAt(folder, commands, true)
	if err := errors.Join(commandsErr, lookErr); err != nil {
		r.abandon()
		return err
	}
	look.Result = ran.Result
	look.Faults = ran.Result.Faults
	ended := &endedRun{course: &r.course, ran: ran}
	h.mu.Lock()
	defer h.mu.Unlock()
	r.run.At = h.elapsed().Seconds()
	if r.copy == nil {
		h.list.isSurveyed = false
		h.list.isMoot = ran.Result.Verdict == check.Fail && !trial.FailedToStart(ran.Result)
		return ended.Record(ran.Result, nil)
	}
	return errors.Join(r.copy.End(ended, look, h.terms().Timing), h.saveList())
}

// commandsIn reads what the test commands of a run have done, without its secrets.
func (h *Hunt) commandsIn(folder *runfolder.Folder) (runfolder.Commands, error) {
	if err := runfolder.HideSecretsOfCommands(folder, h.system); err != nil {
		return runfolder.Commands{}, err
	}
	return folder.Commands()
}

// lookAt reads a run for the driver, apart from its faults and its result.
func (h *Hunt) lookAt(folder *runfolder.Folder, commands runfolder.Commands, withRequests bool) (look listdriver.Look, err error) {
	look.ChecksWrite = slices.ContainsFunc(commands.Executions, testcmd.IsCheckThatWrote)
	look.Attempts = judge.Attempts(commands)
	look.HasAllChecks = h.system.Has(system.NoLoad) || checksEachRound(commands)
	if withRequests {
		look.Source, err = h.survey(folder, commands)
	}
	return look, err
}

// nextSteps is called whenever the run has carried out its plan: see [runner.Options.Stepwise].
func (r *listRun) nextSteps(ctx context.Context, folder *runfolder.Folder) *plan.Plan {
	h := r.hunt
	isChecking := r.copy != nil && r.copy.IsChecking()
	commands, commandsErr := h.commandsIn(folder)
	reached, faults, took, roundErr := r.endRound(folder, commands)
	steady, _ := runfolder.ReadSteady(folder) // without it, the estimates are only worse
	look, lookErr := h.lookAt(folder, commands, isChecking || r.copy == nil)
	look.Faults = faults
	var judgeErr error
	if isChecking {
		look.Result, judgeErr = h.o.Trials.AtCheckpoint(ctx, folder)
	}
	mayGoOn := h.mayGoOn()
	h.mu.Lock()
	defer h.mu.Unlock()
	if ctx.Err() != nil {
		return nil
	}
	r.err = errors.Join(commandsErr, roundErr, lookErr, judgeErr)
	if r.err != nil {
		return nil
	}
	r.noteRound(reached, faults, took)
	if r.copy == nil || r.copy.OnlyTest() == "" {
		h.list.learnStarts(steady, r.turn.length())
	}
	terms := h.terms()
	terms.IsLate = h.elapsed() >= h.o.For
	if r.copy == nil && ranNoTest(commands) { // no fault could be judged
		h.list.surveys = mostSurveys
		return nil
	}
	if r.copy == nil {
		longer, err := r.withEachTest(look.Source)
		if longer != nil {
			r.plan = longer
			return longer
		}
		r.err = errors.Join(err, r.endSurvey(folder, commands, look.Source))
		if r.isSpent || r.err != nil {
			r.cancel()
			return nil
		}
		terms = h.terms()
		r.copy = h.list.driver.Adopt(r.plan)
		terms.IsLate = false // a run without any fault would prove nothing
	} else if !mayGoOn || terms.IsLate { // suspects then need a run that their allowance ends
		return nil
	}
	grown, err := r.copy.Continue(look, terms)
	r.plan = cmp.Or(grown, r.plan)
	if isChecking {
		err = errors.Join(err, h.saveList())
	}
	r.err = errors.Join(r.err, err)
	if r.err != nil {
		return nil
	}
	return grown
}
