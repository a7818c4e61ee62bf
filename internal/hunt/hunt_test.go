package hunt_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/campaign"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/findings"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/check"
	"whitewater/internal/checklist"
	"whitewater/internal/hunt"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/internal/trial"
	"whitewater/internal/trial/trialtest"
)

func newFolder(t *testing.T, shard, shards int) *campaignfolder.Folder {
	t.Helper()
	folder, err := campaignfolder.Create(t.TempDir(), campaignfolder.Manifest{System: "raftnode", Seed: 1, Shard: shard, Shards: shards})
	if err != nil {
		t.Fatal(err)
	}
	return folder
}

// scripted returns options whose runs have the given findings in turn. The hunt is interrupted when none are left.
func scripted(t *testing.T, folder *campaignfolder.Folder, script ...[]check.Finding) (context.Context, options) {
	t.Helper()
	ctx, runner := scriptedRunner(t, script...)
	return ctx, optionsWith(folder, runner)
}

func scriptedRunner(t *testing.T, script ...[]check.Finding) (context.Context, *trialtest.Script) {
	ctx, cancel := context.WithCancel(t.Context())
	t.Cleanup(cancel)
	return ctx, &trialtest.Script{OnRun: func(context.Context, trial.Spec) (trial.Outcome, error) {
		if len(script) == 0 {
			cancel()
			return interrupted(), nil
		}
		outcome := trialtest.Finding(script[0]...)
		script = script[1:]
		return outcome, nil
	}}
}

func interrupted() trial.Outcome {
	return trial.Outcome{Result: runfolder.Result{Verdict: check.Unknown, Interrupted: true}}
}

type options struct {
	campaign.Options
	Strategy hunt.Strategy
}

func optionsWith(folder *campaignfolder.Folder, runner trial.Runner) options {
	sys := (*system.System)(nil).OrDefault()
	shared := findings.Options{
		Folder: folder, Parallel: 1, Trials: trial.New(runner, sys),
		Report: func(string, string) (string, error) { return "", nil }, Found: func(campaignfolder.Failure) {},
	}
	return options{Options: campaign.Options{Options: shared, Repertoire: repertoire.Repertoire{System: sys}, For: time.Hour}}
}

func run(ctx context.Context, t *testing.T, o options) ([]campaignfolder.Run, []campaignfolder.Failure, error) {
	t.Helper()
	c, err := campaign.New(o.Options)
	if err != nil {
		t.Fatal(err)
	}
	works, err := hunt.Open(c, o.Strategy, checklist.Options{Listed: func(campaign.Listed) {}, Suspected: func(int, string) {}, Judged: func([]listed.Result) {}})
	if err != nil {
		t.Fatal(err)
	}
	_, huntErr := c.Do(ctx, works...)
	runs, runsErr := o.Folder.Runs()
	failures, err := o.Folder.Failures()
	if err := errors.Join(runsErr, err); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(o.Folder.WorkDir()); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("the folders of the runs are left: %v", err)
	}
	return runs, failures, huntErr
}

func failing(checksAndSummaries ...string) (all []check.Finding) {
	for pair := range slices.Chunk(checksAndSummaries, 2) {
		all = append(all, check.Finding{Check: pair[0], Summary: pair[1], Verdict: check.Fail})
	}
	return all
}

func crashed(name, said string) []check.Finding {
	return []check.Finding{{Check: name, Verdict: check.Fail, Kind: check.KindCrash, Said: said, Summary: "a node ended: " + said}}
}

func TestHunt_GroupsFailuresAndPassesKnownOnes(t *testing.T) {
	ctx, o := scripted(t, newFolder(t, 1, 1), nil,
		failing("durability", "3 writes are lost"),
		failing("linearizability", "a stale read", "durability", "1 write is lost"),
		append(failing("durability", "2 writes are lost"), crashed("node-exit", "panic: index 17 out of range")...),
		crashed("node-restart", "panic: index 4 out of range"),
		crashed("node-exit", "the old bug"),
		append(failing("durability", "lost"), crashed("node-exit", "the old bug")...),
	)
	o.Known = []*regexp.Regexp{regexp.MustCompile("old bug")}
	runs, failures, err := run(ctx, t, o)
	if err != nil || len(runs) != 7 || len(failures) != 2 {
		t.Fatalf("%v; runs %+v; failures %+v", err, runs, failures)
	}
	crash := failures[1].Cause
	for i, want := range []string{"", "durability", "durability", crash, crash, "crash: the old bug", "durability"} {
		if runs[i].Cause != want || runs[i].Known != (i == 5) {
			t.Errorf("run %d has the cause %q, want %q; known: %v", i+1, runs[i].Cause, want, runs[i].Known)
		}
	}
	if err := o.Folder.SetKnown([]string{"^durability$", "out of range", "old bug"}); err != nil {
		t.Fatal(err)
	}
	if s, err := o.Folder.Summary(); err != nil || len(s.Failures) != 1 || s.Failures[0].Cause != "linearizability" {
		t.Errorf("a known failure hides another one of its run: %v, %+v", err, s)
	}
	if err := o.Folder.SetKnown([]string{"^durability$", "out of range", "old bug", "stale"}); err != nil {
		t.Fatal(err)
	}
	if s, err := o.Folder.Summary(); err != nil || len(s.Failures) != 0 || len(s.Known) != 4 {
		t.Errorf("all failures are listed as known now: %v, %+v", err, s)
	}
	file := filepath.Join(o.Folder.FailureDir(crash), failures[1].Found.Scenario)
	text, readErr := os.ReadFile(file)
	if _, err := plan.Parse(file, text); errors.Join(readErr, err) != nil {
		t.Errorf("the scenario of the failure: %v, %v", readErr, err)
	}
}

func TestHunt_RewordingRegroupsNothing(t *testing.T) {
	want := []string{"crash: panic: gap at *, in main.apply (node.go:*), at node.go:31", "crash: panic: no term", "node-exit", "durability"}
	for _, words := range []string{"n1 exited by itself: exit status 2: panic: boom", "and again after a restart: signal: killed: x", "n1 is gone", ""} {
		exit := check.Finding{Check: "node-exit", Verdict: check.Fail, Kind: check.KindCrash, Summary: words, Evidence: []string{words}}
		gap, term := exit, exit
		gap.Said, gap.Place.Code, term.Said = "panic: gap at 7", "main.apply (node.go:31)", "panic: no term"
		gap.More = []check.Finding{term, exit}
		ctx, o := scripted(t, newFolder(t, 1, 1), append(failing("durability", words), gap))
		runs, _, err := run(ctx, t, o)
		if err != nil || len(runs) != 1 {
			t.Fatalf("%v; runs %+v", err, runs)
		}
		var got []string
		for _, f := range runs[0].Findings {
			got = append(got, f.Cause)
		}
		if !slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(want))) {
			t.Errorf("worded as %q, the causes are %q, want %q", words, got, want)
		}
	}
}

func TestHunt_CutsALongCauseAfterAWord(t *testing.T) {
	ctx, o := scripted(t, newFolder(t, 1, 1), crashed("node-exit", strings.Repeat("contradiction ", 20)))
	_, failures, err := run(ctx, t, o)
	if want := "crash: " + strings.Repeat("contradiction ", 10) + "…"; err != nil || len(failures) != 1 || failures[0].Cause != want {
		t.Errorf("%v; the failures are %+v, want one with the cause %q", err, failures, want)
	}
}

func TestHunt_AShardContinuesWithItsOwnNumbers(t *testing.T) {
	folder := newFolder(t, 2, 3)
	var numbers []int
	for range 2 {
		ctx, o := scripted(t, folder, nil, nil)
		runs, _, err := run(ctx, t, o)
		if numbers = nil; err != nil {
			t.Fatal(err)
		}
		for _, r := range runs {
			numbers = append(numbers, r.Number)
		}
	}
	if want := []int{2, 5, 8, 11}; !slices.Equal(numbers, want) {
		t.Errorf("got the runs %v, want %v", numbers, want)
	}
}

func TestHunt_AnInterruptedShrinkingIsContinued(t *testing.T) {
	folder, lost := newFolder(t, 1, 1), failing("durability", "lost")
	for _, script := range [][][]check.Finding{{lost}, slices.Repeat([][]check.Finding{lost}, 200)} {
		ctx, o := scripted(t, folder, script...)
		o.ShrinkFor, o.First = time.Hour, true
		runs, failures, err := run(ctx, t, o)
		if err != nil || len(runs) != 1 || len(failures) != 1 || (failures[0].Smallest == nil) != (len(script) == 1) {
			t.Fatalf("%v; runs %+v; failures %+v", err, runs, failures)
		}
		if s := failures[0].Smallest; s != nil && (s.Faults != 0 || s.Clients != 1 || s.Failed != 10) {
			t.Errorf("every run fails, but the smallest example is %+v", s)
		}
	}
}

func TestHunt_EndsIfTheSystemNeverStarts(t *testing.T) {
	ctx, o := scripted(t, newFolder(t, 1, 1), slices.Repeat([][]check.Finding{failing("start", "no leader")}, 10)...)
	if runs, failures, err := run(ctx, t, o); !errors.Is(err, campaign.ErrNoService) || len(runs) != 3 || len(failures) != 0 {
		t.Errorf("%v; runs %+v; failures %+v", err, runs, failures)
	}
}

func TestRun_MoreRunsOnAnIdleMachine(t *testing.T) {
	ctx, runner := scriptedRunner(t)
	o := optionsWith(newFolder(t, 1, 1), runner)
	began, interrupt := make(chan struct{}), runner.OnRun
	runner.OnRun = func(ctx context.Context, _ trial.Spec) (trial.Outcome, error) {
		began <- struct{}{}
		<-ctx.Done()
		return interrupted(), nil
	}
	asked := 0
	o.Idle = func(ctx context.Context) error {
		if asked++; asked <= 3 {
			<-began // a fourth run would never end
		} else if asked == 10 {
			_, _ = interrupt(ctx, trial.Spec{})
		}
		return ctx.Err()
	}
	if _, _, err := run(ctx, t, o); err != nil || asked != 10 {
		t.Errorf("the hunt asked for room %d times, and ended with %v", asked, err)
	}
}
