package campaign

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"whitewater/internal/base/phrase"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/findings"
	"whitewater/internal/check"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

// Record adds a run that has ended to the folder. "faults" are those of all its rounds. The caller holds the lock.
func (r *LiveRun) Record(ran trial.Case, faults []check.Fault, blame findings.Blame) error {
	c, run := r.campaign, &r.Run
	p, result, dir := ran.Spec.Plan, ran.Result, ran.Spec.Dir
	reached, err := reachedIn(dir)
	if err != nil {
		return err
	}
	describe(run, result)
	run.Warnings = WarningsOf(p, result)
	run.At = cmp.Or(run.At, c.Elapsed().Seconds())
	run.New = c.Knowledge.learn(reached)
	run.Functions = c.Knowledge.functions.learn(reached.functions)
	r.learn(reached, faults)
	c.Knowledge.noteProperties(run, result.Properties)
	if run.Verdict == check.Fail {
		if err := c.Findings.NoteFailure(run, plan.WithoutStrides(p), result, dir, blame); err != nil {
			return err
		}
	}
	if judge.IsUnconfirmed(result) {
		p = plan.WithExactSkips(p)
	}
	kept, err := c.Findings.NoteDoubts(run, ran, plan.WithoutStrides(p), r.IsOutOfTime)
	if err == nil && !kept {
		err = c.keepExample(run, result, dir)
	}
	if err != nil {
		return err
	}
	c.count(*run)
	if err := c.Folder.Add(*run); err != nil {
		return err
	}
	return c.demandStart(result, dir)
}

// HasStarted reports whether a run has got past its start. The caller holds the lock.
func (c *Campaign) HasStarted() bool { return c.progress.Runs != c.unserved }

// demandStart tells the user at once if the first run does not start, and ends the hunt if the next ones do not either. The caller holds the lock.
func (c *Campaign) demandStart(result runfolder.Result, dir string) error {
	i := slices.IndexFunc(result.Findings, func(f check.Finding) bool { return f.Check == plan.FindStart && f.Verdict == result.Verdict })
	if c.HasStarted() || i < 0 {
		return nil
	}
	cause := c.asKept(result.Findings[i].Summary, dir, plan.FindStart)
	if c.unserved >= mostUnserved {
		return fmt.Errorf("%w: %s", ErrNoService, cause)
	}
	if c.unserved == 1 && c.NotStarted != nil {
		c.NotStarted(cause)
	}
	return nil
}

// asKept returns a text about the run in a folder, with the paths that hold once it is kept as the example for a check.
func (c *Campaign) asKept(text, dir, name string) string {
	return strings.ReplaceAll(text, filepath.Join(filepath.Base(c.Folder.WorkDir()), filepath.Base(dir)), filepath.Join("unknown", name))
}

// keepExample keeps a run that is unknown, that has never started, or that has passed with a new warning. The caller holds the lock.
func (c *Campaign) keepExample(run *campaignfolder.Run, result runfolder.Result, dir string) error {
	neverStarted := run.Check == plan.FindStart && run.Cause != "" && !c.HasStarted()
	if run.Verdict == check.Unknown || neverStarted {
		run.Summary = c.asKept(run.Summary, dir, run.Check)
		return keepAs(c.Folder.UnknownDir(run.Check), dir)
	}
	if run.Verdict != check.Pass {
		return nil
	}
	run.Late, run.Noted = phrase.Cut(judge.LatePass(result), MaxSummary), judge.NoteOnWrites(result)
	return c.KeepWarned(run, dir)
}

// keepAs keeps a run without its nodes' data, in place of an earlier example.
func keepAs(kept, dir string) error {
	run, err := runfolder.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(run.DeleteData(), os.RemoveAll(kept), os.MkdirAll(filepath.Dir(kept), 0o755), os.Rename(dir, kept))
}

// mostUnserved is how many runs may end without service at the beginning of a hunt.
const mostUnserved = 3

func (c *Campaign) count(run campaignfolder.Run) {
	c.progress.Runs++
	c.Knowledge.noteEffects(run)
	if run.Verdict == check.Unknown {
		c.progress.Unknown++
	}
	if run.Known {
		c.progress.Known++
	}
	if run.Check == plan.FindStart {
		c.unserved++
	} else {
		c.Knowledge.functions.served = true
	}
}

// MaxSummary limits the size of a run's record.
const MaxSummary = 400

// describe copies from a result what the record of a run has.
func describe(run *campaignfolder.Run, result runfolder.Result) {
	run.Seconds, run.Verdict, run.Faults = result.Seconds, result.Verdict, map[string]int{}
	run.Unknown = runfolder.KindOfUnknown(result)
	run.Steps, run.Skipped, run.FirstSkipped = result.Steps.Tried, result.Steps.Skipped, phrase.Cut(result.Steps.FirstSkipped, MaxSummary/2)
	if result.Verdict != check.Pass {
		run.Check, run.Summary = "run", result.Summary
		if reasons := slices.DeleteFunc(slices.Clone(result.Findings), func(f check.Finding) bool { return f.Verdict != result.Verdict }); len(reasons) > 0 {
			first := slices.MinFunc(reasons, func(a, b check.Finding) int { return check.Rows().CausesFirst(a.Check, b.Check) })
			run.Check, run.Summary = first.Check, first.Summary
		}
		run.Summary = phrase.Cut(run.Summary, MaxSummary)
	}
	for _, n := range result.Load {
		run.OK += n
	}
	for _, f := range result.Faults {
		if !slices.Contains(run.Begun, f.Kind) {
			run.Begun = append(run.Begun, f.Kind)
		}
		if !f.HadEffect() {
			continue
		}
		run.Faults[f.Kind]++
		if f.Kind == check.FaultFailpoint {
			run.Hit = append(run.Hit, f.Target)
		}
	}
	run.Idle = slices.DeleteFunc(slices.Clone(run.Begun), func(kind string) bool {
		return run.Faults[kind] > 0 || slices.ContainsFunc(result.Faults, func(f check.Fault) bool { return f.Kind == kind && f.Bypassed })
	})
}

// unfitExample is the name under which a hunt keeps the run whose suite has failed before the faults.
const unfitExample = "suite"

// movedError is an error whose text names the files of a run at their new place.
type movedError struct {
	text  string
	cause error
}

func (e movedError) Error() string { return e.text }
func (e movedError) Unwrap() error { return e.cause }

// keepUnfit keeps the run in a folder, because the error about its suite sends the user to its logs. The caller holds the lock.
func (c *Campaign) keepUnfit(unfit error, dir string) error {
	if err := keepAs(c.Folder.UnknownDir(unfitExample), dir); err != nil {
		return errors.Join(unfit, err)
	}
	return movedError{c.asKept(unfit.Error(), dir, unfitExample), unfit}
}
