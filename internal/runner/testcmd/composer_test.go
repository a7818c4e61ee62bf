package testcmd

import (
	"context"
	"errors"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/cluster/host/local"
	"whitewater/internal/evidence/assertion"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// bed is a composer of shell scripts, with its run folder.
type bed struct {
	*Composer
	t      *testing.T
	folder *runfolder.Folder
	ended  chan runfolder.Execution
}

// newBed takes the names and the texts of scripts in turn. A text without an interpreter is for sh. The tests are not parallel, because
// Linux refuses to start a file that a process forked by another test still has open for writing.
func newBed(t *testing.T, timeout time.Duration, scripts ...string) *bed {
	t.Helper()
	for i := 1; i < len(scripts); i += 2 {
		if !strings.HasPrefix(scripts[i], "#!") {
			scripts[i] = sh + scripts[i]
		}
	}
	b := &bed{t: t, folder: &runfolder.Folder{Dir: t.TempDir()}, ended: make(chan runfolder.Execution, 10_000)}
	launcher := local.NewLauncher()
	t.Cleanup(launcher.Close)
	tests, readErr := Read(folderOf(t, scripts...))
	file, fileErr := os.Create(b.folder.Path(runfolder.CommandsFile))
	on, hostErr := local.New(local.Config{
		Programs: local.Programs{System: &system.System{}}, Launcher: launcher, Place: system.Place{Dir: b.folder.Path(runfolder.CommandsDir)},
	})
	err := errors.Join(readErr, fileErr, hostErr)
	if err == nil {
		b.Composer, err = New(Options{
			Commands: tests.Templates[0].Choose(rand.New(rand.NewPCG(1, 1)), false), Host: on, Dir: on.Files(),
			Env: func() []string { return []string{"GREETING=hello"} }, Seed: 7, Parallel: 3, Pause: 5 * time.Millisecond, Timeout: timeout,
			Record: file, OnDone: func(x runfolder.Execution) { b.ended <- x },
		})
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := errors.Join(b.Stop(), file.Close()); err != nil {
			t.Error(err)
		}
	})
	return b
}

// awaitEnds waits until each named command has ended, as often as it is named.
func (b *bed) awaitEnds(names ...string) {
	for len(names) > 0 {
		if i := slices.Index(names, (<-b.ended).Name); i >= 0 {
			names = slices.Delete(names, i, i+1)
		}
	}
}

func (b *bed) recorded() runfolder.Commands {
	b.t.Helper()
	c, err := b.folder.Commands()
	if err != nil {
		b.t.Fatal(err)
	}
	return c
}

// outcomes returns how each command has last ended.
func (b *bed) outcomes() map[string]runfolder.Outcome {
	all := map[string]runfolder.Outcome{}
	for _, x := range b.recorded().Executions {
		all[x.Name] = x.Outcome
	}
	return all
}

func TestComposer_OrderAndOverlap(t *testing.T) {
	b := newBed(t, time.Minute, "first_a", `[ "$GREETING" = hello ] && [ "$PWD" = "$WHITEWATER_WORK" ] && : >shared`,
		"parallel_driver_p", `[ -e shared ]`, "serial_driver_s", `sleep 0.01`, "anytime_a", `true`, "eventually_e", `true`,
		"finally_f", `echo "$WHITEWATER_SEED" >"$ANTITHESIS_OUTPUT_DIR/sdk.jsonl"`)
	if err := b.First(t.Context()); err != nil {
		t.Fatal(err)
	}
	b.Begin(t.Context())
	b.awaitEnds(append(slices.Repeat([]string{"parallel_driver_p", "serial_driver_s"}, 4), "anytime_a")...)
	b.Finish(t.Context())
	all, seeds := b.recorded().Executions, map[uint32]bool{}
	for i, x := range all {
		if seeds[x.Seed] = true; x.Outcome != runfolder.Succeeded {
			t.Errorf("%+v", x)
		}
		for _, later := range all[i+1:] {
			mayOverlap := x.Kind == runfolder.Anytime && later.Kind.Drives() || x.Kind.Drives() && later.Kind == runfolder.Anytime ||
				x.Kind == runfolder.ParallelDriver && later.Kind == x.Kind
			if later.From < x.To && !mayOverlap {
				t.Errorf("%s began before %s had ended", later, x)
			}
		}
	}
	if n := len(all); all[0].Name != "first_a" || all[n-3].Name != "anytime_a" || all[n-2].Name != "eventually_e" || all[n-1].Name != "finally_f" || len(seeds) != n {
		t.Errorf("%d seeds in %v", len(seeds), all)
	}
	if files := assertion.Files(b.folder.Dir); len(files) != 1 || !strings.HasPrefix(files[0].Start, "finally_f") {
		t.Errorf("files of assertions: %v", files)
	}
}

func TestComposer_ParallelDriversOverlap(t *testing.T) {
	b := newBed(t, time.Minute, "parallel_driver_p", `: >"$$"; until [ "$(ls | wc -l)" -ge 3 ]; do sleep 0.01; done`)
	b.Begin(t.Context())
	b.AwaitDriven(t.Context(), 2)
	b.Pause()
	if err := b.Drain(t.Context()); err != nil {
		t.Fatal(err)
	}
	paused := b.Driven()
	if started := len(b.recorded().Executions); started != paused {
		t.Errorf("%d drivers have started, and %d have ended", started, paused)
	}
	b.Resume()
	b.AwaitDriven(t.Context(), paused)
}

func TestComposer_Endings(t *testing.T) {
	b := newBed(t, time.Minute, "finally_both", `echo early; echo 4 orders booked twice; echo warning >&2; exit 3`,
		"finally_signal", `kill -USR1 $$`, "finally_interpreter", "#!/no/such/shell\n", "finally_program", `no-such-program`, "finally_127", `echo wrong; exit 127`)
	b.Finish(t.Context())
	for i, want := range []runfolder.Execution{
		{Outcome: runfolder.Failed, How: "exit status 127", Said: "wrong"},
		{Outcome: runfolder.Failed, How: "exit status 3", Said: "4 orders booked twice; warning"},
		{Outcome: runfolder.NotStarted, How: "the interpreter in its first line, or a library, is not installed"},
		{Outcome: runfolder.NotStarted, How: "exit status 127", Said: "no-such-program"},
		{Outcome: runfolder.Failed, How: "signal: user defined signal 1"},
	} {
		if x := b.recorded().Executions[i]; x.Outcome != want.Outcome || x.How != want.How || !strings.Contains(x.Said, want.Said) {
			t.Errorf("%#v, want %#v", x, want)
		}
	}
}

func TestComposer_FirstFails(t *testing.T) {
	if err := newBed(t, time.Minute, "first_a", `exit 1`).First(t.Context()); err == nil {
		t.Error("the run goes on")
	}
}

// An eventually_ command allows killing a driver. Without one, the driver hangs. A finally_ command runs in neither case.
func TestComposer_EndlessDriver(t *testing.T) {
	for check, want := range map[string]runfolder.Outcome{"eventually_e": runfolder.Killed, "finally_other": runfolder.Hung} {
		b := newBed(t, 50*time.Millisecond, "singleton_driver_d", `: >begun; exec sleep 600`, check, `true`, "finally_f", `true`,
			"anytime_a", `until [ -e begun ]; do sleep 0.01; done`)
		b.Begin(t.Context())
		b.awaitEnds("anytime_a")
		b.Finish(t.Context())
		got := b.outcomes()
		if got["singleton_driver_d"] != want || got["finally_f"] != "" || (got[check] != "") != (check == "eventually_e") {
			t.Errorf("with %s: %v", check, got)
		}
	}
}

func TestQuiet_RequestWaitsForTheEndOfFaults(t *testing.T) {
	b := newBed(t, time.Minute, "singleton_driver_d", `! "$ANTITHESIS_STOP_FAULTS" soon && "$ANTITHESIS_STOP_FAULTS" 600.5`)
	if err := b.Quiet.Await(t.Context()); err != nil { // a fault may now begin
		t.Fatal(err)
	}
	b.Begin(t.Context())
	<-b.Quiet.Asked()
	if c := b.recorded(); len(c.Quiet) > 0 || c.Executions[0].Outcome != "" {
		t.Errorf("granted during a fault: %+v", c)
	}
	b.Quiet.Allow()
	if x, periods := <-b.ended, b.recorded().Quiet; x.Outcome != runfolder.Succeeded || len(periods) != 1 || periods[0].For != 600500*time.Millisecond {
		t.Errorf("%#v, %v", x, periods)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	if b.Quiet.Await(ctx) == nil {
		t.Error("a fault may begin during the period")
	}
}

func TestComposer_IsExhaustedAfterItsOnlyCommand(t *testing.T) {
	for other, want := range map[string]bool{"helper_h": true, "finally_f": false} {
		b := newBed(t, time.Minute, "singleton_driver_s", "true", other, "true")
		before := b.Exhausted()
		b.Begin(t.Context())
		if b.awaitEnds("singleton_driver_s"); before || b.Exhausted() != want {
			t.Errorf("with %s: %t, and then %t", other, before, b.Exhausted())
		}
	}
}
