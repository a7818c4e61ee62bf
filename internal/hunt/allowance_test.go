package hunt_test

import (
	"context"
	"errors"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/check"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
	"whitewater/internal/trial/trialtest"
)

// timed is a run that takes a time, unless it is cancelled.
type timed struct {
	takes    time.Duration
	findings []check.Finding
}

// timedRunner makes the runs of the search as a script says. Its last entry serves all other runs. Use it in a bubble of synctest.
func timedRunner(script ...timed) *trialtest.Script {
	return &trialtest.Script{OnRun: func(ctx context.Context, s trial.Spec) (trial.Outcome, error) {
		next := script[len(script)-1]
		number, err := strconv.Atoi(filepath.Base(s.Dir))
		if err == nil && number < len(script) && filepath.Base(filepath.Dir(s.Dir)) == "work" {
			next = script[number-1]
		}
		if sleep.For(ctx, next.takes) != nil {
			return interrupted(), nil
		}
		outcome := trialtest.Finding(next.findings...)
		outcome.Result.Seconds = next.takes.Seconds()
		outcome.Result.Faults = []check.Fault{{Kind: "kill"}}
		for i := range outcome.Result.Findings {
			outcome.Result.Findings[i].Seen = 1 // after that fault
		}
		return outcome, nil
	}}
}

func TestHunt_KeepsItsTimes(t *testing.T) {
	const second = time.Second
	lost, stuck := failing("durability", "lost"), excused("no-promised-time")
	for name, c := range map[string]struct {
		script         []timed
		parallel       int
		want           time.Duration // with a minute for the search, and 30 s for a finding
		runs, failures int
	}{
		"no run begins that cannot end":    {[]timed{{50 * second, nil}}, 1, 50 * second, 1, 0},
		"a last run may end a little late": {[]timed{{40 * second, nil}}, 1, 80 * second, 2, 0},
		"the first run may take longer":    {[]timed{{time.Hour, nil}}, 1, time.Hour, 1, 0},
		"a control run that hangs":         {[]timed{{50 * second, lost}, {time.Hour, nil}}, 1, 80 * second, 1, 1},
		"slow shrinking and counting":      {[]timed{{50 * second, lost}, {9 * second, lost}}, 1, 79 * second, 1, 1},
		"another run that hangs":           {[]timed{{50 * second, lost}, {time.Hour, nil}}, 2, 80 * second, 2, 1},
		"two findings at once":             {[]timed{{50 * second, lost}, {55 * second, crashed("node-exit", "boom")}, {time.Hour, nil}}, 2, 85 * second, 2, 2},
		"a doubt at the end of the search": {[]timed{{70 * second, stuck}}, 1, 100 * second, 1, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			o := optionsWith(newFolder(t, 1, 1), timedRunner(c.script...))
			o.For, o.ShrinkFor, o.Control, o.Parallel = time.Minute, 30*second, true, c.parallel
			began := time.Now()
			runs, failures, err := run(t.Context(), t, o)
			if took := time.Since(began); err != nil || took != c.want || len(runs) != c.runs || len(failures) != c.failures {
				t.Errorf("%s: %d runs and %d failures in %v (%v), want %d and %d in %v", name, len(runs), len(failures), took, err, c.runs, c.failures, c.want)
			}
			for _, f := range failures {
				if f.Control == nil || f.Smallest == nil {
					t.Errorf("%s: the failure is still waiting: %+v", name, f)
				}
			}
		})
	}
}

func TestHunt_KeepsARunThatTheDeadlineEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := optionsWith(newFolder(t, 1, 1), timedRunner(timed{takes: time.Hour}))
		o.Stop = time.Now().Add(time.Minute)
		var reported string
		o.Report = func(dir, _ string) (string, error) {
			reported = dir
			return "", nil
		}
		runs, _, err := run(t.Context(), t, o)
		if err != nil || len(runs) != 1 || runs[0].Verdict != check.Unknown || !strings.HasSuffix(runs[0].Summary, "unknown/deadline-1/report.html") {
			t.Fatalf("%+v, %v", runs, err)
		}
		if _, err := runfolder.Open(reported); err != nil || reported != o.Folder.UnknownDir("deadline-1") {
			t.Errorf("the report is of %q: %v", reported, err)
		}
	})
}

func TestHunt_ShowsTheWholeCauseOfAFailedStartAtOnce(t *testing.T) {
	cause := strings.Repeat("a long path ", 50) + "No such file"
	ctx, o := scripted(t, newFolder(t, 1, 1), slices.Repeat([][]check.Finding{failing("start", cause)}, 3)...)
	var shown []string
	o.NotStarted = func(text string) { shown = append(shown, text) }
	if _, _, err := run(ctx, t, o); err == nil || !strings.HasSuffix(err.Error(), cause) || !slices.Equal(shown, []string{cause}) {
		t.Errorf("shown %q; the error is %v", shown, err)
	}
}

// A failure that showed only under the instruments gives way to one with the same cause in a run without them.
func TestHunt_AFailureThatTakesThePlaceOfAnotherGetsItsOwnTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		crash := crashed("node-exit", "panic: boom")
		hasControlled := false
		runner := &trialtest.Script{}
		o := optionsWith(newFolder(t, 1, 1), runner)
		o.For, o.ShrinkFor, o.Control = 10*time.Minute, time.Minute, true
		o.Repertoire.Without, _ = repertoire.Choose([]string{"kill", "power"})
		runner.OnRun = func(ctx context.Context, s trial.Spec) (trial.Outcome, error) {
			isInstrumented := len(s.Plan.Instruments(o.Repertoire.System)) > 0
			isControl := s.Plan.Name == "control"
			hasControlled = hasControlled || isControl
			if sleep.For(ctx, 4*time.Second) != nil {
				return interrupted(), nil
			}
			if isInstrumented || (hasControlled && !isControl) {
				return trialtest.Finding(crash...), nil
			}
			return trialtest.Finding(), nil
		}
		var found []time.Time
		o.Found = func(campaignfolder.Failure) { found = append(found, time.Now()) }
		_, failures, err := run(t.Context(), t, o)
		if err != nil || len(found) != 2 || len(failures) != 1 {
			t.Fatalf("found %d times; %+v, %v", len(found), failures, err)
		}
		if tried := failures[0].Smallest.Tried; tried < 10 {
			t.Errorf("%d runs have counted how often it fails", tried)
		}
	})
}

func TestHunt_DoesNotPassIfADoubtHadNoTimeForItsRepeats(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		sound := timed{takes: 10 * time.Second}
		o := optionsWith(newFolder(t, 1, 1), timedRunner(sound, sound, sound, timed{40 * time.Second, excused("busy-host")}))
		o.For, o.ShrinkFor = time.Minute, 30*time.Second
		_, _, huntErr := run(t.Context(), t, o)
		endErr := o.Folder.SetSearch(campaignfolder.Search{End: campaignfolder.Finished})
		s, err := o.Folder.Summary()
		if err := errors.Join(huntErr, endErr, err); err != nil || s.Verdict != check.Unknown || len(s.Unrepeated) != 1 {
			t.Errorf("%+v, %v", s, err)
		}
	})
}
