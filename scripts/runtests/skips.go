package main

import (
	"encoding/json"
	"maps"
	"os"
	"slices"
	"strings"
)

const (
	// afterQuick is set where the quick suite has just run. The full one then runs only the tests that the quick one has skipped.
	afterQuick = "AFTER_QUICK"
	skipsFile  = "bin/quick-skips.json"
)

// skips has the names of the test functions that have skipped, or one of whose subtests has, by their package.
type skips map[string][]string

func (t *tally) skips() skips {
	all := skips{}
	for id, r := range t.results {
		function, _, _ := strings.Cut(id.name, "/")
		if r.outcome == skipped && !slices.Contains(all[id.pkg], function) {
			all[id.pkg] = append(all[id.pkg], function)
		}
	}
	return all
}

func (s skips) write(path string) error {
	text, err := json.Marshal(s)
	if err != nil {
		return err
	}
	return os.WriteFile(path, text, 0o644)
}

func readSkips(path string) (s skips, err error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	err = json.Unmarshal(text, &s)
	return s, err
}

// selection returns the arguments of go test that run these tests.
func (s skips) selection() []string {
	functions := slices.Concat(slices.Collect(maps.Values(s))...)
	slices.Sort(functions)
	packages := slices.Sorted(maps.Keys(s))
	slices.SortStableFunc(packages, func(a, b string) int { return startRank(a) - startRank(b) })
	return append([]string{"-run", "^(" + strings.Join(functions, "|") + ")$"}, packages...)
}

// startRank is lower for the packages whose tests mostly wait for real processes. If they began last, the processors would idle at the end.
func startRank(name string) int {
	folder, _, _ := strings.Cut(strings.TrimPrefix(name, "whitewater/"), "/")
	if slices.Contains([]string{"cmd", "deploy", "test"}, folder) {
		return 0
	}
	return 1
}
