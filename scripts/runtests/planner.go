package main

import (
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
)

// planner chooses the steps and the tests that must run in a checkout.
type planner struct {
	dir      string
	rows     schedule
	packages testPackages
	changes  *changes
	passes   passes
}

// newPlanner takes the values of [since] and [passedVariable]. Both may be empty.
func newPlanner(dir, commit, passedFile string) (p planner, err error) {
	var errs [4]error
	p.dir = dir
	p.rows, errs[0] = readSchedule(filepath.Join(dir, scheduleFile))
	p.packages, errs[1] = listPackages(dir)
	p.changes, errs[2] = changesSince(dir, commit, p.packages)
	p.passes, errs[3] = readPasses(passedFile)
	return p, errors.Join(errs[:]...)
}

// atOnce is one more than there are processors, because many tests only wait.
func atOnce() int { return runtime.GOMAXPROCS(0) + 1 }

// moduleSuite runs the tests that some arguments of go test select in the main module.
func (p planner) moduleSuite(name string, selection []string) suite {
	n := strconv.Itoa(atOnce())
	return p.newSuite(name, call{args: append([]string{"-p", n, "-parallel", n}, selection...)})
}

func (p planner) newSuite(name string, calls ...call) suite {
	return suite{name: name, dir: p.dir, command: []string{"test"}, calls: calls, mostBusy: busyCount{repeats: 6, excuses: 4}}
}

// raceSuites takes the packages that the user has named, if any.
func (p planner) raceSuites(isShort bool, packages []string) []suite {
	unraced := p.rows.where(noRace)
	if isShort {
		unraced = p.rows.where(noRace, noShortRace)
	}
	if packages == nil {
		for _, folder := range p.packages.folders() {
			if !unraced.hasPackage(folder) && p.changes.hasGoFileIn(folder) {
				packages = append(packages, "./"+folder)
			}
		}
	}
	if packages == nil {
		return nil
	}
	var sequential []string
	for _, r := range unraced {
		sequential = append(sequential, r.tests...)
	}
	return []suite{p.moduleSuite("the packages", append([]string{"-skip", patternOf(sequential)}, packages...))}
}

// fullSuites returns those of make test-all. Each package has its own call, because two packages can have tests of one name.
func (p planner) fullSuites() ([]suite, error) {
	aloneRows := p.rows.where(alone)
	together := slices.DeleteFunc(p.packages.folders(), aloneRows.hasPackage)
	calls, err := p.callsOf(together, []string{"-parallel", strconv.Itoa(atOnce())})
	suites := []suite{p.newSuite("the module", calls...)}
	for _, r := range aloneRows {
		for _, folder := range r.packages {
			calls, callsErr := p.callsOf([]string{folder}, r.details)
			err = errors.Join(err, callsErr)
			s := p.newSuite(folder, calls...)
			if folder == "test/zoo" {
				s.mostBusy.repeats = 30 // of about 200 tests
			}
			suites = append(suites, s)
		}
	}
	return slices.DeleteFunc(suites, func(s suite) bool { return len(s.calls) == 0 }), err
}

// plantedSuite is the quick part of make mutants.
func (p planner) plantedSuite() suite {
	s := p.newSuite("the planted bugs", call{args: []string{"-p", "1", "-short", "-run", "Mutant|Traces", "./pkg/raft/...", "./pkg/kv", "./cmd/raftnode"}})
	s.command = []string{"run", "./mutants/overlay", "test"}
	return s
}

// callsOf leaves out the packages in which no test must run.
func (p planner) callsOf(folders, flags []string) (calls []call, err error) {
	for _, folder := range folders {
		functions, err := testFunctions(filepath.Join(p.dir, folder))
		if err != nil {
			return nil, err
		}
		run, skip, left := p.choose(folder, functions)
		if left > 0 {
			fmt.Printf("left to make release-check, because their folders have not changed: %d tests of %s\n", left, folder)
		}
		if len(run) > 0 {
			calls = append(calls, call{folder, slices.Concat(flags, []string{"-run", patternOf(run), "-skip", patternOf(skip), "."})})
		}
	}
	return calls, nil
}

// choose returns the tests to run, their subtests to skip, and how many have not passed yet, but are not due.
func (p planner) choose(folder string, functions []string) (run, skip []string, left int) {
	mustRun := func(test string) bool {
		isDone := p.hasPassed(folder, test)
		isDue := p.changes.areDue(p.rows.of(folder, test), folder, test)
		if !isDone && !isDue {
			left++
		}
		return isDue && !isDone
	}
	for _, function := range functions {
		if mustRun(function) {
			run = append(run, function)
		}
		for _, subtest := range p.rows.subtests(folder, function) {
			if mustRun(subtest) {
				run = append(run, subtest)
			} else {
				skip = append(skip, subtest)
			}
		}
	}
	return run, append(skip, p.passes.subtests(folder)...), left
}

// hasPassed leaves the further seeds of a test that has passed with -short to the release check.
func (p planner) hasPassed(folder, test string) bool {
	return p.passes[passLine(fully, folder, test)] || (p.changes != nil && p.passes[passLine(quickly, folder, test)])
}

// patternOf returns the argument of -run or -skip that matches just some tests and subtests.
func patternOf(tests []string) string {
	var all []string
	for _, name := range tests {
		all = append(all, "^"+strings.ReplaceAll(regexp.QuoteMeta(name), "/", "$/^")+"$")
	}
	return strings.Join(all, "|")
}
