package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"
)

// testPackages has the packages of a module. The value says whether a package or its tests can start a program.
type testPackages map[string]bool

// listPackages returns the packages of the module in a folder.
func listPackages(dir string) (testPackages, error) {
	listed, err := output(dir, "go", "list", "-e", "-test", "-json=ImportPath,ForTest,Deps", "./...")
	if err != nil {
		return nil, err
	}
	all := testPackages{}
	for entries := json.NewDecoder(bytes.NewReader(listed)); entries.More(); {
		var p struct {
			ImportPath, ForTest string
			Deps                []string
		}
		if err := entries.Decode(&p); err != nil {
			return nil, err
		}
		if strings.HasSuffix(p.ImportPath, ".test") { // the generated main package always links os/exec, for fuzzing
			continue
		}
		name := cmp.Or(p.ForTest, p.ImportPath)
		all[name] = all[name] || slices.Contains(p.Deps, "os/exec")
	}
	return all, nil
}

// names returns the packages in the order in which they should start.
func (p testPackages) names() []string { return inStartOrder(slices.Collect(maps.Keys(p))) }

// inStartOrder puts the packages first whose tests mostly wait for real processes. If they began last, the processors would idle at the end.
func inStartOrder(packages []string) []string {
	rank := func(name string) int {
		folder, _, _ := strings.Cut(strings.TrimPrefix(name, "whitewater/"), "/")
		if slices.Contains([]string{"cmd", "deploy", "test"}, folder) {
			return 0
		}
		return 1
	}
	slices.Sort(packages)
	slices.SortStableFunc(packages, func(a, b string) int { return rank(a) - rank(b) })
	return packages
}

// output runs a program in a folder, and returns what it prints.
func output(dir, program string, args ...string) ([]byte, error) {
	cmd := exec.Command(program, args...)
	cmd.Dir = dir
	cmd.Stderr = os.Stderr
	printed, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%s %s: %w", program, args[0], err)
	}
	return printed, nil
}
