package checklist_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"os"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/campaign"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/campaignview"
	"whitewater/internal/check"
	"whitewater/internal/checklist"
	"whitewater/internal/checklist/checklisttest"
	"whitewater/internal/evidence/attempt"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/judge"
	"whitewater/internal/launch"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
	"whitewater/internal/trial/trialtest"
)

// bug shows as a finding once the replies to all of its requests were lost. With the verdict pass, it is a warning.
type bug struct {
	at []string
	check.Finding
}

func bugAt(summary string, requests ...string) bug {
	return bug{requests, check.Finding{Check: "books", Verdict: check.Fail, Summary: summary}}
}

const startTime, stepTime, checkTime = 5 * time.Second, 125 * time.Millisecond, 1500 * time.Millisecond

// world is a shop whose runs take only the time of a bubble.
type world struct {
	faults []string // as --faults has them; by default, replies and requests are lost
	bugs   []bug
	isLate bool          // only the judge sees its bugs, and does not say when they happened
	misses string        // no fault hits the request of this name
	hang   time.Duration // a run that has gone wrong takes so much longer
	change func(*campaign.Options)
	shown  *atomic.Bool  // if it is not nil, only one run shows the bugs
	ctrlC  time.Duration // after which the user interrupts the call; 0: never
	cause  error         // of that
	since  *campaignfolder.Folder
	more   [][]request.Record // than the shop has
	// inSuite changes the requests of each run of the whole suite, and alone those of its only test. Without alone, that test cannot be selected.
	inSuite, alone func(run []request.Record)

	changeList func(*checklist.Options)

	says         map[string]string         // the test that fails, by the request whose reply is lost; nil: no fault is an attempt
	afterFailure []runfolder.CommandsEntry // the commands of a run that has failed; nil: as in any other
}

func writeLines[T any](path string, values ...T) error {
	var text bytes.Buffer
	for _, v := range values {
		if err := json.NewEncoder(&text).Encode(v); err != nil {
			return err
		}
	}
	return os.WriteFile(path, text.Bytes(), 0o644)
}

// shop is one run of a world.
type shop struct {
	world
	folder   *runfolder.Folder
	records  []request.Record
	faults   []check.Fault
	commands []runfolder.CommandsEntry
	executed int
	wrong    []check.Finding // of its attempts
}

func (w world) start(dir string) (*shop, error) {
	folder, err := runfolder.Create(dir, runfolder.Manifest{}, runfolder.Description{})
	if err != nil {
		return nil, err
	}
	s := &shop{world: w, folder: folder}
	records, runs := w.suiteRuns(3, w.inSuite)
	s.records = records
	if w.says != nil {
		for _, run := range runs {
			s.execute(runfolder.Execution{Command: runfolder.SuiteCommand(runfolder.First), From: run.From, To: run.To, Outcome: runfolder.Succeeded})
		}
	}
	last := runfolder.SuiteCommand(runfolder.Eventually)
	s.commands = append(s.commands, runfolder.CommandsEntry{Chosen: []runfolder.Command{last}})
	s.execute(runfolder.Execution{Command: last, From: int64(time.Hour)})
	return s, errors.Join(
		writeLines(folder.Path(runfolder.RequestsFile), records...), folder.WriteJSON(runfolder.RequestTotalsFile, checklisttest.Totals(records)),
		s.carryOut(nil),
	)
}

func (s *shop) execute(x runfolder.Execution) (number int) {
	x.Number = s.executed
	s.executed++
	s.commands = append(s.commands, runfolder.CommandsEntry{Execution: &x})
	return x.Number
}

func (s *shop) carryOut(steps []plan.Step) error {
	for _, st := range steps {
		if err := s.runEachTest(st); err != nil {
			return err
		}
		s.faults = checklisttest.Strike(s.faults, st, s.misses)
		if st.Attempt {
			s.attempt(s.faults[len(s.faults)-1])
		}
	}
	var journal []runfolder.Entry
	for n, f := range s.faults {
		journal = append(journal, runfolder.Entry{Fault: &runfolder.NumberedFault{Number: n, Fault: f}})
	}
	return errors.Join(writeLines(s.folder.Path(runfolder.JournalFile), journal...), writeLines(s.folder.Path(runfolder.CommandsFile), s.commands...))
}

func (s *shop) attempt(f check.Fault) {
	run := attempt.Run{Role: attempt.Faulty, Hit: f.HadEffect(), AfterPass: true, Passed: true}
	isWrong := f.Request != nil && f.Request.Then == request.LoseReply && s.says[f.Request.Name] != ""
	if isWrong && s.showsBugs() {
		run.Passed = false
		run.Try = suite.Try{Legible: true, Failures: []suite.Failure{{Test: s.says[f.Request.Name], Assertion: "2 == 1"}}}
		run.Execution = s.execute(runfolder.Execution{Command: runfolder.SuiteCommand(runfolder.ParallelDriver), Seen: run.Try})
	}
	record := attempt.Record{Step: f.Name, From: f.From, To: f.From, Runs: []attempt.Run{run, run}}
	s.commands = append(s.commands, runfolder.CommandsEntry{Attempt: &record})
	if !run.Passed {
		found := judge.FindingOf(attempt.Judged{Record: record, Verdict: record.Decide(suite.Study{})})
		found.Verdict = check.Fail
		found.When = f.From
		s.wrong = append(s.wrong, found)
	}
}

func (w world) showsBugs() bool { return w.shown == nil || !w.shown.Swap(true) }

// next asks for more steps as the runner does, and returns nil if the run is over.
func (s *shop) next(ctx context.Context, spec trial.Spec, done int) (*plan.Plan, error) {
	isDamaged := !s.isLate && s.judge(s.faults).Result.Verdict != check.Pass
	if spec.NextRound == nil || (isDamaged && len(s.faults) == 0) {
		return nil, nil
	}
	if spec.Stepwise {
		if p := spec.NextRound(s.folder); p == nil || len(p.Timeline) > done {
			return p, nil
		}
	}
	if isDamaged || sleep.For(ctx, checkTime) != nil {
		return nil, nil
	}
	err := s.folder.WriteResult(s.judge(s.faults, s.wrong...).Result)
	return spec.NextRound(s.folder), err
}

func (w world) judge(faults []check.Fault, ofAttempts ...check.Finding) trial.Outcome {
	findings := slices.Clone(ofAttempts)
	var warnings []runfolder.Warning
	for _, b := range w.bugs {
		var when int64
		isSpared := func(name string) bool {
			n := slices.IndexFunc(faults, func(f check.Fault) bool {
				return f.Request != nil && f.Request.Name == name && f.Request.Then == request.LoseReply
			})
			when = max(when, int64(n+1))
			return n < 0
		}
		switch {
		case slices.ContainsFunc(b.at, isSpared):
		case b.Verdict == check.Pass && w.isLate:
			warnings = append(warnings, runfolder.Warning{Check: b.Check, Text: b.Summary, Since: 1, Until: int64(len(faults))})
		case b.Verdict == check.Pass:
			warnings = append(warnings, runfolder.Warning{Check: b.Check, Text: b.Summary, When: when})
		case w.isLate:
			findings = append(findings, b.Finding)
		default:
			b.When = int64(len(faults))
			findings = append(findings, b.Finding)
		}
	}
	outcome := trialtest.Finding(findings...)
	outcome.Result.Faults = faults
	outcome.Result.Warnings = warnings
	return outcome
}

func (w world) run(ctx context.Context, spec trial.Spec) (trial.Outcome, error) {
	s, err := w.start(spec.Dir)
	if err != nil || sleep.For(ctx, startTime) != nil {
		return interrupted(), err
	}
	if spec.Progress != nil {
		spec.Progress(stage.Progress{Phase: "timeline"})
	}
	for p, done := spec.Plan, 0; p != nil && err == nil; p, err = s.next(ctx, spec, done) {
		if err := s.carryOut(p.Timeline[done:]); err != nil || sleep.For(ctx, stepTime) != nil {
			return interrupted(), err
		}
		done = len(p.Timeline)
	}
	if err != nil || sleep.For(ctx, checkTime) != nil {
		return interrupted(), err
	}
	outcome := w.judge(s.faults, s.wrong...)
	if outcome.Result.Verdict != check.Pass && len(s.wrong) == 0 && !w.showsBugs() {
		outcome = world{}.judge(s.faults)
	}
	if outcome.Result.Verdict != check.Pass && sleep.For(ctx, w.hang) != nil {
		return interrupted(), nil
	}
	if outcome.Result.Verdict == check.Fail && w.afterFailure != nil {
		err = writeLines(s.folder.Path(runfolder.CommandsFile), w.afterFailure...)
	}
	return outcome, err
}

func listFolder(t *testing.T, shard, shards int) *campaignfolder.Folder {
	t.Helper()
	folder, err := campaignfolder.Create(t.TempDir(), campaignfolder.Manifest{System: "shop", Seed: 1, Shard: shard, Shards: shards, IsChecklist: true})
	if err != nil {
		t.Fatal(err)
	}
	return folder
}

// huntFolder returns one whose list is brief.
func huntFolder(t *testing.T) *campaignfolder.Folder {
	folder := listFolder(t, 1, 1)
	if err := folder.Update(func(m *campaignfolder.Manifest) { m.IsChecklist = false }); err != nil {
		t.Fatal(err)
	}
	return folder
}

func (w world) open(t *testing.T, o campaign.Options) (*campaign.Campaign, *checklist.List) {
	t.Helper()
	c, err := campaign.New(o)
	if err != nil {
		t.Fatal(err)
	}
	open := checklist.OpenBrief
	if o.Folder.Manifest.IsChecklist {
		open = checklist.Open
	}
	options := checklist.Options{IsShort: o.For < time.Hour, Listed: func(campaign.Listed) {}, Suspected: func(int, string) {}, Judged: func([]listed.Result) {}}
	if w.since != nil {
		options.Since = w.since.Memory()
	}
	if w.changeList != nil {
		w.changeList(&options)
	}
	list, err := open(c, options)
	if err != nil {
		t.Fatal(err)
	}
	return c, list
}

func interrupted() trial.Outcome {
	return trial.Outcome{Result: runfolder.Result{Verdict: check.Unknown, Interrupted: true}}
}

// call makes one call in a folder. It must end by itself, long before its time is over.
func (w world) call(t *testing.T, folder *campaignfolder.Folder) (took time.Duration) {
	t.Helper()
	if w.faults == nil {
		w.faults = []string{"lose-reply", "lose"}
	}
	synctest.Test(t, func(t *testing.T) {
		runner := &trialtest.Script{OnRun: w.run, OnCheckpoint: func(run *runfolder.Folder) runfolder.Result {
			result, err := run.Result()
			if err != nil {
				t.Error(err)
			}
			return result
		}}
		o := campaign.Options{Repertoire: checklisttest.Repertoire(t, w.faults...), For: time.Hour}
		o.Folder = folder
		o.Report = func(string, string) (string, error) { return "", nil }
		o.Found = func(campaignfolder.Failure) {}
		o.Trials = trial.New(runner, o.Repertoire.System)
		o.ShrinkFor = 5 * time.Minute
		o.Parallel = 2
		o.Command = "harness test shop.yaml"
		if w.change != nil {
			w.change(&o)
		}
		ctx, cancel := context.WithTimeout(t.Context(), 15*time.Minute)
		defer cancel()
		ctx, interrupt := context.WithCancelCause(ctx)
		defer interrupt(nil)
		if w.ctrlC > 0 {
			defer time.AfterFunc(w.ctrlC, func() { interrupt(w.cause) }).Stop()
		}
		began := time.Now()
		c, list := w.open(t, o)
		if _, err := c.Do(ctx, list); err != nil || errors.Is(ctx.Err(), context.DeadlineExceeded) {
			t.Fatalf("the list ended with %v, and its context with %v", err, ctx.Err())
		}
		took = time.Since(began)
		if _, err := os.Stat(folder.WorkDir()); !errors.Is(err, os.ErrNotExist) {
			t.Errorf("the folders of the runs are left: %v", err)
		}
	})
	return took
}

// wantList demands a verdict, also as the exit code, and the names of all faults that have a standing.
func wantList(t *testing.T, folder *campaignfolder.Folder, verdict check.Verdict, standing listed.Standing, names ...string) *campaignview.View {
	t.Helper()
	h, err := campaignview.Read(folder)
	if err != nil || h.Checklist == nil {
		t.Fatalf("there is no list: %v", err)
	}
	var got []string
	for _, e := range h.Checklist.Entries {
		if e.Standing == standing {
			got = append(got, e.Name())
		}
	}
	if slices.Sort(got); !slices.Equal(got, names) {
		t.Errorf("the faults with the standing %q are %q, want %q", standing, got, names)
	}
	if code := launch.Verdict(h.Results()); h.Verdict != verdict || code != verdict {
		t.Errorf("the verdict is %s, and the exit code says %s; want %s: %s", h.Verdict, code, verdict, h.Reason)
	}
	return h
}
