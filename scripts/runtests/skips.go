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

// without returns the skips of the packages that are not omitted.
func (s skips) without(omitted rareList) skips {
	rest := maps.Clone(s)
	maps.DeleteFunc(rest, func(name string, _ []string) bool { return omitted.hasPackage(name) })
	return rest
}

// selection returns the arguments of go test that run these tests.
func (s skips) selection() []string {
	functions := slices.Concat(slices.Collect(maps.Values(s))...)
	slices.Sort(functions)
	packages := inStartOrder(slices.Collect(maps.Keys(s)))
	return append([]string{"-run", "^(" + strings.Join(functions, "|") + ")$"}, packages...)
}
