package main

import (
	"fmt"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
)

// scheduleFile explains its own format.
const scheduleFile = "test/schedule.txt"

// The first column of the schedule.
const (
	atCommit    = "commit"
	atChange    = "change"
	atRelease   = "release"
	onlyInCI    = "ci"
	notQuick    = "not quick"
	alone       = "alone"
	noRace      = "no race"
	noShortRace = "no short race"
)

// row is about a step, or about tests. A package is named by its folder.
type row struct {
	when     string
	step     string // the arguments of make
	packages []string
	tests    []string
	details  []string // the third column
}

type schedule []row

func readSchedule(file string) (schedule, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	var rows schedule
	for line := range strings.Lines(regexp.MustCompile(`\n +`).ReplaceAllString(string(text), " ")) {
		if strings.HasPrefix(line, "#") || strings.TrimSpace(line) == "" {
			continue
		}
		columns := strings.Split(line+"||", "|")
		r := row{when: strings.TrimSpace(columns[0]), details: strings.Fields(columns[2])}
		if !slices.Contains([]string{atCommit, atChange, atRelease, onlyInCI, notQuick, alone, noRace, noShortRace}, r.when) {
			return nil, fmt.Errorf("%s: a row begins with %q: use one of the words of the other rows", file, r.when)
		}
		r.setSubject(strings.Fields(columns[1]))
		rows = append(rows, r)
	}
	return rows, nil
}

func (r *row) setSubject(words []string) {
	if slices.Index(words, "make") == 0 {
		r.step = strings.Join(words[1:], " ")
		return
	}
	for _, word := range words {
		if strings.HasPrefix(word, "Test") {
			r.tests = append(r.tests, word)
		} else {
			r.packages = append(r.packages, word)
		}
	}
}

func (r row) hasPackage(folder string) bool {
	return slices.ContainsFunc(r.packages, func(name string) bool {
		parent, isTree := strings.CutSuffix(name, "/...")
		return matches(parent, folder) || (isTree && isWithin(folder, parent))
	})
}

// hasTest takes the name of a test or a subtest, or "" for all tests of the row's packages.
func (r row) hasTest(name string) bool {
	if name == "" {
		return len(r.tests) == 0
	}
	return slices.ContainsFunc(r.tests, func(pattern string) bool { return matches(pattern, name) })
}

// where returns the rows that have one of some words in their first column.
func (s schedule) where(words ...string) schedule {
	return slices.DeleteFunc(slices.Clone(s), func(r row) bool { return !slices.Contains(words, r.when) })
}

func (s schedule) hasPackage(folder string) bool {
	return slices.ContainsFunc(s, func(r row) bool { return r.hasPackage(folder) })
}

// of returns the rows that name a test or a subtest most exactly.
func (s schedule) of(folder, test string) schedule {
	function, _, _ := strings.Cut(test, "/")
	for _, name := range []string{test, function, ""} {
		found := slices.DeleteFunc(s.where(atCommit, atChange, atRelease), func(r row) bool { return !r.hasPackage(folder) || !r.hasTest(name) })
		if len(found) > 0 {
			return found
		}
	}
	return nil
}

// subtests returns those of a test that have rows of their own.
func (s schedule) subtests(folder, function string) (names []string) {
	for _, r := range s {
		for _, name := range r.tests {
			if r.hasPackage(folder) && strings.HasPrefix(name, function+"/") {
				names = append(names, name)
			}
		}
	}
	return names
}

func isWithin(file, folder string) bool { return file == folder || strings.HasPrefix(file, folder+"/") }

// matches takes a pattern in which * stands for any text without a slash.
func matches(pattern, name string) bool {
	isMatch, _ := path.Match(pattern, name) // a pattern with a mistake matches nothing, which a test of the schedule shows
	return isMatch
}
