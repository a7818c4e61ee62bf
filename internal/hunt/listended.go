package hunt

import (
	"cmp"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"time"

	"whitewater/internal/base/shell"
	"whitewater/internal/campaign/huntfolder"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/campaign/shrink"
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

// aloneFile is the scenario with only one fault, beside the run of a warning.
const aloneFile = "alone.yaml"

// endedRun implements [listdriver.Ended] with the hunt's folder. The caller of each method holds the hunt's lock.
type endedRun struct {
	*course
	ran   trial.Case
	since time.Time // see BeginSearch; zero: there is no search
}

func (e *endedRun) Symptoms(result runfolder.Result) []trial.Symptom {
	all := e.hunt.failuresIn(result)
	if result.Verdict == check.Unknown {
		all = append(all, e.hunt.doubtsIn(result)...)
	}
	return all
}

func (e *endedRun) Named(message string) []check.Fault {
	return faultsNamedBy(message, e.ran.Spec.Dir, e.ran.Result.Faults)
}

func (e *endedRun) OutcomeOfKnown(first trial.Symptom) listed.Result {
	return e.hunt.outcomeOfKnown(e.ran, first)
}

// BeginSearch lets the rounds that outlast the search share one allowance. The first finding of a hunt gets its whole time.
func (e *endedRun) BeginSearch(isOnly bool) time.Time {
	e.since = time.Now()
	if end := e.hunt.endOfOvertime(); e.since.After(end) && (!isOnly || len(e.hunt.failures) > 0) {
		e.since = end
	}
	return e.since
}

func (e *endedRun) KeepFor(i listed.Fault, alone *plan.Plan, o listed.Result) (_ listed.Result, err error) {
	h, dir := e.hunt, e.ran.Spec.Dir
	o.Folder, err = h.o.Folder.KeepFor(i.Name(), dir)
	if err != nil {
		return o, err
	}
	kept := filepath.Join(h.o.Folder.Dir, o.Folder)
	o.Command = h.o.Command
	o.Scenario = aloneFile
	o.Text = strings.ReplaceAll(o.Text, dir, kept)
	text, err := describedAs(alone, i).Marshal()
	if err != nil {
		return o, err
	}
	_, err = h.o.Report(kept, h.o.Command+" "+shell.Quote(filepath.Join(kept, runfolder.ScenarioFile)))
	return o, errors.Join(err, os.WriteFile(filepath.Join(kept, aloneFile), text, 0o644))
}

func describedAs(p *plan.Plan, i listed.Fault) *plan.Plan {
	described := *p
	described.Description = "One fault of a checklist: " + i.String() + "."
	return &described
}

func (e *endedRun) Record(result runfolder.Result, doubts []trial.Doubt) (err error) {
	h, ran := e.hunt, e.ran
	ran.Result = result
	ran.Doubts = doubts
	if result.Verdict == check.Unknown && !e.since.IsZero() {
		err = h.keepWarned(&huntfolder.Run{Warnings: warningsOf(ran.Spec.Plan, result)}, ran.Spec.Dir)
	}
	before := len(h.failures)
	err = errors.Join(err, e.record(ran, result.Faults, h.noteFailure))
	if len(h.failures) > before { // the time for it has begun with its round
		h.printedAt[h.failures[before].Cause] = cmp.Or(e.since, time.Now())
	}
	return errors.Join(err, e.Discard())
}

// KeepFinding adds the failure of an item to the hunt. Its scenario has one fault, so it needs no shrinking.
func (e *endedRun) KeepFinding(i listed.Fault, s trial.Symptom) (cause string, _ error) {
	h := e.hunt
	f := huntfolder.Failure{
		Cause: s.Cause + ", after " + i.Name(), Broad: s.Broad, Former: s.Cause, Key: s.Key, Item: i.Name(), Summary: s.Summary,
		Run: e.run.Number, At: e.run.At, Sightings: trial.SightingsOf(h.failuresIn(e.ran.Result)),
	}
	keep := func(run *huntfolder.Run, p *plan.Plan, result runfolder.Result, dir string) (err error) {
		h.describeFailure(run, result)
		run.Check, run.Summary, run.Cause, run.Broad = s.Check, s.Summary, s.Cause, s.Broad
		run.CountUnder(f)
		run.Warnings = nil // they would only repeat the finding
		example := h.outcomeOf(result, f, dir)
		f.Triggers = []huntfolder.Trigger{h.triggerOf(example)}
		f.Found, err = h.keep(&f, found, shrink.Result{Plan: describedAs(p, i), Example: example, Failed: 1, Tried: 1})
		return err
	}
	if err := e.record(e.ran, e.ran.Result.Faults, keep); err != nil {
		return f.Cause, err
	}
	f.Smallest = new(f.Found)
	h.failures = append(h.failures, f)
	h.printedAt[f.Cause] = e.BeginSearch(false)
	h.o.Found(f)
	return f.Cause, h.o.Folder.SaveFailure(f)
}

func (e *endedRun) Discard() error { return os.RemoveAll(e.ran.Spec.Dir) }
