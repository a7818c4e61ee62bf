package harnesstest_test

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"

	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/harnesstest"
	"whitewater/pkg/harness/scenario"
)

// recorder is a test that notes its failures.
type recorder struct {
	testing.TB
	failure string
}

func (r *recorder) Error(args ...any) { r.failure += fmt.Sprint(args...) }

func (r *recorder) Fatalf(format string, args ...any) {
	r.failure += fmt.Sprintf(format, args...)
	runtime.Goexit()
}

// run returns the result of Run, and the text with which it has failed a test that is over.
func run(t *testing.T, o harnesstest.Options) (result scenario.Result, failure string) {
	t.Run("it's (inner)", func(t *testing.T) {
		r := &recorder{TB: t}
		var done sync.WaitGroup
		done.Go(func() { result = harnesstest.Run(r, o) })
		done.Wait()
		failure = r.failure
	})
	return result, failure
}

const powerLoss = `
name: blackout
description: The power fails.
load: {clients: 2, keys: 32, rate: 200}
expect: {ok: {put: 10}}
timeline:
  - await: {ops: 60}
  - power: all
    effect: {exits: %d}
  - restart: all
  - await: {ops: 60}
`

func TestRun(t *testing.T) {
	if testing.Short() {
		t.Skip("starts real processes")
	}
	bin := harnesstest.Build(t, "./testdata/store")
	text, err := os.ReadFile("testdata/store.yaml")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		system string
		exits  int
		want   check.Verdict
	}{
		{"testdata/store.yaml", 1, check.Pass},
		{strings.Replace(string(text), "[store,", "[store, -sync=false,", 1), 1, check.Fail},
		{"testdata/store.yaml", 2, check.Unknown}, // the fault cannot have this effect
	} {
		temporary := t.TempDir()
		t.Setenv("TMPDIR", temporary)
		t.Setenv("HARNESSTEST_OUT", "")
		t.Setenv("HARNESSTEST_SEED", "7")
		result, failure := run(t, harnesstest.Options{System: c.system, Scenario: fmt.Sprintf(powerLoss, c.exits), Workload: "kv", Driver: client{}, Bin: bin})
		if strings.Contains(failure, "seccomp") {
			t.Skip(failure)
		}
		if result.Verdict != c.want || (failure == "") != (c.want == check.Pass) {
			t.Fatalf("seed 7: the verdict is %q, want %q; the test failed with %q", result.Verdict, c.want, failure)
		}
		kept, _ := filepath.Glob(filepath.Join(temporary, "whitewater-*")) // the pattern is correct
		if c.want == check.Pass {
			if len(kept) > 0 {
				t.Errorf("a run that passed has left %v", kept)
			}
			continue
		}
		if _, err := os.Stat(result.Report); err != nil || !strings.Contains(failure, result.Report) {
			t.Errorf("the failure must name a report that still exists: %v\n%s", err, failure)
		}
		if again := fmt.Sprintf(`HARNESSTEST_SEED=%d go test -run '^TestRun$/^it'\''s_\(inner\)`, result.Seed); !strings.Contains(failure, again) {
			t.Errorf("the failure lacks %s:\n%s", again, failure)
		}
	}
}

func TestRun_Mistakes(t *testing.T) {
	const store = "testdata/store.yaml"
	for want, o := range map[string]harnesstest.Options{
		`no system is called ""`:       {Scenario: "steady"},
		`no scenario is called "calm"`: {System: store, Scenario: "calm"},
		"gone.yaml: no such file":      {System: store, Scenario: "gone.yaml"},
		"scenario.yaml:1":              {System: store, Scenario: "{nmae: x}"},
		"isolate cannot run":           {System: store, Scenario: "isolate", Driver: client{}},
		"store is not installed":       {System: store, Scenario: "power-loss", Driver: client{}},
		"Options.Driver must be set":   {System: store, Scenario: "power-loss"},
		`unknown workload "bnak"`:      {System: store, Scenario: "power-loss", Driver: client{}, Workload: "bnak"},
		"the client does not have":     {System: store, Scenario: "power-loss", Driver: client{}, Workload: "echo"},
	} {
		if _, failure := run(t, o); !strings.Contains(failure, want) {
			t.Errorf("%+v failed with %q, want %q", o, failure, want)
		}
	}
}
