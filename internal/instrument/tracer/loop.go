//go:build linux && amd64

package tracer

import (
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"

	"golang.org/x/sys/unix"
)

// Loop is the tracer's thread, as tools see it.
type Loop struct {
	Threads map[int]*Thread // by id; tools only read it

	processes map[int]*Process
	tools     []Tool
	thread    int
	jobs      chan func()

	beforeSleep, afterSleep func()

	differences chan Difference
	reported    map[string]bool
}

// callStop is the signal of a stop at the beginning or the end of a system call.
const callStop = unix.SIGTRAP | 0x80

func eventOf(status unix.WaitStatus) int { return int(status >> 16) }

func (l *Loop) run() {
	for {
		for len(l.jobs) > 0 {
			(<-l.jobs)()
		}
		var status unix.WaitStatus
		switch tid, err := l.sleep(&status); {
		case err != nil:
		case !status.Stopped():
			l.forget(l.Threads[tid])
		case eventOf(status) == unix.PTRACE_EVENT_EXEC:
			l.exec(tid)
		default:
			l.stopped(l.adopt(tid, statusOf), status)
		}
	}
}

// AroundSleep has two functions called whenever the loop waits. Another process can end that wait with [WakeSignal].
func (l *Loop) AroundSleep(before, after func()) { l.beforeSleep, l.afterSleep = before, after }

// sleep waits for a stop or a job.
func (l *Loop) sleep(status *unix.WaitStatus) (tid int, err error) {
	l.beforeSleep()
	job := func() {}
	if tid, err = unix.Wait4(-1, status, unix.WALL, nil); err != nil && !errors.Is(err, unix.EINTR) { // nothing is traced
		job = <-l.jobs
	}
	l.afterSleep()
	job()
	return tid, err
}

func (l *Loop) stopped(t *Thread, status unix.WaitStatus) {
	if t.paused = false; t.loan != nil {
		t.loan.status = status
		t.loan.proceed()
		return
	}
	if t.forked {
		if t.forked = false; t.Process.open() == nil && eventOf(status) == unix.PTRACE_EVENT_STOP { // before it can forbid that itself
			t.openPrivate(func() { l.eachLiving(Tool.Fork, t) })
			return
		}
		l.each(Tool.Fork, t)
	}
	waiting := t.interrupted
	t.interrupted, t.stepping = nil, false
	for _, f := range waiting {
		f()
	}
	var deliver unix.Signal
	switch signal := status.StopSignal(); eventOf(status) {
	case 0:
		deliver = l.signal(t, signal)
	case unix.PTRACE_EVENT_SECCOMP:
		l.each(Tool.Call, t)
	case unix.PTRACE_EVENT_FORK, unix.PTRACE_EVENT_VFORK, unix.PTRACE_EVENT_CLONE:
		child, _ := unix.PtraceGetEventMsg(t.ID)
		if s := statusOf(int(child)); s.tracer != 0 { // otherwise it has already ended
			l.adopt(int(child), func(int) threadStatus { return s })
		}
	case unix.PTRACE_EVENT_STOP:
		if signal != unix.SIGTRAP && t.left == nil {
			t.paused = true
			l.each(Tool.Pause, t)
			_ = ptrace(unix.PTRACE_LISTEN, t.ID, 0) // it stays stopped until SIGCONT
			return
		}
		if len(t.borrowers) > 0 {
			next := t.borrowers[0]
			t.borrowers = t.borrowers[1:]
			t.lend(next)
			return
		}
		l.signal(t, 0)
	}
	t.resume(deliver)
}

// signal returns the signal that a thread gets; 0 for none.
func (l *Loop) signal(t *Thread, signal unix.Signal) unix.Signal {
	if signal == callStop {
		if f := t.afterCall; f != nil {
			t.afterCall = nil
			f()
		}
		return 0
	}
	if t.endsStep(signal) {
		return 0
	}
	for _, tool := range l.tools {
		if tool.Signal(t, signal) {
			return 0
		}
	}
	l.letCrash(t, signal)
	return signal
}

func (l *Loop) each(call func(Tool, *Thread), t *Thread) {
	for _, tool := range l.tools {
		call(tool, t)
	}
}

// eachLiving is like each, for a thread that can end in between.
func (l *Loop) eachLiving(call func(Tool, *Thread), t *Thread) {
	for _, tool := range l.tools {
		if !t.ended {
			call(tool, t)
		}
	}
}

// exec replaces a process. Whichever thread has made the call, it now has the id of the process.
func (l *Loop) exec(pid int) {
	old := l.adopt(pid, statusOf).Process
	for _, t := range old.Threads {
		l.forget(t)
	}
	if old.untilExec {
		_ = ptrace(unix.PTRACE_DETACH, pid, 0) // fails only if it was killed
		return
	}
	t := l.adopt(pid, func(int) threadStatus { return threadStatus{process: pid} })
	t.forked, t.Process.Guest = false, old.Guest
	t.Process.open()
	t.lend(&loan{use: func() {
		t.runToCall(1) // the end of execve would overwrite a register
		l.eachLiving(Tool.Exec, t)
	}})
}

// adopt returns a thread, which may be new. Its first stop can come before or after the event of its parent.
func (l *Loop) adopt(tid int, status func(int) threadStatus) *Thread {
	if t := l.Threads[tid]; t != nil {
		return t
	}
	s := status(tid)
	t := &Thread{ID: tid, Process: l.processes[s.process]}
	if t.Process == nil {
		parent := l.processes[s.parent]
		t.Process = &Process{ID: s.process, Parent: parent, Threads: map[int]*Thread{}, untilExec: parent != nil && parent.untilExec}
		t.forked, t.Process.Guest, l.processes[s.process] = true, parent != nil && parent.Guest, t.Process
	}
	l.Threads[tid], t.Process.Threads[tid] = t, t
	return t
}

func (l *Loop) forget(t *Thread) {
	if t == nil {
		return
	}
	if t.ended = true; t.loan != nil {
		t.loan.proceed()
	}
	delete(l.Threads, t.ID)
	delete(t.Process.Threads, t.ID)
	l.each(Tool.Exit, t)
	if p := t.Process; len(p.Threads) == 0 {
		delete(l.processes, p.ID)
		_ = p.memory.Close() // it buffers nothing
		p.Parent = nil
	}
}

// attach begins to trace all threads of a process.
func (l *Loop) attach(target Target) error {
	options := unix.PTRACE_O_TRACECLONE | unix.PTRACE_O_TRACEFORK | unix.PTRACE_O_TRACEVFORK | unix.PTRACE_O_TRACEEXEC |
		unix.PTRACE_O_TRACESECCOMP | unix.PTRACE_O_TRACESYSGOOD
	if !target.UntilExec { // with breakpoints and no tracer, it would seem to crash by itself
		options |= unix.PTRACE_O_EXITKILL
	}
	refusal := error(unix.ESRCH)
	for more := true; more; { // a thread that is not traced yet may start another
		more = false
		threads, _ := os.ReadDir(fmt.Sprintf("/proc/%d/task", target.Thread)) // none if the process has ended
		for _, entry := range threads {
			tid, _ := strconv.Atoi(entry.Name())
			if err := ptrace(unix.PTRACE_SEIZE, tid, options); err != nil {
				refusal = err
				continue
			}
			t := l.adopt(tid, statusOf)
			t.forked, t.Process.untilExec, t.Process.Guest, more = false, target.UntilExec, target.Guest, true
		}
	}
	if l.Threads[target.Thread] == nil {
		return fmt.Errorf("ptrace: %w; a sandbox, a debugger or kernel.yama.ptrace_scope can forbid it", refusal)
	}
	return nil
}

// threadStatus has ids from /proc/TID/status.
type threadStatus struct{ process, parent, tracer int }

func statusOf(tid int) threadStatus {
	text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", tid)) // empty if it has ended
	s := threadStatus{process: tid}
	for key, id := range map[string]*int{"\nTgid:": &s.process, "\nPPid:": &s.parent, "\nTracerPid:": &s.tracer} {
		_, rest, _ := strings.Cut(string(text), key)
		_, _ = fmt.Sscan(rest, id)
	}
	return s
}
