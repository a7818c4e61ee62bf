package findings

import (
	"cmp"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/shell"
	"whitewater/internal/campaign/campaignfolder"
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
func (k *Keeper) describeFailure(run *campaignfolder.Run, result runfolder.Result) []trial.Symptom {
	all := k.FailuresIn(result)
	for _, s := range all {
		run.Findings = append(run.Findings, k.findingOf(s))
	}
	news := slices.DeleteFunc(slices.Clone(all), k.Knows)
	run.Known = len(news) == 0
	if run.Known {
		return all
	}
	return news
}

// Blame is what a checklist has learned about the failure of a run. It is empty for any other.
type Blame struct {
	Fault   string // the name of the one that has shown Symptom alone; "": none has
	Symptom trial.Symptom
	Since   time.Time // when the allowance of the failure began; zero: it begins now
}

// NoteFailure gives a failed run its cause. It keeps the run's folder if that is new. The caller holds the lock.
func (k *Keeper) NoteFailure(run *campaignfolder.Run, p *plan.Plan, result runfolder.Result, dir string, blame Blame) error {
	all := k.describeFailure(run, result)
	if blame.Fault != "" {
		return k.noteBlamed(run, p, result, dir, blame)
	}
	run.Instrumented = len(p.Instruments(k.system)) > 0
	all, err := k.beyondInstruments(run, all)
	if err != nil {
		return err
	}
	s, old := k.recognize(all)
	run.Check, run.Summary, run.Cause, run.Broad = s.Check, s.Summary, s.Cause, s.Broad
	if old && !run.Known {
		return k.explain(run, p, result, dir)
	}
	neverStarted := s.Check == plan.FindStart && !k.campaign.HasStarted()
	if run.Known || len(k.failures) >= MaxCauses || neverStarted {
		return nil
	}
	f := campaignfolder.Failure{Cause: s.Cause, Broad: s.Broad, Former: s.Former, Key: s.Key, Summary: s.Summary, Run: run.Number, At: run.At}
	f.Sightings = trial.SightingsOf(all)
	return k.add(f, p, k.outcomeOf(result, f, dir), blame.Since)
}

// noteBlamed is NoteFailure for a run with the one fault that is to blame.
func (k *Keeper) noteBlamed(run *campaignfolder.Run, p *plan.Plan, result runfolder.Result, dir string, blame Blame) (err error) {
	s := blame.Symptom
	f := campaignfolder.Failure{
		Cause: s.Cause, Broad: s.Broad, Key: s.Key, Item: blame.Fault, Summary: s.Summary,
		Run: run.Number, At: run.At, Sightings: trial.SightingsOf(k.FailuresIn(result)),
	}.After(blame.Fault)
	run.Check, run.Summary, run.Cause, run.Broad = s.Check, s.Summary, s.Cause, s.Broad
	run.CountUnder(f)
	run.Warnings = nil // they would only repeat the finding
	example := k.outcomeOf(result, f, dir)
	f.Triggers = []campaignfolder.Trigger{k.triggerOf(example)}
	explained := k.explainedBy(s, f.Triggers[0])
	f.Rounds, err = k.runsOf(explained)
	if err != nil {
		return err
	}
	if err := k.add(f, p, example, blame.Since); err != nil {
		return err
	}
	return k.drop(explained)
}

// add keeps and announces a new failure. If it has only one fault, it needs no shrinking.
func (k *Keeper) add(f campaignfolder.Failure, p *plan.Plan, example shrink.Outcome, since time.Time) (err error) {
	f.Found, err = k.keep(&f, found, shrink.Result{Plan: p, Example: example, Failed: 1, Tried: 1})
	if err != nil {
		return err
	}
	if f.Item != "" {
		f.Smallest = new(f.Found)
	}
	k.failures = append(k.failures, f)
	k.printedAt[f.Cause] = cmp.Or(since, time.Now())
	k.o.Found(f)
	return k.o.Folder.SaveFailure(f)
}

func identityOf(f campaignfolder.Failure) trial.Identity {
	return trial.Identity{Cause: f.Cause, Broad: f.Broad, Key: f.Key}
}

// shows reports whether a symptom in a further run is a failure again. A known bug does not count for another one of its family.
func (k *Keeper) shows(s trial.Symptom, f campaignfolder.Failure) bool {
	return s.Is(identityOf(f)) || (trial.SameFailure(s, identityOf(f)) && !k.Knows(s))
}

// recognize returns the symptom under which a run counts. If that is of a failure which the hunt has kept, it gets that failure's cause.
// One bug often breaks several promises, and not the same ones in each run. But a new crash is news, whatever else has failed.
func (k *Keeper) recognize(all []trial.Symptom) (s trial.Symptom, old bool) {
	tests := []func(trial.Symptom, trial.Identity) bool{trial.Symptom.Is}
	if all[0].Tells() == trial.TellsCheck { // without a kind, nothing shows that it is another bug
		tests = append(tests, trial.Symptom.MayBe)
	}
	for _, belongs := range tests {
		for _, s := range all {
			i := slices.IndexFunc(k.failures, func(f campaignfolder.Failure) bool {
				return belongs(s, identityOf(f)) && (s.Cause == f.Cause || !k.isKnown(f))
			})
			if i >= 0 && (s.Tells() == trial.TellsReason || all[0].Tells() != trial.TellsReason) {
				s.Cause, s.Broad = k.failures[i].Cause, k.failures[i].Broad
				return s, true
			}
		}
	}
	return all[0], false
}

// outcomeOf tells the shrinker whether a run has shown a failure, and after which faults.
func (k *Keeper) outcomeOf(result runfolder.Result, failure campaignfolder.Failure, dir string) shrink.Outcome {
	return k.outcomeAmong(k.FailuresIn(result), result, failure, dir)
}

func (k *Keeper) outcomeAmong(all []trial.Symptom, result runfolder.Result, failure campaignfolder.Failure, dir string) shrink.Outcome {
	o := shrink.Outcome{Took: Seconds(result.Seconds)}
	i := slices.IndexFunc(all, func(s trial.Symptom) bool { return k.shows(s, failure) })
	if i < 0 {
		if len(all) > 0 {
			o.Other = all[0].Cause
		}
		return o
	}
	o.Failed, o.Folder, o.Message = true, dir, all[i].Summary
	o.HasKnown = slices.ContainsFunc(k.FailuresIn(result), func(s trial.Symptom) bool {
		matched, _ := k.known.Accepted.Split(s.Sightings)
		return k.Knows(s) || len(matched) > 0
	})
	for _, f := range slices.SortedStableFunc(slices.Values(result.Faults), func(a, b check.Fault) int { return cmp.Compare(a.From, b.From) }) {
		o.Begun = append(o.Begun, f.Name)
		if all[i].Shown == 0 || f.From <= all[i].Shown {
			o.Suspect = f.Name
		}
		if f.HadEffect() {
			o.Faults = append(o.Faults, f)
		}
	}
	return o
}

// keep puts a plan and its failed run into the folder of a failure, and sets its story.
func (k *Keeper) keep(f *campaignfolder.Failure, name string, r shrink.Result) (campaignfolder.Example, error) {
	home := k.o.Folder.FailureDir(f.Cause)
	e := campaignfolder.Example{
		Scenario: name + ".yaml", Report: filepath.Join(name, runfolder.ReportFile), Command: k.o.Command,
		Faults: shrink.Faults(r.Plan), Clients: r.Plan.Load.Clients, Seconds: r.Example.Took.Seconds(),
		Failed: r.Failed, Tried: r.Tried, Otherwise: len(r.Others), OtherCauses: slices.Compact(slices.Sorted(slices.Values(r.Others))),
	}
	if name == smallest {
		k.narrowSightings(f, r.Example.Faults)
	}
	named := *r.Plan
	const failsWith = " It fails with: "
	drawn, _, _ := strings.Cut(r.Plan.Description, failsWith) // the plan may have been kept before
	named.Name, named.Description = name, drawn
	if f.Item == "" { // the scenario of a single fault says enough
		named.Description += failsWith + strings.Join(strings.Fields(f.Cause), " ")
	}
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
	story, err := k.o.Report(dir, k.o.Command+" "+shell.Quote(file))
	if r.Example.HasKnown { // the story may be about that
		f.Story = ""
	} else if !strings.HasPrefix(f.Cause, runfolder.CrashCause) { // a story tells of wrong answers first
		f.Story = story
	}
	return e, err
}

// ReportOn writes the report of a run that has been moved to a folder, with the command that runs its own scenario.
func (k *Keeper) ReportOn(dir string) error {
	_, err := k.o.Report(dir, k.o.Command+" "+shell.Quote(filepath.Join(dir, runfolder.ScenarioFile)))
	return err
}

// readExample returns the plan and the result of an example. The result names the folder that the run is in now.
func (k *Keeper) readExample(f campaignfolder.Failure, e campaignfolder.Example) (*plan.Plan, runfolder.Result, error) {
	home := k.o.Folder.FailureDir(f.Cause)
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
