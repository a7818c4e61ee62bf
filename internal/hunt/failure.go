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
	"sync/atomic"
	"time"

	"whitewater/internal/base/shell"
	"whitewater/internal/check"
	"whitewater/internal/hunt/huntfolder"
	"whitewater/internal/hunt/shrink"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/testcmd"
)

// The names of the two examples in the folder of a failure. Each has a scenario file and a run folder.
const (
	found    = "found"
	smallest = "smallest"
)

// noteFailure gives a failed run its cause. It keeps the run's folder if that cause is new. The caller holds mu.
func (h *Hunt) noteFailure(run *huntfolder.Run, p *plan.Plan, result runfolder.Result, dir string) error {
	all := symptoms(result)
	for _, s := range all {
		run.Findings = append(run.Findings, huntfolder.Finding{
			Check: s.check, Subject: s.subject, Cause: s.cause, Broad: s.broad, Former: s.former, Summary: s.summary, Known: h.known(s),
		})
	}
	news := slices.DeleteFunc(slices.Clone(all), h.known)
	if run.Known = len(news) == 0; !run.Known {
		all = news
	}
	run.Instrumented = len(p.Instruments(h.o.Drawer.System)) > 0
	all, err := h.beyondInstruments(run, all)
	if err != nil {
		return err
	}
	s, old := h.recognize(all)
	run.Check, run.Summary, run.Cause, run.Broad = s.check, s.summary, s.cause, s.broad
	if old && !run.Known {
		return h.explain(run, p, result, dir)
	}
	if run.Known || len(h.failures) >= MaxCauses || h.progress.Runs == h.unserved && s.check == plan.FindStart {
		return nil
	}
	f := huntfolder.Failure{Cause: s.cause, Broad: s.broad, Former: s.former, Key: s.key, Summary: s.summary, Run: run.Number, At: run.At}
	if f.Found, err = h.keep(&f, found, shrink.Result{Plan: p, Example: h.outcomeOf(result, f, dir), Failed: 1, Tried: 1}); err != nil {
		return err
	}
	h.failures = append(h.failures, f)
	h.o.Found(f)
	return h.o.Folder.SaveFailure(f)
}

func (h *Hunt) known(s symptom) bool { return h.o.Known.Match(s.cause, s.broad, s.former, s.summary) }

// recognize returns the symptom under which a run counts. If that is of a failure which the hunt has kept, it gets that failure's cause.
// One bug often breaks several promises, and not the same ones in each run. But a new crash is news, whatever else has failed.
func (h *Hunt) recognize(all []symptom) (s symptom, old bool) {
	tests := []func(symptom, huntfolder.Failure) bool{symptom.is}
	if all[0].tells() == tellsCheck { // without a kind, nothing shows that it is another bug
		tests = append(tests, symptom.mayBe)
	}
	for _, belongs := range tests {
		for _, s := range all {
			i := slices.IndexFunc(h.failures, func(f huntfolder.Failure) bool { return belongs(s, f) && (s.cause == f.Cause || !h.o.Known.Lists(f)) })
			if i >= 0 && (s.tells() == tellsReason || all[0].tells() != tellsReason) {
				s.cause, s.broad = h.failures[i].Cause, h.failures[i].Broad
				return s, true
			}
		}
	}
	return all[0], false
}

// outcomeOf tells the shrinker whether a run has shown a failure, and after which faults.
func (h *Hunt) outcomeOf(result runfolder.Result, failure huntfolder.Failure, dir string) shrink.Outcome {
	return h.outcomeAmong(symptoms(result), result, failure, dir)
}

func (h *Hunt) outcomeAmong(all []symptom, result runfolder.Result, failure huntfolder.Failure, dir string) shrink.Outcome {
	o := shrink.Outcome{Took: seconds(result.Seconds)}
	i := slices.IndexFunc(all, func(s symptom) bool { return s.is(failure) || s.standsFor(failure) && !h.known(s) })
	if i < 0 {
		if len(all) > 0 {
			o.Other = all[0].cause
		}
		return o
	}
	o.Failed, o.Folder, o.Message = true, dir, all[i].summary
	for _, f := range slices.SortedStableFunc(slices.Values(result.Faults), func(a, b check.Fault) int { return cmp.Compare(a.From, b.From) }) {
		if o.Begun = append(o.Begun, f.Name); all[i].shown == 0 || f.From <= all[i].shown {
			o.Suspect = f.Name
		}
		if f.HadEffect() {
			o.Faults = append(o.Faults, f)
		}
	}
	return o
}

// keep puts a plan and its failed run into the folder of a failure, and sets its story.
func (h *Hunt) keep(f *huntfolder.Failure, name string, r shrink.Result) (huntfolder.Example, error) {
	home := h.o.Folder.FailureDir(f.Cause)
	e := huntfolder.Example{
		Scenario: name + ".yaml", Report: filepath.Join(name, runfolder.ReportFile), Command: h.o.Command,
		Faults: shrink.Faults(r.Plan), Clients: r.Plan.Load.Clients, Seconds: r.Example.Took.Seconds(),
		Failed: r.Failed, Tried: r.Tried, Otherwise: len(r.Others), OtherCauses: slices.Compact(slices.Sorted(slices.Values(r.Others))),
	}
	named := *r.Plan
	const failsWith = " It fails with: "
	drawn, _, _ := strings.Cut(r.Plan.Description, failsWith) // the plan may have been kept before
	named.Name, named.Description = name, drawn+failsWith+strings.Join(strings.Fields(f.Cause), " ")
	text, err := named.Marshal()
	if err != nil {
		return e, err
	}
	file, dir := filepath.Join(home, e.Scenario), filepath.Join(home, name)
	if err := errors.Join(os.MkdirAll(home, 0o755), os.WriteFile(file, text, 0o644)); err != nil {
		return e, err
	}
	if r.Example.Folder == filepath.Join(home, found) { // nothing smaller has failed
		e.Report = f.Found.Report
		return e, nil
	}
	if err := errors.Join(os.RemoveAll(dir), os.Rename(r.Example.Folder, dir)); err != nil {
		return e, err
	}
	if f.Control != nil {
		if err := (&runfolder.Folder{Dir: dir}).WriteJSON(runfolder.ControlFile, f.Control); err != nil {
			return e, err
		}
	}
	story, err := h.o.Report(dir, h.o.Command+" "+shell.Quote(file))
	if !strings.HasPrefix(f.Cause, crashPrefix) { // a story tells of wrong answers first
		f.Story = story
	}
	return e, err
}

// shrink reduces a failure. If that is interrupted, the smallest plan so far takes the place of the one that was found.
func (h *Hunt) shrink(ctx context.Context, i int) error {
	f := h.failures[i] // only this goroutine changes them now
	p, first, err := h.readExample(f, f.Found)
	if err != nil {
		return err
	}
	result, shrinkErr := h.reduce(ctx, f, p, h.outcomeOf(first, f, first.Folder), nil)
	if f.Control != nil && f.Control.Outcome != runfolder.WithoutFaults && result.Plan != p && shrink.Faults(result.Plan) == 0 {
		f.Control = nil // the failure is so rare that the control run has missed it
	}
	if shrinkErr == nil {
		f.Smallest, f.Triggers = new(huntfolder.Example), h.shrunkTriggers(result)
		*f.Smallest, err = h.keep(&f, smallest, result)
	} else if result.Plan != p {
		f.Found, err = h.keep(&f, found, result)
	}
	if err == nil {
		h.mu.Lock()
		h.failures[i], err = f, h.o.Folder.SaveFailure(f)
		h.mu.Unlock()
	}
	return errors.Join(shrinkErr, err, os.RemoveAll(h.shrinkDir()))
}

func (h *Hunt) shrinkDir() string { return filepath.Join(h.o.Folder.WorkDir(), "shrink") }

// runsPerCostlyStart is how many of Options.Parallel a run takes that mostly starts. That gives it two processors.
const runsPerCostlyStart = 4

// reduce runs the shrinker, and shows its progress. The runs that have failed stay in shrinkDir.
func (h *Hunt) reduce(ctx context.Context, f huntfolder.Failure, p *plan.Plan, first shrink.Outcome, familiar func(shrink.Outcome) bool) (shrink.Result, error) {
	show := func(cause string, p *plan.Plan) {
		h.mu.Lock()
		defer h.mu.Unlock()
		h.progress.Shrinking, h.progress.Faults = cause, shrink.Faults(p)
	}
	show(f.Cause, p)
	defer show("", p)
	deadline := time.Now().Add(h.shrinkFor())
	first.Named = faultsNamedBy(first.Message, first.Folder, first.Faults)
	parallel := h.o.Parallel
	if h.starts.costly() > 0 {
		parallel = max(1, parallel/runsPerCostlyStart)
	}
	return shrink.Shrink(ctx, p, first, shrink.Options{
		Try: h.tryFor(f, h.shrinkDir()), Parallel: parallel, Smaller: func(p *plan.Plan) { show(f.Cause, p) },
		Services: exposedServices(h.o.Drawer.System), Familiar: familiar,
		Left: func() time.Duration { return time.Until(deadline) },
		Measuring: func(begins bool) {
			h.mu.Lock()
			defer h.mu.Unlock()
			h.progress.Measuring = begins
		},
	})
}

// readExample returns the plan and the result of an example. The result names the folder that the run is in now.
func (h *Hunt) readExample(f huntfolder.Failure, e huntfolder.Example) (*plan.Plan, runfolder.Result, error) {
	home := h.o.Folder.FailureDir(f.Cause)
	name := found
	if filepath.Dir(e.Report) == smallest {
		name = smallest
	}
	run, err := runfolder.Open(filepath.Join(home, name))
	if err != nil {
		return nil, runfolder.Result{}, err
	}
	file := filepath.Join(home, e.Scenario)
	text, readErr := os.ReadFile(file)
	result, err := run.Result()
	if err := errors.Join(readErr, err); err != nil {
		return nil, result, err
	}
	result.Folder = run.Dir
	p, err := plan.Parse(file, text)
	return p, result, err
}

// tryFor returns the function with which the shrinker runs a plan. Of a run that fails with the same cause, all but the nodes' data stays
// in the folder "work".
func (h *Hunt) tryFor(f huntfolder.Failure, work string) func(context.Context, *plan.Plan) (shrink.Outcome, error) {
	var tries atomic.Int64
	return func(ctx context.Context, p *plan.Plan) (shrink.Outcome, error) {
		try := int(tries.Add(1))
		run := runfolder.Folder{Dir: filepath.Join(work, fmt.Sprint(try))}
		result, err := h.o.Run(ctx, p, seedOf(seedOf(h.o.Folder.Manifest.Seed, f.Run), try), run.Dir)
		if testcmd.IsUnfitSuite(err) { // it has passed before, so it is only flaky
			return shrink.Outcome{}, os.RemoveAll(run.Dir)
		}
		isKnownBug := func(s symptom) bool { return h.o.Known.Match(s.summary) && !h.o.Known.Lists(f) } // it may fail the same check
		outcome := h.outcomeAmong(slices.DeleteFunc(symptoms(result), isKnownBug), result, f, run.Dir)
		if err != nil || !outcome.Failed {
			return outcome, errors.Join(err, os.RemoveAll(run.Dir))
		}
		folder, err := runfolder.Open(run.Dir)
		if err != nil {
			return shrink.Outcome{}, err
		}
		return outcome, folder.DeleteData()
	}
}
