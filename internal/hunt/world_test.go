package hunt_test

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
	"whitewater/internal/check"
	"whitewater/internal/hunt"
	"whitewater/internal/hunt/checklist"
	"whitewater/internal/hunt/checklist/checklisttest"
	"whitewater/internal/hunt/huntfolder"
	"whitewater/internal/hunt/huntpage"
	"whitewater/internal/launch"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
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

// world is a shop whose runs take only the time of a bubble.
type world struct {
	faults []string // as --faults has them; by default, replies and requests are lost
	bugs   []bug
	isLate bool          // only the end of a run shows its bugs, and does not say when they happened
	misses string        // no fault hits the request of this name
	hang   time.Duration // a run that has gone wrong takes so much longer
	change func(*hunt.Options)
	shown  *atomic.Bool // if it is not nil, only one run shows the bugs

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

func shopFolder(dir string) (*runfolder.Folder, error) {
	folder, err := runfolder.Create(dir, runfolder.Manifest{}, runfolder.Description{})
	if err != nil {
		return nil, err
	}
	records := checklisttest.Passes(3, checklisttest.Shop()...)
	last := runfolder.SuiteCommand(runfolder.Eventually)
	commands := []runfolder.CommandsEntry{{Chosen: []runfolder.Command{last}}, {Execution: &runfolder.Execution{Command: last}}}
	return folder, errors.Join(
		writeLines(folder.Path(runfolder.RequestsFile), records...), writeLines(folder.Path(runfolder.CommandsFile), commands...),
		writeLines[int](folder.Path(runfolder.JournalFile)), folder.WriteJSON(runfolder.RequestTotalsFile, checklisttest.Totals(records)),
	)
}

// strike adds the faults of some steps to those of a run. Each has its number as its time.
func (w world) strike(faults []check.Fault, steps []plan.Step) []check.Fault {
	for _, st := range steps {
		var each []fault.Request
		switch action := st.Action.(type) {
		case *fault.Request:
			each = append(each, *action)
		case *fault.Requests:
			each = action.Each
		case stage.Fault:
			faults = append(faults, check.Fault{Name: st.Name, Kind: action.Key(), From: int64(len(faults) + 1)})
		}
		for n, r := range each {
			f := check.Fault{Name: st.Name, Kind: check.FaultRequest, From: int64(len(faults) + 1), MinEffect: map[string]float64{stage.EffectHits: 1}}
			if r.Name != w.misses {
				f.Request = &request.Hit{Aim: r.Aim(), Rule: n}
				f.Effect = map[string]float64{stage.EffectHits: float64(max(1, r.Times))}
			}
			faults = append(faults, f)
		}
	}
	return faults
}

func (w world) judge(faults []check.Fault) trial.Outcome {
	var findings []check.Finding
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

func (w world) run(ctx context.Context, s trial.Spec) (trial.Outcome, error) {
	folder, err := shopFolder(s.Dir)
	if err != nil || sleep.For(ctx, 5*time.Second) != nil {
		return interrupted(), err
	}
	if s.Progress != nil {
		s.Progress(stage.Progress{Phase: "timeline"})
	}
	var faults []check.Fault
	for p, done := s.Plan, 0; p != nil; p = s.NextRound(folder) {
		faults = w.strike(faults, p.Timeline[done:])
		done = len(p.Timeline)
		if sleep.For(ctx, 2*time.Second) != nil {
			return interrupted(), nil
		}
		if s.NextRound == nil || (!w.isLate && w.judge(faults).Result.Verdict != check.Pass) {
			break
		}
	}
	outcome := w.judge(faults)
	if outcome.Result.Verdict != check.Pass && w.shown != nil && w.shown.Swap(true) {
		outcome = world{}.judge(faults)
	}
	if outcome.Result.Verdict != check.Pass && sleep.For(ctx, w.hang) != nil {
		return interrupted(), nil
	}
	if outcome.Result.Verdict == check.Fail && w.afterFailure != nil {
		err = writeLines(folder.Path(runfolder.CommandsFile), w.afterFailure...)
	}
	return outcome, err
}

func listFolder(t *testing.T, shard, shards int) *huntfolder.Folder {
	t.Helper()
	folder, err := huntfolder.Create(t.TempDir(), huntfolder.Manifest{System: "shop", Seed: 1, Shard: shard, Shards: shards, OnlyList: true})
	if err != nil {
		t.Fatal(err)
	}
	return folder
}

// hunt makes one call in a folder. It must end by itself, long before its time is over.
func (w world) hunt(t *testing.T, folder *huntfolder.Folder) (took time.Duration) {
	t.Helper()
	if w.faults == nil {
		w.faults = []string{"lose-reply", "lose"}
	}
	synctest.Test(t, func(t *testing.T) {
		runner := &trialtest.Script{OnRun: w.run}
		o := optionsWith(folder, runner)
		o.Drawer = checklisttest.Drawer(t, w.faults...)
		o.Trials = trial.New(runner, o.Drawer.System)
		o.OnlyList = folder.Manifest.OnlyList
		o.ShrinkFor = 5 * time.Minute
		o.Parallel = 2
		o.Command = "harness test shop.yaml"
		if w.change != nil {
			w.change(&o)
		}
		ctx, cancel := context.WithTimeout(t.Context(), 15*time.Minute)
		defer cancel()
		began := time.Now()
		if _, _, err := run(ctx, t, o); err != nil || ctx.Err() != nil {
			t.Fatalf("the hunt ended with %v, and its context with %v", err, ctx.Err())
		}
		took = time.Since(began)
	})
	return took
}

// wantList demands a verdict, also as the exit code, and the names of all faults that have a standing.
func wantList(t *testing.T, folder *huntfolder.Folder, verdict check.Verdict, standing checklist.Standing, names ...string) *huntpage.Hunt {
	t.Helper()
	h, err := huntpage.Read(folder)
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
