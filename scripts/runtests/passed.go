package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
)

// passedVariable names a file with a line for each step and each test that has passed on this commit. Those do not run again.
// scripts/steps writes the lines of the steps.
const passedVariable = "WHITEWATER_PASSED"

// The depths at which a test can have passed.
const (
	quickly = "quick" // with -short, and so perhaps with fewer seeds
	fully   = "full"
)

// passes has the lines of that file.
type passes map[string]bool

func readPasses(file string) (passes, error) {
	text, err := os.ReadFile(file)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	all := passes{}
	for line := range strings.Lines(string(text)) {
		all[strings.TrimSpace(line)] = true
	}
	return all, nil
}

func passLine(depth, folder, test string) string { return depth + " " + folder + " " + test }

// subtests returns those of a package that have passed at full depth.
func (p passes) subtests(folder string) (names []string) {
	for line := range p {
		name, isOfPackage := strings.CutPrefix(line, passLine(fully, folder, ""))
		if isOfPackage && strings.Contains(name, "/") {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// passLines has the tests in which nothing was skipped, unless their package has failed. Of a test that the schedule splits, only subtests count.
func (t *tally) passLines(depth string, rows schedule) (lines []string) {
	isPartial := map[testID]bool{}
	for id, r := range t.results {
		for above := id; r.outcome != passed && above.name != ""; above = above.parent() {
			isPartial[above] = true
		}
	}
	for id := range t.results {
		folder := folderOf(id.pkg)
		function, _, _ := strings.Cut(id.name, "/")
		isUnit := strings.Count(id.name, "/") == min(1, len(rows.subtests(folder, function)))
		if isUnit && t.passedPackages[id.pkg] && !isPartial[id] {
			lines = append(lines, passLine(depth, folder, id.name))
		}
	}
	return lines
}

func appendLines(name string, lines []string) error {
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o644)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintln(file, strings.Join(lines, "\n"))
	return errors.Join(err, file.Close())
}
