package local

import (
	"context"
	"errors"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/prometheus/procfs"

	"whitewater/internal/cluster/host"
)

// startHidden starts a script that hides a process in the given way, and returns the id of that process.
func startHidden(t *testing.T, l *Launcher, how string) (*Process, int) {
	t.Helper()
	if _, err := exec.LookPath("setsid"); err != nil {
		t.Skip("needs setsid")
	}
	script := strings.Replace(how, "SERVER", `sh -c 'echo ready pid=$$; exec sleep 600'`, 1) + "\nexec sleep 600"
	p, err := StartProcess(l, host.Command{Name: "n1", Dir: t.TempDir(), Program: "sh", Args: []string{"-c", script}})
	if err != nil {
		t.Fatal(err)
	}
	fields, err := p.AwaitReady(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	id, err := strconv.Atoi(fields["pid"])
	if err != nil {
		t.Fatal(err)
	}
	return p, id
}

// stateOf returns the kernel's letter for the state of a process.
func stateOf(id int) string {
	if p, err := procfs.NewProc(id); err == nil {
		if e, err := p.Stat(); err == nil && e.State != "Z" && e.State != "X" {
			return e.State
		}
	}
	return "ended"
}

func TestFamily_SignalsReachEveryDescendant(t *testing.T) {
	for name, how := range map[string]string{
		"a session of its own":              "setsid SERVER &",
		"a session, and no environment":     "env -i setsid SERVER &",
		"a daemon that has left its parent": "(setsid SERVER &)",
		"an orphan that has no environment": "(env -i SERVER &)",
	} {
		t.Run(name, func(t *testing.T) {
			l := NewLauncher()
			defer l.Close()
			p, hidden := startHidden(t, l, how)
			bystander, other := startHidden(t, l, how)
			if err := p.family.stop(t.Context()); err != nil || stateOf(hidden) != "T" && stateOf(hidden) != "D" {
				t.Errorf("after a pause it is in state %s: %v", stateOf(hidden), err)
			}
			if err := p.Signal(syscall.SIGCONT); err != nil || stateOf(hidden) == "T" {
				t.Errorf("after SIGCONT it is in state %s: %v", stateOf(hidden), err)
			}
			if err := p.Kill(); err != nil || stateOf(hidden) != "ended" {
				t.Errorf("after a kill it is in state %s: %v", stateOf(hidden), err)
			}
			if state := stateOf(other); state == "ended" || state == "T" {
				t.Errorf("a process of another node is in state %s", state)
			}
			if err := bystander.Kill(); err != nil {
				t.Error(err)
			}
		})
	}
}

// The sweeper acts when its pipe closes, which is also all that it sees of a harness that is killed.
func TestSweeper_EndsWhatTheHarnessLeaves(t *testing.T) {
	l := NewLauncher()
	defer l.Close()
	p, hidden := startHidden(t, l, "(setsid SERVER &)")
	l.sweeper.sweep()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	select {
	case <-p.Exited():
	case <-ctx.Done():
		t.Fatalf("the node still runs, and its daemon is in state %s", stateOf(hidden))
	}
	if state := stateOf(hidden); state != "ended" {
		t.Errorf("the daemon is in state %s", state)
	}
}

func TestFamily_PauseReachesEveryThread(t *testing.T) {
	if _, err := exec.LookPath("gcc"); err != nil {
		t.Skip("needs gcc")
	}
	const source = `
		#include <pthread.h>
		#include <stdio.h>
		#include <unistd.h>
		static pthread_t first, second;
		static volatile int forked;
		static void *work(void *join) {
			if (join) pthread_join(first, 0);
			while (!join && !forked) usleep(1000);
			dprintf(1, "ready thread=%d\n", gettid());
			for (;;) pause();
		}
		int main(int count, char **args) {
			first = pthread_self();
			pthread_create(&second, 0, work, args[1]);
			if (args[1]) pthread_exit(0);
			if (vfork() == 0) for (forked = 1;;) pause();
		}`
	program := filepath.Join(t.TempDir(), "program")
	build := exec.Command("gcc", "-D_GNU_SOURCE", "-pthread", "-xc", "-o", program, "-")
	build.Stdin = strings.NewReader(source)
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	l := NewLauncher()
	defer l.Close()
	for name, args := range map[string][]string{"waits in vfork": nil, "has ended": {"end"}} {
		p, err := StartProcess(l, host.Command{Name: "n1", Dir: t.TempDir(), Program: program, Args: args})
		if err != nil {
			t.Fatal(err)
		}
		fields, readyErr := p.AwaitReady(t.Context())
		thread, err := strconv.Atoi(fields["thread"])
		if err := errors.Join(readyErr, err, p.Pause(t.Context())); err != nil || stateOf(thread) != "T" {
			t.Errorf("the first thread %s: the second is in state %s (%v)", name, stateOf(thread), err)
		}
		if err := p.Kill(); err != nil {
			t.Error(err)
		}
	}
}
