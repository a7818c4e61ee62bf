//go:build linux && amd64

package conformance

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/cmd/cmdtest"
)

var runSuites = flag.Bool("suites", false, "run the test suites of Go and CPython")

// suite is a test suite of another project.
type suite struct {
	script string // runs all tests, or those that its further arguments select
	args   []string
	passed func(output string) []string
	only   func(tests []string) []string
}

// compare fails if a test passes bare, and does not under instruments. Some tests depend on timing, so each gets two more tries.
func (s suite) compare(t *testing.T) {
	const limit, retries = 10 * time.Minute, 2
	if os.Geteuid() == 0 { // as root, CPython's tests set the host's clock, and Go's mount file systems
		s.args = append([]string{s.script, "sh"}, s.args...)
		s.script = `chown 65534:65534 . ../printed && exec setpriv --reuid=65534 --regid=65534 --clear-groups --inh-caps=-all sh -c "$@"`
	}
	bare := instruments{}.run(t, limit, s.script, s.args...)
	want := s.passed(bare.output)
	if len(want) == 0 {
		t.Fatalf("no test passes without instruments:\n%s", bare.output)
	}
	for name, in := range map[string]instruments{"disk": {disk: true}, "all": {disk: true, functions: true, jump: 1000 * time.Hour, rate: 1.01}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			missing, args := slices.Clone(want), s.args
			for try := 0; ; try++ {
				r := in.run(t, limit, s.script, args...)
				got := s.passed(r.output)
				missing = slices.DeleteFunc(missing, func(test string) bool { return slices.Contains(got, test) })
				t.Logf("%d of %d tests pass; missing: %q; reported: %q", len(want)-len(missing), len(want), missing[:min(10, len(missing))], r.differences)
				if len(missing) == 0 {
					return
				}
				if args = slices.Concat(s.args, s.only(missing)); try == retries {
					t.Fatal(r.output[max(0, len(r.output)-5000):])
				}
			}
		})
	}
}

// matches returns the first group of each match.
func matches(pattern, text string) (all []string) {
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		all = append(all, match[1])
	}
	return all
}

func goSuite(t *testing.T, pkg string) suite {
	program := filepath.Join(folder(t), "go.test")
	if out, err := cmdtest.Go(t, "test", "-c", "-vet=off", "-o", program, pkg).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	cache := folder(t) // some tests compile programs; the bare run fills it
	if os.Geteuid() == 0 {
		check(t, os.Chown(cache, 65534, 65534))
	}
	root, err := cmdtest.Go(t, "env", "GOROOT").Output()
	check(t, err)
	return suite{
		script: `cd "$1"; export GOCACHE="$2" GOPROXY=off; shift 2; "$@"`,
		args:   []string{filepath.Join(strings.TrimSpace(string(root)), "src", pkg), cache, program, "-test.v", "-test.short", "-test.timeout=5m"},
		passed: func(output string) []string { return matches(`(?m)^--- PASS: (\w+)`, output) },
		only:   func(tests []string) []string { return []string{"-test.run=^(" + strings.Join(tests, "|") + ")$"} },
	}
}

func pythonSuite(t *testing.T, modules string) suite {
	const python = "/usr/bin/python3"
	if exec.Command(python, "-c", "import test.test_fileio").Run() != nil {
		t.Fatal("CPython's tests are missing: apt-get install python3, and then lib$(py3versions -d)-testsuite")
	}
	source, err := os.ReadFile("testdata/cpython.py")
	check(t, err)
	runner := filepath.Join(folder(t), "cpython.py")
	check(t, os.WriteFile(runner, source, 0o644))
	return suite{
		script: `"$@"`,
		args:   []string{python, runner, modules},
		passed: func(output string) []string { return matches(`(?m)^passed: (\S+)`, output) },
		only:   func(tests []string) []string { return tests },
	}
}

func TestSuites(t *testing.T) {
	if !*runSuites {
		t.Skip("make conformance runs it")
	}
	run := func(name string, prepare func(*testing.T, string) suite, what string) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			prepare(t, what).compare(t)
		})
	}
	run("python-signals", pythonSuite, "signal")
	run("python-processes", pythonSuite, "subprocess.ProcessTestCase subprocess.POSIXProcessTestCase fork1 wait4")
	run("python-files", pythonSuite, "os posix fileio file_eintr shutil tempfile mmap fcntl")
	run("python-time", pythonSuite, "time select poll epoll")
	for _, pkg := range []string{"os", "os/exec", "os/signal", "time"} {
		run("go-"+filepath.Base(pkg), goSuite, pkg)
	}
}
