package local

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/prometheus/procfs"

	"whitewater/internal/base/plural"
	"whitewater/pkg/chaos/process"
)

// family is a started process and everything that it has started, however that was done. A process belongs to it if it is in the first
// one's process group, has the family's mark in its environment, descends from a member, or was a member at an earlier look. No single
// sign is enough: workers make sessions of their own and overwrite their environment, and daemons leave their parents.
type family struct {
	first int    // id of the started process, and of its group
	mark  string // NAME=value
	init  int    // on a machine, the parent of orphans; those without any mark are members, too. 0: none

	mu    sync.Mutex     // guards known
	known map[int]uint64 // when each member started, by id; the time tells it from a later process with the same id
}

// newFamily must be called before anything waits for the first process.
func newFamily(first int, mark string) *family {
	f := &family{first: first, mark: mark, known: map[int]uint64{}}
	if p, err := procfs.NewProc(first); err == nil { // an exited child keeps its entry until it is waited for
		e, _ := p.Stat() // without its time, older processes are looked at, too
		f.known[first] = e.Starttime
	}
	return f
}

// members returns the processes of the family that have not ended, and remembers them.
func (f *family) members() (alive []procfs.ProcStat) {
	f.mu.Lock()
	defer f.mu.Unlock()
	children := map[int][]procfs.ProcStat{}
	var found []procfs.ProcStat
	all, _ := procfs.AllProcs() // without /proc, only the process group can be reached
	for _, p := range all {
		if f.isUnrelated(p.PID) {
			continue
		}
		started, wasMember := f.known[p.PID]
		switch e, err := p.Stat(); {
		case err != nil || e.Starttime < f.known[f.first]:
		case e.PGRP == f.first || wasMember && started == e.Starttime || f.claims(p, e.PPID):
			found = append(found, e)
		default:
			children[e.PPID] = append(children[e.PPID], e)
		}
	}
	for i := 0; i < len(found); i++ {
		found = append(found, children[found[i].PID]...)
		if e := found[i]; e.State != "Z" && e.State != "X" || e.NumThreads > 1 { // the state is that of the first thread
			f.known[e.PID], alive = e.Starttime, append(alive, e)
		}
	}
	return alive
}

// isUnrelated rules out most processes at a small part of the cost of procfs: the kernel's threads, which have no group, and those
// that are older than the family.
func (f *family) isUnrelated(pid int) bool {
	_, wasMember := f.known[pid]
	if wasMember {
		return false
	}
	if group, err := syscall.Getpgid(pid); err == nil && group == 0 && f.init == 0 {
		return true
	}
	p, err := process.Read(pid)
	return err == nil && p.Start < f.known[f.first]
}

// claims reports whether a process has the family's mark, or is an orphan on its machine that has no other.
func (f *family) claims(p procfs.Proc, parent int) bool {
	environment, _ := p.Environ() // that of another user cannot be read, and is not ours
	variable, _, _ := strings.Cut(f.mark, "=")
	marked := func(entry string) bool { return strings.HasPrefix(entry, variable+"=") }
	return slices.Contains(environment, f.mark) || f.init != 0 && parent == f.init && !slices.ContainsFunc(environment, marked)
}

// signalOutside signals the members outside the first process's group. The caller signals that group, which reaches all in it at once.
func (f *family) signalOutside(members []procfs.ProcStat, sig syscall.Signal) error {
	var errs []error
	for _, e := range members {
		if e.PGRP == f.first {
			continue
		}
		if err := syscall.Kill(e.PID, sig); err != nil && !errors.Is(err, syscall.ESRCH) {
			errs = append(errs, fmt.Errorf("process %d: %w", e.PID, err))
		}
	}
	return errors.Join(errs...)
}

// everyone selects all members.
func everyone(procfs.ProcStat) bool { return true }

// insist signals the selected members again and again until none is left for which done is false. A member may start another just before its signal
// arrives, and the kernel does not report when a signal has taken effect.
func (f *family) insist(ctx context.Context, sig syscall.Signal, selected, done func(procfs.ProcStat) bool) error {
	ticker := time.NewTicker(2 * time.Millisecond)
	defer ticker.Stop()
	for {
		left := 0
		for _, e := range f.members() {
			if !selected(e) {
				continue
			}
			if err := syscall.Kill(e.PID, sig); err != nil && !errors.Is(err, syscall.ESRCH) {
				return fmt.Errorf("%v to process %d: %w", sig, e.PID, err)
			}
			if !done(e) {
				left++
			}
		}
		if left == 0 {
			return nil
		}
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return fmt.Errorf("%s %s not obeyed the signal %q: %w", plural.Count(left, "process"), plural.Agree(left, "has", "have"), sig, ctx.Err())
		}
	}
}

// familyTime is how long the members of a family may take to stop or to end.
const familyTime = 30 * time.Second

// stop returns once no thread of any member can run its program.
func (f *family) stop(ctx context.Context) error { return f.stopSome(ctx, everyone) }

// stopFirst is like stop for the first process alone.
func (f *family) stopFirst(ctx context.Context) error {
	return f.stopSome(ctx, func(e procfs.ProcStat) bool { return e.PID == f.first })
}

func (f *family) stopSome(ctx context.Context, selected func(procfs.ProcStat) bool) error {
	ctx, cancel := context.WithTimeout(ctx, familyTime)
	defer cancel()
	begin := time.Now()
	return f.insist(ctx, syscall.SIGSTOP, selected, func(e procfs.ProcStat) bool {
		return stopThreads(e.PID, e.PID != f.first || time.Since(begin) > callTime)
	})
}

// callTime is how long a pause waits for the first process to leave a system call that no signal interrupts.
const callTime = 100 * time.Millisecond

// stopThreads reports whether all threads of a process are stopped, and signals the others. The signal for the process is not enough: it
// goes to one thread, and stops no other while that waits in the kernel.
//
// With orWaiting, such a thread counts as stopped. It may be waiting for a stopped child, as in vfork, or for a disk that hangs. It has its
// signal, and will not run its program again.
func stopThreads(pid int, orWaiting bool) bool {
	const kernelWorker = 0x4010 // PF_USER_WORKER, PF_IO_WORKER: as for io_uring
	stopped := true
	threads, _ := procfs.AllThreads(pid) // none if it has ended
	for _, thread := range threads {
		if e, err := thread.Stat(); err == nil && !strings.Contains("TtZX", e.State) && e.Flags&kernelWorker == 0 {
			_ = signalThread(pid, thread.PID, syscall.SIGSTOP) // fails only if it has ended
			stopped = stopped && orWaiting && e.State == "D"
		}
	}
	return stopped
}

// end kills the members that are left, and returns once they have ended.
func (f *family) end() error {
	ctx, cancel := context.WithTimeout(context.Background(), familyTime)
	defer cancel()
	return f.insist(ctx, syscall.SIGKILL, everyone, func(procfs.ProcStat) bool { return false })
}

// mayHaveOrphans is false if a process that has ended has surely left none behind. That saves listing all processes.
func (s setting) mayHaveOrphans() bool {
	if !s.flat || s.in == nil {
		return true
	}
	lists, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/children", s.in.Init())) // some kernels have none
	return len(lists) == 0 || slices.ContainsFunc(lists, func(path string) bool {
		children, err := os.ReadFile(path)
		return err != nil || len(children) > 0
	})
}
