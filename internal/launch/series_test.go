package launch

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/trial"
	"whitewater/internal/trial/trialtest"
)

// scriptedSeries is a series of the scenario steady whose tries end as the letters of a text say.
type scriptedSeries struct {
	verdict check.Verdict
	err     error
	output  string
	folder  string
	seeds   []uint64
}

func runScripted(t *testing.T, c Choices, script string) (got scriptedSeries) {
	t.Helper()
	t.Setenv("GITHUB_ACTIONS", "")
	t.Setenv("GITHUB_STEP_SUMMARY", "")
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	var mu sync.Mutex
	run := func(_ context.Context, spec trial.Spec) (trial.Outcome, error) {
		mu.Lock()
		defer mu.Unlock()
		letter := script[len(got.seeds)]
		got.seeds = append(got.seeds, spec.Seed)
		outcome := trialtest.Finding(map[byte][]check.Finding{
			'l': {{Check: "linearizability", Verdict: check.Fail, Summary: "a stale read"}},
			'r': {{Check: "recovery", Verdict: check.Fail, Summary: "no leader"}},
			'u': {{Check: "timeline", Verdict: check.Unknown, Summary: "the fault missed"}},
		}[letter]...)
		outcome.Result.Folder = spec.Dir
		outcome.Result.Try = spec.Try
		switch letter {
		case 'i':
			interrupt()
			outcome.Result.Verdict = check.Unknown
			outcome.Result.Interrupted = true
		case 'x':
			return outcome, errors.New("the disk is full")
		}
		return outcome, nil
	}
	chosen, err := Choose([]string{"steady"})
	if err != nil {
		t.Fatal(err)
	}
	c.Command = "run"
	c.Out = t.TempDir()
	c.Seed = Seed(c.Seed)
	s := &Launcher{Choices: c, System: parsed(t, plainSystem), Scenarios: chosen}
	s.Trials = trial.New(&trialtest.Script{OnRun: run}, s.System)
	var out strings.Builder
	got.verdict, got.err = s.Run(ctx, &out)
	got.output = out.String()
	folders, _ := filepath.Glob(filepath.Join(c.Out, "2*"))
	got.folder = folders[0]
	return got
}

func (s scriptedSeries) kept() (names []string) {
	paths, _ := filepath.Glob(filepath.Join(s.folder, "steady*"))
	for _, path := range paths {
		names = append(names, strings.TrimPrefix(filepath.Base(path), "steady-run-"))
	}
	return names
}

func TestSeries_VerdictTableAndFolders(t *testing.T) {
	for name, c := range map[string]struct {
		choices Choices
		script  string
		verdict check.Verdict
		row     string // of the table
		kept    string
		says    string
	}{
		"passes":      {Choices{Count: 3}, "ppp", check.Pass, "3 3 0 0", "", "(2 of 3 runs finished: 2 passed, 0 failed, 0 unknown)"},
		"keep-data":   {Choices{Count: 2, KeepData: true}, "pp", check.Pass, "2 2 0 0", "1 2", "2 passed, 0 failed, 0 unknown in"},
		"failures":    {Choices{Count: 4}, "rlpl", check.Fail, "4 1 0 3 linearizability 2, recovery 1", "1 2 4", "steady: 2 runs failed: linearizability"},
		"unknown":     {Choices{Count: 3, Tries: 1}, "pup", check.Unknown, "3 2 1 0", "2", "steady: 1 run is unknown: timeline"},
		"later try":   {Choices{Count: 2}, "upp", check.Pass, "2 2 0 0", "", "1 run passed only after an unknown try"},
		"interrupted": {Choices{Count: 10}, "ppi", check.Unknown, "10 8 2 0 0", "03", "8 of 10 runs not finished"},
		"error":       {Choices{Count: 5}, "px", check.Unknown, "5 3 1 1 0", "2", "the disk is full"},
	} {
		t.Run(name, func(t *testing.T) {
			got := runScripted(t, c.choices, c.script)
			if got.verdict != c.verdict || (got.err != nil) != (name == "error") || len(got.seeds) != len(c.script) {
				t.Errorf("verdict %s and error %v after %d tries", got.verdict, got.err, len(got.seeds))
			}
			words := strings.Join(strings.Fields(got.output), " ")
			if !strings.Contains(words, "failures by check steady "+c.row) || !strings.Contains(words, c.says) {
				t.Errorf("want the row %q and %q:\n%s", c.row, c.says, got.output)
			}
			if kept := strings.Join(got.kept(), " "); kept != c.kept {
				t.Errorf("kept the folders %q, want %q", kept, c.kept)
			}
		})
	}
}

func TestSeries_EveryOutputRepeatsEachKindOfFailure(t *testing.T) {
	got := runScripted(t, Choices{Count: 4}, "plrl")
	_, table, _ := strings.Cut(got.output, "failures by check")
	texts := map[string]string{"the table": table}
	for _, name := range []string{indexFile, "junit.xml"} {
		text, err := os.ReadFile(filepath.Join(got.folder, name))
		if err != nil {
			t.Fatal(err)
		}
		texts[name] = string(text)
	}
	for name, text := range texts {
		for i, seed := range got.seeds {
			isExample := i == 1 || i == 2
			if strings.Contains(text, fmt.Sprint("run steady --seed ", seed)) != isExample {
				t.Errorf("%s, run %d: want its command %t:\n%s", name, i+1, isExample, text)
			}
		}
	}
	if !strings.Contains(texts["junit.xml"], `tests="1" failures="1"`) {
		t.Errorf("want one failed test case:\n%s", texts["junit.xml"])
	}
}

func TestSeries_OneSeedGivesTheSameDistinctSeeds(t *testing.T) {
	seeds := func(seed uint64, parallel int) []uint64 {
		all := runScripted(t, Choices{Count: 20, Seed: seed, Parallel: parallel}, strings.Repeat("p", 20)).seeds
		slices.Sort(all)
		return slices.Compact(all)
	}
	first := seeds(7, 1)
	if len(first) != 20 || first[0] != 7 || !slices.Equal(first, seeds(7, 4)) {
		t.Errorf("seed 7 gave %v, and in parallel %v", first, seeds(7, 4))
	}
	if other := seeds(8, 1); slices.ContainsFunc(other, func(seed uint64) bool { return slices.Contains(first, seed) }) {
		t.Errorf("seed 8 shares runs with seed 7: %v", other)
	}
}
