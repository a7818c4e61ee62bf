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
	"strings"

	"whitewater/cmd/cmdtest"
)

// noZoo is set to leave the zoo out of the full suite.
const noZoo = "NO_ZOO"

// suite is one call of go test.
type suite struct {
	name     string
	dir      string   // of its module
	command  []string // the arguments of the go command, up to the flags
	args     []string
	needs    string // a program without which none of its tests can run, so that compiling them would waste time
	cacheKey string // what the results depend on besides what go test knows; "": it takes none from its cache
	mostBusy busyCount

	leavesOut []string // packages whose tests count as skipped
}

// moduleSuite runs the tests that some arguments of go test select, by default in the main module.
func moduleSuite(name string, selection []string) suite {
	atOnce := strconv.Itoa(runtime.GOMAXPROCS(0) + 1) // one more than processors, because many tests only wait
	return suite{
		name: name, command: []string{"test"}, args: append([]string{"-p", atOnce, "-parallel", atOnce, "-timeout", "20m"}, selection...),
		mostBusy: busyCount{repeats: 6, excuses: 4},
	}
}

// fullSuites returns the suites of make test-all, without the omitted tests.
func fullSuites(selection []string, omitted rareList) []suite {
	const zoo = "^TestZoo($|_)|^TestAbort$"
	test := []string{"test"}
	skipped := strings.Join(append(omitted.patterns(), zoo), "|")
	monitoring := moduleSuite("the monitoring", []string{"-skip", skipped, "./..."})
	monitoring.dir = "test/monitoring"
	all := []suite{
		moduleSuite("the module", append([]string{"-skip", skipped}, selection...)),
		{
			name: "the zoo", command: test, args: []string{"-timeout", "20m", "-run", zoo, "./test/zoo"},
			mostBusy: busyCount{repeats: 30, excuses: 3}, // of about 170 tests
		},
		{name: "the browser", dir: "test/browser", command: test, args: []string{"./..."}, needs: "chromium"},
		monitoring,
		{name: "the dashboards", dir: "deploy/grafana/generate", command: test, args: []string{"./..."}},
	}
	if os.Getenv(noZoo) != "" {
		all = slices.DeleteFunc(all, func(s suite) bool { return s.name == "the zoo" })
	}
	return slices.DeleteFunc(all, omitted.hasModule)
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
			return skipFolder(s.dir, s.dir, "needs "+s.needs, results)
		}
	}
	for _, name := range s.leavesOut {
		folder := filepath.Join(s.dir, strings.TrimPrefix(name, "whitewater/"))
		if err := skipFolder(name, folder, "its package starts real processes: make test-all runs it", results); err != nil {
			return err
		}
	}
	busyLog, err := os.CreateTemp("", "busy-host")
	if err != nil {
		return err
	}
	defer os.Remove(busyLog.Name())
	defer busyLog.Close()
	cmd := exec.Command("go", slices.Concat(s.command, s.commonFlags(), flags, s.args)...)
	cmd.Dir, cmd.Stderr = s.dir, os.Stderr
	cmd.Env = append(os.Environ(), cmdtest.BusyLogVariable+"="+busyLog.Name())
	events, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	return errors.Join(results.read(events), cmd.Wait(), s.judgeBusyLog(busyLog.Name(), results))
}

func (s suite) commonFlags() []string {
	// The compiler and the linker are faster if they collect their garbage less often. The tests and their nodes keep the usual settings.
	flags := []string{"-json", "-vet=off", "-toolexec", "env GOGC=800 GOMEMLIMIT=1GiB"}
	if s.cacheKey == "" {
		return append(flags, "-count=1")
	}
	// This pattern matches no test. It is the only kind of free text that go test adds to the key of a result.
	return append(flags, "-skip", "^"+s.cacheKey+"$")
}

// skipFolder counts the tests of a package as skipped, without compiling them.
func skipFolder(pkg, dir, reason string, results *tally) error {
	files, err := filepath.Glob(filepath.Join(dir, "*_test.go"))
	if err != nil {
		return err
	}
	function := regexp.MustCompile(`(?m)^func ((?:Test|Fuzz|Example)\w*)\((?:(?:\w+ )?\*testing\.[TF])?\)`)
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		for _, found := range function.FindAllSubmatch(text, -1) {
			results.record(testID{pkg, string(found[1])}, result{skipped, reason})
		}
	}
	return nil
}
