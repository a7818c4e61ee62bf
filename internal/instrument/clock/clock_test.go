//go:build linux && amd64

package clock

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"whitewater/internal/instrument/tracer"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// node is a shell script with a clock. "$@" in it runs obey.
type node struct {
	*Clock
	t   *testing.T
	in  io.Writer
	out *bufio.Reader
}

func startNode(t *testing.T, config Config, script string) node {
	t.Parallel()
	return launch(t, config, script)
}

func launch(t *testing.T, config Config, script string) node {
	if err := Unavailable(); errors.Is(err, tracer.ErrUnsupported) {
		t.Skip(err)
	}
	traced, err := tracer.New()
	must(t, err)
	t.Cleanup(func() { must(t, traced.Close()) })
	config.File = filepath.Join(t.TempDir(), "clock")
	c, err := New(traced, config)
	must(t, err)
	cmd := exec.CommandContext(t.Context(), "/bin/sh", "-c", script, "sh", os.Args[0], programWord)
	cmd.Stderr = os.Stderr
	in, inErr := cmd.StdinPipe()
	out, outErr := cmd.StdoutPipe()
	must(t, errors.Join(inErr, outErr, traced.Start(cmd, cmd.Start)))
	must(t, out.(*os.File).SetDeadline(time.Now().Add(time.Minute)))
	t.Cleanup(func() { _ = cmd.Wait() })
	return node{c, t, in, bufio.NewReader(out)}
}

func (n node) next() (number time.Duration) {
	n.t.Helper()
	_, err := fmt.Fscanln(n.out, &number)
	must(n.t, err)
	return number
}

// begin starts a wait, and returns the node's time before it.
func (n node) begin(name string, by id, length time.Duration) time.Duration {
	n.t.Helper()
	n.t.Log(name, "on clock", by)
	fmt.Fprintln(n.in, name, by, int64(length))
	return n.next()
}

// waits demands that each wait ends, and not early.
func (n node) waits(by id, length time.Duration, names ...string) {
	n.t.Helper()
	for _, name := range names {
		from := n.begin(name, by, length)
		if took := n.next() - from; took < length {
			n.t.Errorf("%s of %v on clock %d took %v", name, length, by, took)
		}
	}
}

// deadlineWaits has timers of POSIX only if the kernel tells their clock.
func deadlineWaits() []string {
	names := []string{"sleep-until", "futex-until", "timerfd-until"}
	if _, err := os.Stat("/proc/self/timers"); err == nil {
		names = append(names, "timer-until")
	}
	return names
}

func TestJump_ReachesTheCLibraryBehindAScript(t *testing.T) {
	for program, args := range map[string]string{
		"date": "+%s", "bash": `-c 'echo ${EPOCHREALTIME%.*}'`, "perl": "-le 'print time'", // clock_gettime, gettimeofday and time
	} {
		t.Run(program, func(t *testing.T) {
			path, err := exec.LookPath(program)
			if err != nil {
				t.Skip(err)
			}
			n := startNode(t, Config{}, "echo 0; read go; env -i "+path+" "+args)
			n.next()
			if must(t, n.Jump(-48*time.Hour)); n.Reads().Any {
				t.Error("the clock was read before the program ran")
			}
			fmt.Fprintln(n.in)
			if behind := time.Since(time.Unix(int64(n.next()), 0)); behind.Round(time.Hour) != 48*time.Hour || !n.Reads().Wall {
				t.Errorf("the clock is %v behind, want 48h and a read", behind)
			}
		})
	}
}

func TestJump_KeepsDeadlines(t *testing.T) {
	n := startNode(t, Config{}, `"$@"`)
	for _, by := range []time.Duration{time.Hour, -2 * time.Hour} {
		must(t, n.Jump(by))
		n.waits(realtime, 10*time.Millisecond, deadlineWaits()...)
		n.waits(monotonic, 10*time.Millisecond, append(deadlineWaits(), "go")...)
	}
}

func TestJump_EndsWaitsUnderWay(t *testing.T) {
	n := startNode(t, Config{}, `"$@"`)
	names := []string{"sleep-until", "futex-until"}
	if _, err := (descriptor{&tracer.Process{ID: os.Getpid()}, 2}).duplicate(); err == nil {
		names = append(names, "timerfd-until")
	}
	for _, name := range names {
		from := n.begin(name, realtime, time.Hour)
		for range 360 { // most of these meet the wait
			must(t, n.Jump(10*time.Second))
		}
		if took := n.next() - from; took < time.Hour {
			t.Errorf("%s of 1h took %v", name, took)
		}
	}
}

func TestSetRate_SlowsClocksAndWaits(t *testing.T) {
	for name, prefix := range map[string]string{"plain": "", "time namespace": "unshare -rfT --monotonic 90000 "} {
		t.Run(name, func(t *testing.T) {
			if err := exec.Command("/bin/sh", "-c", prefix+"true").Run(); err != nil {
				t.Skip(err)
			}
			n := startNode(t, Config{Drift: true}, prefix+`"$@"`)
			before := n.begin("go", monotonic, 0)
			n.next()
			must(t, n.SetRate(MinRate))
			began := time.Now()
			from := n.begin("go", monotonic, 0)
			n.next()
			n.waits(monotonic, 3*time.Millisecond, append(deadlineWaits(), "go", "sleep", "futex", "timerfd", "ppoll", "epoll", "itimer")...)
			if own, real := n.begin("go", monotonic, 0)-from, time.Since(began); own > real/9 || from < before {
				t.Errorf("%v passed on the node in %v, and %v at the change", own, real, from-before)
			}
		})
	}
}

func TestSetRate_NeverTurnsTheMonotonicClockBack(t *testing.T) {
	n := startNode(t, Config{Drift: true}, `"$@"`)
	n.begin("spin", realtime, time.Hour)
	n.next()
	for range 50 {
		must(t, errors.Join(n.SetRate(MaxRate), n.SetRate(MinRate), n.Jump(-time.Second)))
	}
	must(t, n.Jump(2*time.Hour))
	n.next()
}

func TestTrueStamps(t *testing.T) {
	n := startNode(t, Config{Drift: true, TrueStamps: true}, `"$@"`)
	must(t, n.SetRate(MaxRate))
	n.begin("go", monotonic, 100*time.Millisecond)
	if ahead := n.next() - time.Duration(kernelNow(monotonic)); ahead > 0 {
		t.Errorf("a stamp is %v ahead", ahead)
	}
}

func TestChange_SaysWhyItCannot(t *testing.T) {
	n := startNode(t, Config{}, "echo 0; read go; env echo 0")
	n.next()
	got := map[string]error{"the year 19": n.Jump(-time.Since(time.Unix(-1e6, 0))), "can drift": n.SetRate(2), "not between": n.SetRate(0)}
	must(t, os.Remove(n.file))
	fmt.Fprintln(n.in)
	n.next()
	got["does not follow the clock"] = n.Jump(time.Hour)
	for want, err := range got {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestSetting_KernelTimeIsTheFirstThatReachesADeadline(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 0))
	for range 10000 {
		s := setting{since: r.Int64N(2e18), offset: r.Int64N(2e17) - 1e17, drift: driftOf(MinRate + r.Float64()*(MaxRate-MinRate))}
		until := s.since + s.offset + (r.Int64N(2e17)-1e17)>>r.IntN(60)
		if at := s.kernelTime(until); s.nodeTime(at) < until || s.nodeTime(at-1) >= until {
			t.Fatalf("%+v: %d becomes %d", s, until, at)
		}
	}
}

func TestJump_ReachesTheTimesOfFiles(t *testing.T) {
	n := startNode(t, Config{}, "cd "+t.TempDir()+"; touch old; echo 0; read at; touch new; touch -d @$at set; echo 0; read go; stat -c %Y old new set")
	n.next()
	must(t, n.Jump(48*time.Hour))
	now := time.Now()
	fmt.Fprintf(n.in, "%d.%09d\n", now.Unix(), now.Nanosecond())
	n.next()
	must(t, n.Jump(-5*time.Hour))
	fmt.Fprintln(n.in)
	for i, want := range []time.Duration{0, 48 * time.Hour, 0} {
		if ahead := time.Until(time.Unix(int64(n.next()), 0)).Round(time.Hour); ahead != want {
			t.Errorf("file %d is %v ahead, want %v", i, ahead, want)
		}
	}
}

func TestJump_ReachesAGuestWhoseReadsProveNothing(t *testing.T) {
	n := startNode(t, Config{}, "echo 0; read go")
	n.next()
	must(t, n.Jump(time.Until(time.Date(2150, 6, 1, 0, 0, 0, 0, time.UTC))))
	var year strings.Builder
	cmd := exec.Command("date", "+%Y")
	cmd.Stdout = &year
	if must(t, errors.Join(n.tracer.StartGuest(cmd, cmd.Start), cmd.Wait())); year.String() != "2150\n" || n.Reads().Any {
		t.Errorf("it printed %q, or its read has counted", &year)
	}
}

func TestVDSO_IsFoundWithoutTheCLibrary(t *testing.T) {
	if _, err := os.Stat("/proc/self/timers"); err != nil {
		t.Skip("the kernel has no checkpoints")
	}
	if launch(t, Config{}, compile(t, "looker")).next() != 1 {
		t.Error("/proc/self/auxv names the kernel's vDSO")
	}
}

func TestNode_CannotSetTheClockOfTheHost(t *testing.T) {
	n := startNode(t, Config{}, `"$@"`)
	n.begin("set", realtime, 0)
	for range 3 {
		if err := syscall.Errno(n.next()); err != syscall.EPERM {
			t.Errorf("the call has reached the kernel: %v", err)
		}
	}
}

func TestDrift_KeepsTheCoarseClockInOrder(t *testing.T) {
	n := launch(t, Config{Drift: true}, compile(t, "coarse"))
	n.next()
	for range 10 {
		must(t, errors.Join(n.SetRate(MinRate), n.SetRate(MaxRate)))
	}
	must(t, n.Jump(time.Hour))
	if wrong := n.next(); wrong != 0 {
		t.Errorf("%d readings were out of order", wrong)
	}
}
