package hunt

import (
	"cmp"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/shell"
	"whitewater/internal/campaign/huntfolder"
	"whitewater/internal/campaign/shrink"
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

// The names of the two examples in the folder of a failure. Each has a scenario file and a run folder.
const (
	found    = "found"
	smallest = "smallest"
)

// describeFailure adds the findings to the record of a run. It returns the symptoms that are not known, or else all.
func (h *Hunt) describeFailure(run *huntfolder.Run, result runfolder.Result) []trial.Symptom {
	all := h.failuresIn(result)
	for _, s := range all {
		run.Findings = append(run.Findings, huntfolder.Finding{
			Check: s.Check, Subject: s.Subject, Cause: s.Cause, Broad: s.Broad, Former: s.Former, Summary: s.Summary, Known: h.known(s),
			Sightings: s.Sightings,
		})
	}
	news := slices.DeleteFunc(slices.Clone(all), h.known)
	run.Known = len(news) == 0
	if run.Known {
		return all
	}
	return news
}

// failureNoter gives a failed run its cause.
type failureNoter func(run *huntfolder.Run, p *plan.Plan, result runfolder.Result, dir string) error

// noteFailure is the usual failureNoter. It keeps the run's folder if its cause is new. The caller holds mu.
func (h *Hunt) noteFailure(run *huntfolder.Run, p *plan.Plan, result runfolder.Result, dir string) error {
	all := h.describeFailure(run, result)
	run.Instrumented = len(p.Instruments(h.o.Drawer.System)) > 0
	all, err := h.beyondInstruments(run, all)
	if err != nil {
		return err
	}
	s, old := h.recognize(all)
	run.Check, run.Summary, run.Cause, run.Broad = s.Check, s.Summary, s.Cause, s.Broad
	if old && !run.Known {
		return h.explain(run, p, result, dir)
	}
	if run.Known || len(h.failures) >= MaxCauses || h.progress.Runs == h.unserved && s.Check == plan.FindStart {
		return nil
	}
	f := huntfolder.Failure{Cause: s.Cause, Broad: s.Broad, Former: s.Former, Key: s.Key, Summary: s.Summary, Run: run.Number, At: run.At}
	f.Sightings = trial.SightingsOf(all)
	if f.Found, err = h.keep(&f, found, shrink.Result{Plan: p, Example: h.outcomeOf(result, f, dir), Failed: 1, Tried: 1}); err != nil {
		return err
	}
	h.failures = append(h.failures, f)
	h.printedAt[f.Cause] = time.Now()
	h.o.Found(f)
	return h.o.Folder.SaveFailure(f)
}

func identityOf(f huntfolder.Failure) trial.Identity {
	return trial.Identity{Cause: f.Cause, Broad: f.Broad, Key: f.Key}
}

// shows reports whether a symptom in a further run is a failure again. A known bug does not count for another one of its family.
func (h *Hunt) shows(s trial.Symptom, f huntfolder.Failure) bool {
	return s.Is(identityOf(f)) || (trial.SameFailure(s, identityOf(f)) && !h.known(s))
}

// recognize returns the symptom under which a run counts. If that is of a failure which the hunt has kept, it gets that failure's cause.
// One bug often breaks several promises, and not the same ones in each run. But a new crash is news, whatever else has failed.
func (h *Hunt) recognize(all []trial.Symptom) (s trial.Symptom, old bool) {
	tests := []func(trial.Symptom, trial.Identity) bool{trial.Symptom.Is}
	if all[0].Tells() == trial.TellsCheck { // without a kind, nothing shows that it is another bug
		tests = append(tests, trial.Symptom.MayBe)
	}
	for _, belongs := range tests {
		for _, s := range all {
			i := slices.IndexFunc(h.failures, func(f huntfolder.Failure) bool {
				return belongs(s, identityOf(f)) && (s.Cause == f.Cause || !h.isKnown(f))
			})
			if i >= 0 && (s.Tells() == trial.TellsReason || all[0].Tells() != trial.TellsReason) {
				s.Cause, s.Broad = h.failures[i].Cause, h.failures[i].Broad
				return s, true
			}
		}
	}
	return all[0], false
}

// outcomeOf tells the shrinker whether a run has shown a failure, and after which faults.
func (h *Hunt) outcomeOf(result runfolder.Result, failure huntfolder.Failure, dir string) shrink.Outcome {
	return h.outcomeAmong(h.failuresIn(result), result, failure, dir)
}

func (h *Hunt) outcomeAmong(all []trial.Symptom, result runfolder.Result, failure huntfolder.Failure, dir string) shrink.Outcome {
	o := shrink.Outcome{Took: seconds(result.Seconds)}
	i := slices.IndexFunc(all, func(s trial.Symptom) bool { return h.shows(s, failure) })
	if i < 0 {
		if len(all) > 0 {
			o.Other = all[0].Cause
		}
		return o
	}
	o.Failed, o.Folder, o.Message = true, dir, all[i].Summary
	o.HasKnown = slices.ContainsFunc(h.failuresIn(result), func(s trial.Symptom) bool {
		matched, _ := h.accepted.Split(s.Sightings)
		return h.known(s) || len(matched) > 0
	})
	for _, f := range slices.SortedStableFunc(slices.Values(result.Faults), func(a, b check.Fault) int { return cmp.Compare(a.From, b.From) }) {
		if o.Begun = append(o.Begun, f.Name); all[i].Shown == 0 || f.From <= all[i].Shown {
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
	if name == smallest {
		h.narrowSightings(f, r.Example.Faults)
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
	if r.Example.HasKnown { // the story may be about that
		f.Story = ""
	} else if !strings.HasPrefix(f.Cause, runfolder.CrashCause) { // a story tells of wrong answers first
		f.Story = story
	}
	return e, err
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
