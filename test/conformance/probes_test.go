//go:build linux && amd64

package conformance

import (
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/sys/unix"

	"whitewater/internal/instrument/clock"
)

// builtVariable has the path of the probes, in a test that another has started.
const builtVariable = "WHITEWATER_PROBES"

// probeTime ends probes that hang.
const probeTime = 50 * time.Second

// setups has clocks under which a wait that is not converted hangs, or ends early.
func setups() map[string]instruments {
	const far = 1000 * time.Hour
	return map[string]instruments{
		"disk":      {disk: true},
		"jump":      {jump: far},
		"drift":     {jump: -far, rate: 0.5},
		"functions": {functions: true},
		"all":       {disk: true, functions: true, jump: far, rate: 0.5},
	}
}

// mayDiffer has the probes that run alone, and the setups under which each may differ, if an instrument reports that.
func mayDiffer() map[string]string {
	return map[string]string{
		"lease":         "disk all",
		"own_listener":  "disk all",
		"own_tracer":    "jump drift functions all",
		"packet_times":  "jump drift all",
		"private_fork":  "disk jump drift functions all",
		"ring":          "disk jump drift all",
		"set_clock":     "jump drift all",
		"socket_limits": "drift all",
		"unmount":       "",
		"watch_end":     "disk all",
		"watch_reads":   "disk all",
	}
}

// compile returns the path of a program.
func compile(t *testing.T, sources string, flags ...string) (string, error) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	if _, err := exec.LookPath("gcc"); err != nil {
		t.Skip("needs gcc")
	}
	if err := clock.Unavailable(); err != nil {
		t.Skip(err)
	}
	files, err := filepath.Glob(sources)
	check(t, err)
	program := filepath.Join(folder(t), "program")
	if out, err := exec.Command("gcc", slices.Concat([]string{"-g", "-pthread", "-o", program}, files, flags)...).CombinedOutput(); err != nil {
		return "", fmt.Errorf("%w: %s", err, out)
	}
	return program, os.Chmod(program, 0o755)
}

// probes is the path of their program.
type probes string

// run runs one probe; for "", all that need not be alone.
func (p probes) run(t *testing.T, in instruments, name string) *result {
	return in.run(t, probeTime, `exec "$1" $2`, string(p), name)
}

func (p probes) bare(t *testing.T, name string) *result {
	r := p.run(t, instruments{}, name)
	if !strings.HasSuffix(r.output, "\nexit: 0\n") {
		t.Fatalf("the probes fail without instruments:\n%s", r.output)
	}
	return r
}

// compare fails if a result is not that of the bare run. With excusable, a report makes up for that; otherwise there must be none.
func compare(t *testing.T, bare, got *result, excusable bool) {
	t.Helper()
	byProbe := func(r *result) map[string][]string {
		all := map[string][]string{}
		for line := range strings.Lines(r.output) {
			name, text, _ := strings.Cut(strings.TrimSpace(line), ": ")
			all[name] = append(all[name], text)
		}
		return all
	}
	if len(got.differences) > 0 {
		if excusable {
			return
		}
		t.Errorf("these reports would excuse failures: %q", got.differences)
	}
	if diff := cmp.Diff(byProbe(bare), byProbe(got)); diff != "" {
		t.Errorf("(-bare +with instruments):\n%s", diff)
	}
}

func TestProbes(t *testing.T) {
	t.Parallel()
	path, repeated := os.LookupEnv(builtVariable)
	if !repeated {
		var err error
		path, err = compile(t, "testdata/*.c", "-lrt")
		check(t, err)
	}
	p, excused := probes(path), mayDiffer()
	bare := map[string]*result{"": p.bare(t, "")}
	for name := range excused {
		bare[name] = p.bare(t, name)
	}
	for setup, in := range setups() {
		t.Run(setup, func(t *testing.T) {
			t.Parallel()
			for name, want := range bare {
				compare(t, want, p.run(t, in, name), slices.Contains(strings.Fields(excused[name]), setup))
			}
		})
	}
	t.Run("skips", func(t *testing.T) {
		t.Parallel()
		p.compareSkipped(t)
	})
	if repeated {
		return
	}
	t.Run("every call has a probe", func(t *testing.T) {
		t.Parallel()
		whole := p.bare(t, "whole_disk")
		compare(t, whole, p.run(t, setups()["all"], "whole_disk"), false)
		checkCoverage(t, append(slices.Collect(maps.Values(bare)), whole))
	})
	t.Run("ordinary user", func(t *testing.T) {
		if t.Parallel(); os.Geteuid() != 0 {
			t.Skip("needs root")
		}
		p.again(t, &syscall.Credential{Uid: 65534, Gid: 65534}, "-test.run=^TestProbes$")
	})
	for name, call := range map[string]int{"Ptrace": unix.SYS_PTRACE, "Descriptors": unix.SYS_PIDFD_GETFD} {
		t.Run("without "+name, func(t *testing.T) {
			t.Parallel()
			p.again(t, nil, "-test.run=^TestSandbox_No"+name+"$", path, "--without", strconv.Itoa(call))
		})
	}
}

// again runs tests in another process, as another user or behind a command.
func (p probes) again(t *testing.T, user *syscall.Credential, tests string, before ...string) {
	self, err := os.Open("/proc/self/exe") // another user cannot reach its folder
	check(t, err)
	defer self.Close()
	args := append(before, "/bin/sh", "-c", `cat >tests && chmod +x tests && exec ./tests "$0"`, tests)
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Dir, cmd.Stdin, cmd.SysProcAttr = folder(t), self, &syscall.SysProcAttr{Credential: user}
	cmd.Env = append(os.Environ(), builtVariable+"="+string(p))
	if user != nil {
		check(t, os.Chown(cmd.Dir, int(user.Uid), int(user.Gid)))
	}
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("%v:\n%s", err, out)
	}
}

// checkCoverage fails if the filter of the disk, or any file of the clock, names a system call whose result no probe has printed.
func checkCoverage(t *testing.T, results []*result) {
	for _, pattern := range []string{"../../internal/instrument/disk/calls*.go", "../../internal/instrument/clock/*.go"} {
		files, err := filepath.Glob(pattern)
		check(t, err)
		found := 0
		for _, file := range slices.DeleteFunc(files, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
			source, err := os.ReadFile(file)
			check(t, err)
			for _, match := range regexp.MustCompile(`unix\.SYS_(\w+)`).FindAllStringSubmatch(string(source), -1) {
				call := strings.ToLower(match[1])
				if found++; !slices.ContainsFunc(results, func(r *result) bool { return strings.Contains(r.output, ": "+call+"(") }) {
					t.Errorf("%s names %s: add a probe for it to testdata", file, call)
				}
			}
		}
		if found == 0 {
			t.Errorf("%s names no system call", pattern)
		}
	}
}

func inSandbox(t *testing.T) probes {
	path, ok := os.LookupEnv(builtVariable)
	if !ok {
		t.Skip("TestProbes runs it in a sandbox")
	}
	return probes(path)
}

func TestSandbox_NoPtrace(t *testing.T) {
	p := inSandbox(t)
	for name, excusable := range map[string]bool{"hail_until_error": true, "hail_until_exit": true, "handler_without_signal": false} {
		compare(t, p.bare(t, name), p.run(t, instruments{disk: true}, name), excusable)
	}
}

// Docker forbids pidfd_getfd.
func TestSandbox_NoDescriptors(t *testing.T) {
	p := inSandbox(t)
	for _, name := range []string{"hail_on_others", "hail_on_pipes", "hail_on_sockets", "interrupted_waits"} {
		compare(t, p.bare(t, name), p.run(t, instruments{disk: true}, name), false)
	}
}

func TestLeakSanitizer(t *testing.T) {
	t.Parallel()
	const script = `"$1"; echo "clean: $?"; "$1" leak 2>/dev/null`
	for _, flags := range []string{"-fsanitize=address", "-fsanitize=address -static-libasan"} {
		program, err := compile(t, "testdata/sanitized/*.c", strings.Fields(flags)...)
		if err != nil || exec.Command(program).Run() != nil {
			t.Skip("needs libasan")
		}
		bare := instruments{}.run(t, probeTime, script, program)
		if strings.Contains(bare.output, "exit: 0") {
			t.Errorf("%s finds no leak", flags)
		}
		compare(t, bare, setups()["disk"].run(t, probeTime, script, program), false)
		traced := setups()["jump"].run(t, probeTime, script, program)
		if compare(t, &result{output: "clean: 0\nexit: 0\n"}, traced, false); len(traced.notes) != 1 {
			t.Errorf("%s: the check was off, with the notes %q", flags, traced.notes)
		}
		compare(t, bare, setups()["jump"].run(t, probeTime, "unset LSAN_OPTIONS; "+script, program), true)
	}
}
