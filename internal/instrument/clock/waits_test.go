//go:build linux && amd64

package clock

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"whitewater/internal/instrument/tracer"
)

func compile(t *testing.T, name string) string {
	t.Parallel()
	if _, err := exec.LookPath("gcc"); err != nil {
		t.Skip(err)
	}
	path := filepath.Join(t.TempDir(), name)
	if out, err := exec.Command("gcc", "-pthread", "-o", path, "testdata/"+name+".c").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return path
}

// eachWait starts all waits on one node, calls a function while they run, and returns the shortest.
func eachWait(t *testing.T, config Config, names, args string, during func(node)) time.Duration {
	if _, err := os.Stat("/proc/self/timers"); err != nil {
		names = strings.Replace(names, " timer", "", 1)
	}
	waiter := compile(t, "waiter")
	n := launch(t, config, "read go; for name in "+names+"; do "+waiter+" $name "+args+" & done; wait")
	if config.Drift {
		must(t, n.SetRate(MinRate))
	}
	fmt.Fprintln(n.in)
	var took []time.Duration
	for waiting := len(strings.Fields(names)); len(took) < len(strings.Fields(names)); {
		if d := n.next(); d != 0 {
			took = append(took, d)
		} else if waiting--; waiting == 0 {
			during(n)
		}
	}
	return slices.Min(took)
}

const timedWaits = "sleep poll select epoll futex signal alarm itimer timer"

// A wait that kept its first end would take 100 s, which is longer than a test reads.
func TestSetRate_ShortensWaitsUnderWay(t *testing.T) {
	shortest := eachWait(t, Config{Drift: true}, timedWaits, "10000", func(n node) {
		for _, rate := range []float64{MinRate, MaxRate, MinRate, 1, MaxRate, MaxRate / 2} { // the last would let a wait end early
			for range 8 { // each takes a tick of the kernel, so the waits have begun after the first few
				must(t, n.SetRate(rate))
			}
		}
	})
	if shortest < 10*time.Second {
		t.Errorf("a wait of 10s took %v", shortest)
	}
}

// A wait that began anew at each signal would never end.
func TestSignal_ThatIsIgnoredEndsNoWait(t *testing.T) {
	for _, length := range []time.Duration{longWait / 2, 2 * longWait} {
		t.Run(length.String(), func(t *testing.T) {
			names := "sleep poll select epoll futex signal itimer"
			if _, err := (descriptor{&tracer.Process{ID: os.Getpid()}, 2}).duplicate(); err == nil {
				names += " socket"
			}
			if shortest := eachWait(t, Config{}, names, fmt.Sprint(length.Milliseconds(), " storm"), func(node) {}); shortest < length {
				t.Errorf("a wait took %v", shortest)
			}
		})
	}
}

func TestPause_InterruptsEpollAsOnLinux(t *testing.T) {
	n := launch(t, Config{}, compile(t, "waiter")+" epoll 600000 & while kill -STOP $! && sleep 0.05 && kill -CONT $!; do sleep 0.05; done 2>/dev/null")
	if n.next(); n.next() != -time.Duration(unix.EINTR) {
		t.Error("the wait did not end with EINTR")
	}
}

func TestGap_IsReportedOnceItMatters(t *testing.T) {
	n := launch(t, Config{Drift: true}, compile(t, "waiter")+" socket 1")
	reported := make(chan tracer.Difference, 1)
	n.tracer.OnDifference(func(d tracer.Difference) { reported <- d })
	n.next()
	n.next()
	must(t, n.Jump(time.Hour))
	drifted := time.Now()
	must(t, n.SetRate(2))
	if d := <-reported; !strings.Contains(d.What, "sockets") || d.At.Before(drifted) || !d.Slight {
		t.Errorf("%+v", d)
	}
}
