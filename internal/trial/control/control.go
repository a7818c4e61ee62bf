package control

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

const (
	// mostUnclear is how many runs of one kind may end without an answer.
	mostUnclear = 3
	// repeats is how often a failure must show under the instruments, while as many runs without them pass. One run under them may pass. A
	// race that is as likely either way does that in at most 1 of 300 cases.
	repeats = 5
)

// ErrNoTime is the cause with which a context ends the control runs, if what they have shown so far is to be recorded.
var ErrNoTime = errors.New("the time for control runs ran out, so a new hunt with a longer --shrink-for can tell more")

// Failure is a failed run, and the means to repeat it.
type Failure struct {
	System *system.System
	Plan   *plan.Plan
	Result runfolder.Result
	Dir    string // of the run; one control run of each kind is kept in a folder beside it
	Work   string // a folder for the run that is under way; it does not exist

	// Is reports whether a failed finding is this failure.
	Is func(check.Finding) bool
	// Run runs and judges a plan with the seed of the failed run, in a folder that does not exist yet.
	Run func(ctx context.Context, p *plan.Plan, dir string) (runfolder.Result, error)
	// Report writes the report of a run that has been moved to dir.
	Report func(dir string) error
}

// Control makes the control runs, and records their result in the folder of the failed run.
func (f Failure) Control(ctx context.Context) (*runfolder.Control, error) {
	t := series{Failure: f, c: runfolder.Control{Instruments: f.Plan.Instruments(f.System)}}
	t.err = os.RemoveAll(f.Dir + folderSuffix)
	t.c.Outcome, t.c.Summary = t.decide(ctx)
	if t.err != nil && errors.Is(context.Cause(ctx), ErrNoTime) {
		t.endEarly()
	} else if t.err != nil {
		return nil, t.err
	}
	return &t.c, (&runfolder.Folder{Dir: f.Dir}).WriteJSON(runfolder.ControlFile, t.c)
}

const folderSuffix = ".control"

// series is the control runs of one failure.
type series struct {
	Failure
	c       runfolder.Control
	unclear string // why the last run without an answer had none
	err     error  // it ends all runs
}

func (t *series) decide(ctx context.Context) (runfolder.ControlOutcome, string) {
	const fails = "it fails without any fault"
	faultless, bare := &t.c.Faultless, &t.c.Bare
	early, instrumented := t.precedesFaults(), len(t.c.Instruments) > 0
	if early && !instrumented {
		return runfolder.WithoutFaults, fails + ": none had begun"
	}
	switch t.answer(ctx, faultless); {
	case faultless.Runs() == 0 && early:
		return runfolder.WithoutFaults, fails + ": none had begun"
	case faultless.Failed == 0 && early:
		return runfolder.WithoutFaults, fails + ": none had begun; but a control run did not repeat it"
	case faultless.Passed > 0 && faultless.Otherwise == 0:
		return runfolder.NeedsFaults, "it needs the faults: the same load passed a run without them"
	case faultless.Failed == 0:
		return runfolder.Undecided, "it is open whether it needs the faults: a run without them " + t.unclear
	case !instrumented:
		return runfolder.WithoutFaults, fails
	case len(t.Result.Skips) > 0:
		return runfolder.WithoutFaults, fails + "; it is open whether the harness's instrumentation matters, because time cannot be fast-forwarded without it"
	}
	for t.answer(ctx, bare) && bare.Failed+bare.Otherwise == 0 { // by turns, so that a busy spell of the host hits both kinds
		if faultless.Failed >= repeats {
			return runfolder.OnlyInstrumented, fmt.Sprintf("it fails only under the harness's instrumentation: %s. That may disturb the program, or slow it and so "+
				"expose a real race. If the program is sound, report this to Whitewater, with the folder %s and the output of `harness doctor`",
				t.counts(), filepath.Base(t.Dir)+folderSuffix)
		}
		if !t.answer(ctx, faultless) || faultless.Passed > 1 {
			break
		}
	}
	if bare.Failed > 0 {
		return runfolder.WithoutFaults, fails + ", also without the harness's instrumentation"
	}
	return runfolder.WithoutFaults, fails + "; it is open whether the harness's instrumentation matters: " + t.counts()
}

// endEarly completes the result of a series whose time has run out. If all points to the instruments so far, the system is not accused.
func (t *series) endEarly() {
	faultless, bare := t.c.Faultless, t.c.Bare
	if faultless.Failed > 0 && faultless.Passed <= 1 && bare.Passed > 0 && bare.Failed+bare.Otherwise == 0 {
		t.c.Outcome = runfolder.OnlyInstrumented
		t.c.Summary = "so far it fails only under the harness's instrumentation: " + t.counts()
	}
	t.c.Summary += "; " + ErrNoTime.Error()
}

func (t *series) counts() string {
	c := t.c
	return fmt.Sprintf("%d of %s failed with it (%s), and %d of %d passed without it",
		c.Faultless.Failed, plural.Count(c.Faultless.Runs(), "control run"), strings.Join(c.Instruments, ", "), c.Bare.Passed, c.Bare.Runs())
}

// precedesFaults reports whether the failed run itself shows that no fault is needed, however rare the failure is.
func (t *series) precedesFaults() bool {
	unrecorded := func(st *plan.Step) bool { // it can end a process, and leave no fault in the result
		if f, ok := st.Action.(*fault.Failpoint); ok {
			return f.During == cluster.DuringFirstStart || f.During == cluster.DuringRestart
		}
		_, isFault := st.Action.(stage.Fault)
		return disturbs(st) && !isFault
	}
	return !plan.HasStep(t.Plan, unrecorded) && slices.ContainsFunc(t.Result.Findings, func(f check.Finding) bool {
		seen := f.Seen
		if f.Kind == check.KindCrash || f.Kind == check.KindProperty { // an operation or a wait may have lasted into a fault
			seen = max(seen, f.When)
		}
		return t.shows(f) && !slices.ContainsFunc(t.Result.Faults, func(begun check.Fault) bool { return seen == 0 || begun.From <= seen })
	})
}

func (t *series) shows(f check.Finding) bool { return f.Verdict == check.Fail && t.Is(f) }

// isOfStep reports whether the failure is that of a step. A control run only skips one that takes too long.
func (t *series) isOfStep() bool {
	return slices.ContainsFunc(t.Result.Findings, func(f check.Finding) bool { return t.shows(f) && f.Check == plan.FindTimeline })
}

// answer makes runs of one kind until one passes or shows the failure, and reports whether one has.
func (t *series) answer(ctx context.Context, arm *runfolder.Arm) bool {
	for before := arm.Passed + arm.Failed; t.err == nil && arm.Unknown+arm.Otherwise < mostUnclear; {
		if t.err = errors.Join(t.run(ctx, arm), os.RemoveAll(t.Work)); arm.Passed+arm.Failed > before {
			return true
		}
	}
	return false
}

// run makes one run and counts it.
func (t *series) run(ctx context.Context, arm *runfolder.Arm) error {
	name, instruments := "without-faults", t.c.Instruments
	if arm == &t.c.Bare {
		name, instruments = "without-instruments", nil
	}
	var result runfolder.Result
	p, err := withoutFaults(t.Plan, t.System, t.Result, instruments)
	if err == nil {
		result, err = t.Run(ctx, p, t.Work)
	}
	telling := arm.Failed+arm.Otherwise == 0
	switch {
	case ctx.Err() != nil:
		t.unclear = "did not end"
		return ctx.Err()
	case err != nil: // that must not take the failure's verdict with it
		arm.Unknown, t.unclear = arm.Unknown+1, "was not possible: "+err.Error()
		return nil
	case result.Verdict == check.Pass && result.Steps.Skipped > 0 && t.isOfStep():
		arm.Unknown, t.unclear = arm.Unknown+1, "could not carry out a step either: "+result.Steps.FirstSkipped
	case result.Verdict == check.Pass:
		arm.Passed++
	case result.Verdict != check.Fail:
		arm.Unknown, t.unclear = arm.Unknown+1, "was unknown: "+result.Summary
	case !slices.ContainsFunc(result.Findings, t.shows):
		arm.Otherwise, t.unclear = arm.Otherwise+1, "failed in another way: "+result.Summary
	default:
		arm.Failed, telling = arm.Failed+1, arm.Failed == 0
		for _, f := range result.Findings {
			if subject := runfolder.Subject(f); f.Verdict == check.Fail && !slices.Contains(arm.Checks, subject) {
				arm.Checks = append(arm.Checks, subject)
			}
		}
	}
	if !telling {
		return nil
	}
	arm.Folder = filepath.Join(filepath.Base(t.Dir)+folderSuffix, name)
	return t.keep(filepath.Join(t.Dir+folderSuffix, name))
}

// keep moves the last run, without the data of its nodes.
func (t *series) keep(dir string) error {
	run, err := runfolder.Open(t.Work)
	if err != nil {
		return err
	}
	if err := errors.Join(run.DeleteData(), os.RemoveAll(dir), os.MkdirAll(filepath.Dir(dir), 0o755), os.Rename(t.Work, dir)); err != nil {
		return err
	}
	return t.Report(dir)
}
