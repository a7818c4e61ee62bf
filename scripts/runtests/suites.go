package main

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strconv"
)

// suite is one call of go test.
type suite struct {
	name    string
	dir     string   // of its module
	command []string // the arguments of the go command, up to the flags
	args    []string
	needs   string // a program without which none of its tests can run, so that compiling them would waste time
}

// moduleSuite runs the tests of the main module that some arguments of go test select.
func moduleSuite(selection []string) suite {
	atOnce := strconv.Itoa(runtime.GOMAXPROCS(0) + 2) // more than processors, because many tests only wait
	return suite{name: "the module", command: []string{"test"}, args: append([]string{"-p", atOnce, "-parallel", atOnce, "-timeout", "20m"}, selection...)}
}

// fullSuites returns lanes that run side by side. The suites of a lane run one after the other.
func fullSuites(selection []string) [][]suite {
	const zoo = "^TestZoo($|_)"
	test := []string{"test"}
	return [][]suite{
		{
			moduleSuite(append([]string{"-skip", zoo}, selection...)),
			// After the module, because its many runs at once would starve other tests, and be starved by them.
			{name: "the zoo", command: test, args: []string{"-timeout", "20m", "-run", zoo, "./test/zoo"}},
			// Last, because a browser needs the processors for itself.
			{name: "the browser", dir: "test/browser", command: test, args: []string{"./..."}, needs: "chromium"},
		},
		{{name: "the dashboards", dir: "deploy/grafana/generate", command: test, args: []string{"./..."}}},
	}
}

// plantedSuite is the quick part of make mutants.
func plantedSuite() suite {
	return suite{
		name: "the planted bugs", command: []string{"run", "./mutants/overlay", "test"},
		args: []string{"-p", "1", "-short", "-run", "Mutant|Traces", "./pkg/raft/...", "./pkg/kv", "./cmd/raftnode"},
	}
}

func (s suite) run(flags []string, results *tally) error {
	if s.needs != "" {
		if _, err := exec.LookPath(s.needs); err != nil {
			return s.skip(results)
		}
	}
	// The Makefile gives the compiler more memory. The tests and their nodes run with the usual settings.
	common := []string{"-json", "-vet=off", "-count=1", "-exec", "env -u GOGC -u GOMEMLIMIT"}
	cmd := exec.Command("go", slices.Concat(s.command, common, flags, s.args)...)
	cmd.Dir, cmd.Stderr = s.dir, os.Stderr
	events, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	return errors.Join(results.read(events), cmd.Wait())
}

// skip counts the suite's tests as skipped, without compiling them.
func (s suite) skip(results *tally) error {
	files, err := filepath.Glob(filepath.Join(s.dir, "*_test.go"))
	if err != nil {
		return err
	}
	function := regexp.MustCompile(`(?m)^func (Test\w+)\(\w+ \*testing\.T\)`)
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		for _, found := range function.FindAllSubmatch(text, -1) {
			results.record(testID{s.dir, string(found[1])}, result{skipped, "needs " + s.needs})
		}
	}
	return nil
}
