//go:build linux && amd64

package conformance

import (
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/host/local"
	"whitewater/internal/instrument/breakpoint"
	"whitewater/internal/instrument/clock"
	"whitewater/internal/instrument/disk"
	"whitewater/internal/instrument/leakcheck"
	"whitewater/internal/instrument/skip"
	"whitewater/internal/instrument/tracer"
	"whitewater/pkg/harness/record"
)

func TestMain(m *testing.M) {
	disk.Main()
	os.Exit(m.Run())
}

// instruments are those of a node. The zero value is none.
type instruments struct {
	disk, functions, skips bool
	jump                   time.Duration
	rate                   float64
}

func (in instruments) traces() bool { return in.functions || in.jump != 0 || in.skips }

// result is what a node has printed, with a last line for its exit, and what the instruments have reported.
type result struct {
	output string

	mu                 sync.Mutex
	differences, notes []string
}

func (r *result) report(t *testing.T, what string, broke, harmless bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case broke:
		t.Error(what)
	case harmless:
		r.notes = append(r.notes, what)
	default:
		r.differences = append(r.differences, what)
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// folder returns a new one that every user can enter, with a name that is short enough for sockets.
func folder(t *testing.T) string {
	dir, err := os.MkdirTemp("", "ww")
	check(t, err)
	t.Cleanup(func() { check(t, os.RemoveAll(dir)) })
	check(t, os.Chmod(dir, 0o755))
	return dir
}

// run starts a script as the process of a node, in its data directory, and waits for its end.
func (in instruments) run(t *testing.T, limit time.Duration, script string, args ...string) *result {
	dir, r := folder(t), &result{}
	data := filepath.Join(dir, "data")
	check(t, os.Mkdir(data, 0o755))
	c := host.Command{
		Name: "n1", Dir: dir, Program: "/bin/sh", Env: []string{"PATH=" + os.Getenv("PATH"), "TMPDIR=" + data, "HOME=" + data},
		Args: append([]string{"-c", "exec >>printed 2>&1; cd data; " + script, "sh"}, args...),
	}
	if in.traces() {
		c.Tracer, c.Env = in.trace(t, dir, r), leakcheck.Off(c.Env)
		defer func() { check(t, c.Tracer.Close()) }()
	}
	var skipper *skip.Skipper
	if in.skips {
		skipper, c.Env = newSkipper(t, c.Tracer, dir), append(c.Env, "SKIPPED=1")
	}
	if in.disk {
		var err error
		c.Disk, err = disk.New(data)
		check(t, err)
		c.Disk.OnDifference = func(d record.Difference) {
			if d.Lasted == 0 { // a busy machine stalls the tracer
				r.report(t, d.What, d.Broke, d.Harmless)
			}
		}
		if in.rate != 0 {
			c.Disk.SetClockRate(in.rate)
		}
		c.Disk.OnRefuse = func(call string) { r.report(t, call+" was refused", false, false) }
		defer func() { check(t, c.Disk.Forget()) }()
	}
	launcher := local.NewLauncher()
	defer launcher.Close()
	p, err := local.StartProcess(launcher, c)
	if errors.Is(err, disk.ErrUnsupported) {
		t.Skip(err)
	}
	if check(t, err); in.skips {
		defer skipAlong(t, skipper)()
	}
	select {
	case <-p.Exited():
		if in.disk && p.End().Code != 0 {
			c.Disk.NoteFailure()
		}
	case <-time.After(limit):
		t.Errorf("%q has not ended within %v", args, limit)
		check(t, p.Kill())
	}
	output, err := os.ReadFile(filepath.Join(dir, "printed"))
	check(t, err)
	r.output = fmt.Sprintf("%sexit: %d\n", output, p.End().Code)
	return r
}

func (in instruments) trace(t *testing.T, dir string, r *result) *tracer.Tracer {
	tr, err := tracer.New()
	check(t, err)
	tr.OnDifference(func(d tracer.Difference) { r.report(t, d.What, d.Broke, d.Harmless) })
	if in.jump != 0 {
		c, err := clock.New(tr, clock.Config{File: filepath.Join(dir, "clock"), Drift: in.rate != 0})
		check(t, err)
		check(t, c.Jump(in.jump))
		if in.rate != 0 {
			check(t, c.SetRate(in.rate))
		}
	}
	if in.functions {
		client := breakpoint.Client{Tracer: tr}
		_, err := client.Arm("file", math.MaxInt32) // a breakpoint that stays, in a function of the probes
		check(t, errors.Join(err, client.Cover()))
	}
	return tr
}
