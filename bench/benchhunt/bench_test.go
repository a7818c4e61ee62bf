package main

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/campaign/campaignfolder"
)

func failsAt(seconds float64) []campaignfolder.Failure {
	return []campaignfolder.Failure{{At: seconds, Cause: "durability", Summary: "a|b is lost"}}
}

func TestBench_Resumes(t *testing.T) {
	path := filepath.Join(t.TempDir(), "out", "results.jsonl")
	took := map[string]float64{"quick": 10, "also-quick": 20, "slow": 400.5}
	var cells []cell
	for _, name := range []string{"quick", "missing", "broken", "also-quick", "slow", "missed"} {
		cells = append(cells, cell{target: target{name: name}.repairedBy(target{name: "new"}), row: rowKnown, seed: 1, limit: knownLimit})
	}
	measure := func(interruptIn string, want ...string) string {
		t.Helper()
		done, err := openResults(path)
		if err != nil {
			t.Fatal(err)
		}
		ctx, interrupt := context.WithCancel(t.Context())
		defer interrupt()
		var hunted []string
		var log strings.Builder
		b := bench{done: done, limit: 10 * time.Minute, log: &log, hunt: func(_ context.Context, c cell) (r result, err error) {
			hunted = append(hunted, fmt.Sprint(c.name, " ", c.limit))
			switch c.name {
			case interruptIn:
				interrupt()
			case "missing":
				err = missingError{errors.New("install it")}
			case "broken":
				err = errors.New("exit status 4")
			}
			if seconds, ok := took[c.name]; ok {
				r.Failures = failsAt(seconds)
			}
			return r, err
		}}
		err = b.measureAll(ctx, cells)
		if !slices.Equal(hunted, want) {
			t.Errorf("hunted %q, want %q", hunted, want)
		}
		return fmt.Sprint(&log, err)
	}
	contains(t, measure("slow", "quick 10m0s", "new 5m0s", "missing 10m0s", "broken 10m0s", "also-quick 10m0s", "slow 10m0s"),
		"known missing seed 1: skipped: install it", "interrupted in known slow seed 1")
	contains(t, measure("", "missing 10m0s", "broken 10m0s", "slow 10m0s", "new 6m41s", "missed 10m0s"),
		"known missed seed 1: none in 600 s", "1 of the hunts did not finish")
	measure("", "missing 10m0s", "broken 10m0s")
}

func TestTables(t *testing.T) {
	shrunk := failsAt(1)
	shrunk[0].Found.Faults, shrunk[0].Smallest = 9, &campaignfolder.Example{Faults: 2, Failed: 8, Tried: 10}
	contains(t, tables([]result{
		{Row: rowPlanted, Name: "b", Seed: 1, Limit: 180, Failures: failsAt(100)},
		{Row: rowPlanted, Name: "a", Seed: 1, Limit: 180, Failures: failsAt(181)},
		{Row: rowPlanted, Name: "a", Seed: 2, Limit: 180, Failures: failsAt(10)},
		{Row: rowFixed, Name: "a", Seed: 2, Limit: 60},
		{Row: rowFixed, Name: "b", Seed: 1, Limit: 60, Failures: failsAt(30)},
		{Row: rowShrunk, Name: "a", Seed: 1, Limit: 180, Failures: shrunk},
		{Row: rowShrunk, Name: "b", Seed: 1, Limit: 180, Failures: failsAt(1)},
		{Row: rowKnown, Name: "old", Version: "1.0", Seed: 1, Limit: 900, Runs: 5, Unknown: 1, Failures: failsAt(12.34)},
	}),
		"| bug | seed 1 | seed 2 |\n| --- | --- | --- |\n| a | none in 180 s, one at 181 s | 10 s |\n| b | 100 s |  |\n",
		"Found in 2 of 3 hunts, and 1 of 2 bugs with every seed. Median 100 s; a miss counts as the limit of 180 s.\n",
		"Median 45 s; a miss counts as the limit of 60 s. In 2 pairs with planted, this row took 1.29 times as long in all; the median ratio is 3.25.",
		"| a | faults 9 to 2, fails 8 of 10 |\n| b | not shrunk |\n",
		"Of 2 failures, 1 shrank to at most 4 faults. 1 of these fail in at least 80 % of their runs.",
		`| old | 1.0 | 1 | 900 s | 12.3 s | 5 | 1 | durability: a\|b is lost |`,
	)
}

func contains(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("%q is not in:\n%s", part, text)
		}
	}
}
