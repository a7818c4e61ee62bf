package hunt

import (
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"whitewater/internal/check"
	"whitewater/internal/hunt/draw"
	"whitewater/internal/hunt/huntfolder"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// ErrNoService ends a hunt whose first runs have all ended before a client was served.
var ErrNoService = errors.New("the system does not start")

// search makes runs until the time is over or a failure waits for control runs or shrinking. The runs that are under way then still end by themselves.
func (h *Hunt) search(ctx context.Context) error {
	h.mu.Lock()
	h.since = time.Now()
	h.mu.Unlock()
	defer func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		h.searched, h.since = h.elapsed(), time.Time{}
	}()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	group, ctx := errgroup.WithContext(ctx)
	adding, stopAdding := context.WithCancel(ctx)
	defer stopAdding()
	goesOn := func() bool { return ctx.Err() == nil && h.mayGoOn() }
	runOne := func() error {
		var place *turn
		if h.hasRounds {
			place = h.starts.await(ctx, goesOn, func() time.Duration { return h.Progress().Left })
			if place == nil {
				return nil
			}
		}
		err := h.leaveOutDisks(h.runNext(ctx, place))
		h.mu.Lock()
		defer h.mu.Unlock()
		if err == nil && h.endsWithFailure() && h.elapsed() < h.o.For {
			stop()
		}
		return err
	}
	for range h.o.Parallel {
		group.Go(func() (err error) {
			defer stopAdding()
			for err == nil && goesOn() {
				err = runOne()
			}
			return err
		})
	}
	var extra atomic.Int64 // runs beyond Parallel, also while they wait for their start
	for h.o.Idle != nil && h.o.Idle(adding) == nil && goesOn() {
		areAllBusy := h.Progress().UnderWay >= h.o.Parallel // otherwise a start is waiting
		if areAllBusy && int(extra.Load()) < (mostTimesParallel-1)*h.o.Parallel {
			extra.Add(1)
			group.Go(func() error {
				defer extra.Add(-1)
				return runOne()
			})
		}
	}
	return group.Wait()
}

// mayGoOn reports whether the search has time left, and no failure waits for it to pause.
func (h *Hunt) mayGoOn() bool {
	return !h.over() && h.unshrunk() < 0 && h.uncontrolled() < 0 && !h.hasUnexplained()
}

// forPlans returns what the next plan or round may rely on. The caller holds mu.
func (h *Hunt) forPlans() draw.Known {
	known := h.knowledge.known()
	known.Aims = unblamed(known.Aims, h.failures)
	known.InRounds = h.hasRounds
	known.SlowStart = h.starts.costly() > 0
	return known
}

// mostTimesParallel limits the runs on an idle machine. They may all become busy at once.
const mostTimesParallel = 3

// seedOf derives the seed of a run. 32 bits are easier to copy.
func seedOf(hunt uint64, number int) uint64 {
	return 1 + rand.New(rand.NewPCG(hunt, uint64(number))).Uint64N(math.MaxUint32)
}

// drawNext takes the next number of this shard, and draws its plan.
func (h *Hunt) drawNext() (huntfolder.Run, *plan.Plan, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	m := h.o.Folder.Manifest
	h.number += m.Shards
	h.progress.UnderWay++
	run := huntfolder.Run{Number: h.number, Seed: seedOf(m.Seed, h.number), Identified: len(m.Files) > 0}
	if h.o.Strategy == Fixed {
		p, err := h.o.Drawer.Fixed(run.Seed)
		return run, p, err
	}
	p, err := h.o.Drawer.Plan(run.Seed, h.forPlans())
	if err == nil {
		h.knowledge.aimed(p)
	}
	return run, p, err
}

// runNext makes one run, records it, and deletes its folder unless it serves as an example.
func (h *Hunt) runNext(ctx context.Context, place *turn) (err error) {
	run, p, err := h.drawNext()
	if err != nil {
		place.end()
		return fmt.Errorf("draw the plan of run %d: %w", run.Number, err)
	}
	dir := filepath.Join(h.o.Folder.WorkDir(), fmt.Sprint(run.Number))
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	began := time.Now()
	c := &course{hunt: h, run: &run, plan: p, turn: place}
	result, err := c.carryOut(ctx, dir)
	h.mu.Lock()
	if len(plan.Rounds(p)) > 1 {
		h.longest = max(h.longest, place.length()+h.longestRound)
	} else {
		h.longest = max(h.longest, time.Since(began))
	}
	survived := h.survivedBefore(p, result)
	h.mu.Unlock()
	whole := result.Faults
	if result.Verdict != check.Pass {
		p = untilShown(p, result)
	}
	var doubts []doubt
	if err == nil && !result.Interrupted {
		result, doubts, err = h.resolve(ctx, p, run.Seed, dir, result)
	}
	h.mu.Lock()
	h.progress.UnderWay--
	h.mu.Unlock()
	if errors.Is(context.Cause(ctx), errStop) && (err != nil || result.Interrupted && !failedBeforeInterrupt(result)) {
		return h.noteStopped(run, result)
	}
	if err != nil && len(p.Cluster.Vary) > 0 {
		return fmt.Errorf("with the settings %s under vary: %w", strings.Join(p.Cluster.Vary, ", "), err)
	}
	if err != nil || result.Interrupted && !failedBeforeInterrupt(result) {
		return err
	}
	reached, err := reachedIn(dir)
	if err != nil {
		return err
	}
	describe(&run, result)

	h.mu.Lock()
	defer h.mu.Unlock()
	run.At, run.New = h.elapsed().Seconds(), h.knowledge.learn(reached)
	run.Functions = h.knowledge.functions.learn(reached.functions)
	c.learn(reached, whole)
	run.Survived = survived
	h.knowledge.noteProperties(&run, result.Properties)
	if run.Verdict == check.Fail {
		if err := h.noteFailure(&run, plan.WithoutStrides(p), result, dir); err != nil {
			return err
		}
	}
	if judge.IsUnconfirmed(result) {
		p = plan.WithExactSkips(p)
	}
	kept, err := h.noteDoubts(&run, doubts, plan.WithoutStrides(p), dir)
	if err == nil && !kept {
		err = h.keepExample(&run, result, dir)
	}
	if err != nil {
		return err
	}
	h.count(run)
	if err := h.o.Folder.Add(run); err != nil {
		return err
	}
	if h.progress.Runs == h.unserved && h.unserved >= mostUnserved {
		return fmt.Errorf("%w: %s", ErrNoService, run.Summary)
	}
	return nil
}

// keepExample keeps a run that is unknown, that has never started, or that has passed late or with a note on its writes. The caller holds mu.
func (h *Hunt) keepExample(run *huntfolder.Run, result runfolder.Result, dir string) error {
	neverStarted := run.Check == plan.FindStart && run.Cause != "" && h.progress.Runs == h.unserved
	if run.Verdict == check.Unknown || neverStarted {
		run.Summary = strings.ReplaceAll(run.Summary, filepath.Join(filepath.Base(h.o.Folder.WorkDir()), filepath.Base(dir)), filepath.Join("unknown", run.Check))
		return keepAs(h.o.Folder.UnknownDir(run.Check), dir)
	}
	run.Late = cut(judge.LatePass(result), maxSummary)
	if note := judge.NoteOnWrites(result); note != "" && run.Verdict == check.Pass {
		run.Noted = note
		return keepAs(h.o.Folder.NotedDir(), dir)
	}
	if run.Late != "" {
		return keepAs(h.o.Folder.LateDir(), dir)
	}
	return nil
}

// failedBeforeInterrupt reports whether an interrupted run has a failure that the interruption cannot have caused. A batch system signals the
// nodes, too, so they may have exited because of it.
func failedBeforeInterrupt(result runfolder.Result) bool {
	return result.Verdict == check.Fail && !slices.ContainsFunc(symptoms(result), func(s symptom) bool {
		return s.check == plan.FindExit || s.check == plan.FindRestart
	})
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
	run.Steps, run.Skipped, run.FirstSkipped = result.Steps.Tried, result.Steps.Skipped, cut(result.Steps.FirstSkipped, maxSummary/2)
	if result.Verdict != check.Pass {
		run.Check, run.Summary = "run", result.Summary
		if reasons := slices.DeleteFunc(slices.Clone(result.Findings), func(f check.Finding) bool { return f.Verdict != result.Verdict }); len(reasons) > 0 {
			first := slices.MinFunc(reasons, func(a, b check.Finding) int { return check.Rows().CausesFirst(a.Check, b.Check) })
			run.Check, run.Summary = first.Check, first.Summary
		}
		run.Summary = cut(run.Summary, maxSummary)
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
		if run.Faults[f.Kind]++; f.Kind == check.FaultFailpoint {
			run.Hit = append(run.Hit, f.Target)
		}
	}
	run.Idle = slices.DeleteFunc(slices.Clone(run.Begun), func(kind string) bool {
		return run.Faults[kind] > 0 || slices.ContainsFunc(result.Faults, func(f check.Fault) bool { return f.Kind == kind && f.Bypassed })
	})
}

// cut shortens a text to at most so many runes. It ends after a word, unless that would lose half of them.
func cut(text string, most int) string {
	runes := []rune(text)
	if len(runes) <= most {
		return text
	}
	text = string(runes[:most-1])
	if space := strings.LastIndexByte(text, ' '); space > len(text)/2 {
		text = text[:space+1]
	}
	return text + "…"
}
