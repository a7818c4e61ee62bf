package hunt

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/phrase"
	"whitewater/internal/campaign/huntfolder"
	"whitewater/internal/check"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

// runNext makes one run, records it, and deletes its folder unless it serves as an example.
func (h *Hunt) runNext(ctx context.Context, place *turn) (err error) {
	run, p, err := h.drawNext()
	if err != nil {
		place.end()
		return fmt.Errorf("generate the scenario of run %d: %w", run.Number, err)
	}
	dir := filepath.Join(h.o.Folder.WorkDir(), fmt.Sprint(run.Number))
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	report, done := h.follow(fmt.Sprint("run ", run.Number))
	defer done()
	began := time.Now()
	c := &course{hunt: h, run: &run, plan: p, turn: place}
	ran, err := c.carryOut(ctx, trial.Spec{Dir: dir, Progress: report, NextRound: c.nextRound})
	h.mu.Lock()
	h.noteLength(ran, place, time.Since(began))
	run.Survived = h.survivedBefore(ran.Spec.Plan, ran.Result)
	h.mu.Unlock()
	whole := ran.Result.Faults
	if ran.Result.Verdict != check.Pass {
		ran.Spec.Plan = untilShown(ran.Spec.Plan, ran.Result)
	}
	if err == nil && !ran.Result.Interrupted {
		ran, err = c.settle(ctx, ran)
	}
	h.mu.Lock()
	h.progress.UnderWay--
	h.mu.Unlock()
	isCutOff := trial.IsCutOff(ran.Result)
	switch why := whyStopped(ctx); {
	case why != nil && (err != nil || isCutOff):
		return h.noteStopped(run, ran.Result, dir, why)
	case err != nil && len(p.Cluster.Vary) > 0:
		return fmt.Errorf("with the settings %s under vary: %w", strings.Join(p.Cluster.Vary, ", "), err)
	case err != nil || isCutOff:
		return err
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	return c.record(ran, whole, h.noteFailure)
}

// noteLength learns how long a run takes. Of one with rounds, only its start and one round count. The caller holds mu.
func (h *Hunt) noteLength(ran trial.Case, place *turn, took time.Duration) {
	if len(plan.Rounds(ran.Spec.Plan)) > 1 {
		took = place.length() + h.longestRound
	}
	h.longest = max(h.longest, took)
	hasVerdict := ran.Result.Verdict == check.Pass || ran.Result.Verdict == check.Fail
	if hasVerdict && (h.quickest == 0 || took < h.quickest) {
		h.quickest = took
	}
}

// record adds a run that has ended to the hunt. "faults" are those of all its rounds. The caller holds mu.
func (c *course) record(ran trial.Case, faults []check.Fault, noteFailure failureNoter) error {
	h, run := c.hunt, c.run
	p, result, dir := ran.Spec.Plan, ran.Result, ran.Spec.Dir
	reached, err := reachedIn(dir)
	if err != nil {
		return err
	}
	describe(run, result)
	run.Warnings = warningsOf(p, result)
	run.At = cmp.Or(run.At, h.elapsed().Seconds())
	run.New = h.knowledge.learn(reached)
	run.Functions = h.knowledge.functions.learn(reached.functions)
	c.learn(reached, faults)
	h.knowledge.noteProperties(run, result.Properties)
	if run.Verdict == check.Fail {
		if err := noteFailure(run, plan.WithoutStrides(p), result, dir); err != nil {
			return err
		}
	}
	if judge.IsUnconfirmed(result) {
		p = plan.WithExactSkips(p)
	}
	kept, err := c.noteDoubts(ran.Doubts, result.Faults, plan.WithoutStrides(p), dir)
	if err == nil && !kept {
		err = h.keepExample(run, result, dir)
	}
	if err != nil {
		return err
	}
	h.count(*run)
	if err := h.o.Folder.Add(*run); err != nil {
		return err
	}
	return h.demandStart(result, dir)
}

// demandStart tells the user at once if the first run does not start, and ends the hunt if the next ones do not either. The caller holds mu.
func (h *Hunt) demandStart(result runfolder.Result, dir string) error {
	i := slices.IndexFunc(result.Findings, func(f check.Finding) bool { return f.Check == plan.FindStart && f.Verdict == result.Verdict })
	if h.progress.Runs != h.unserved || i < 0 {
		return nil
	}
	cause := h.asKept(result.Findings[i].Summary, dir, plan.FindStart)
	if h.unserved >= mostUnserved {
		return fmt.Errorf("%w: %s", ErrNoService, cause)
	}
	if h.unserved == 1 && h.o.NotStarted != nil {
		h.o.NotStarted(cause)
	}
	return nil
}

// asKept returns a text about the run in a folder, with the paths that hold once it is kept as the example for a check.
func (h *Hunt) asKept(text, dir, name string) string {
	return strings.ReplaceAll(text, filepath.Join(filepath.Base(h.o.Folder.WorkDir()), filepath.Base(dir)), filepath.Join("unknown", name))
}

// keepExample keeps a run that is unknown, that has never started, or that has passed with a new warning. The caller holds mu.
func (h *Hunt) keepExample(run *huntfolder.Run, result runfolder.Result, dir string) error {
	neverStarted := run.Check == plan.FindStart && run.Cause != "" && h.progress.Runs == h.unserved
	if run.Verdict == check.Unknown || neverStarted {
		run.Summary = h.asKept(run.Summary, dir, run.Check)
		return keepAs(h.o.Folder.UnknownDir(run.Check), dir)
	}
	if run.Verdict != check.Pass {
		return nil
	}
	run.Late, run.Noted = phrase.Cut(judge.LatePass(result), maxSummary), judge.NoteOnWrites(result)
	return h.keepWarned(run, dir)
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

func (h *Hunt) count(run huntfolder.Run) {
	h.progress.Runs++
	h.knowledge.noteEffects(run)
	if run.Verdict == check.Unknown {
		h.progress.Unknown++
	}
	if run.Known {
		h.progress.Known++
	}
	if run.Check == plan.FindStart {
		h.unserved++
	} else {
		h.knowledge.functions.served = true
	}
}

// maxSummary limits the size of a run's record.
const maxSummary = 400

// describe copies from a result what the record of a run has.
func describe(run *huntfolder.Run, result runfolder.Result) {
	run.Seconds, run.Verdict, run.Faults = result.Seconds, result.Verdict, map[string]int{}
	run.Unknown = runfolder.KindOfUnknown(result)
	run.Steps, run.Skipped, run.FirstSkipped = result.Steps.Tried, result.Steps.Skipped, phrase.Cut(result.Steps.FirstSkipped, maxSummary/2)
	if result.Verdict != check.Pass {
		run.Check, run.Summary = "run", result.Summary
		if reasons := slices.DeleteFunc(slices.Clone(result.Findings), func(f check.Finding) bool { return f.Verdict != result.Verdict }); len(reasons) > 0 {
			first := slices.MinFunc(reasons, func(a, b check.Finding) int { return check.Rows().CausesFirst(a.Check, b.Check) })
			run.Check, run.Summary = first.Check, first.Summary
		}
		run.Summary = phrase.Cut(run.Summary, maxSummary)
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
