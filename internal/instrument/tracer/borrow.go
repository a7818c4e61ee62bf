//go:build linux && amd64

package tracer

import (
	"cmp"
	"errors"
	"iter"

	"golang.org/x/sys/unix"
)

// loan is a function that makes system calls in a stopped thread. A fault may hold such a call for long, so the function is a coroutine of
// the loop, which serves other threads and requests meanwhile.
type loan struct {
	use func()
	// instruction is the address of a syscall instruction. If it is 0, one replaces the thread's next, which no other thread may run.
	instruction uint64

	proceed func() (struct{}, bool)
	yield   func(struct{}) bool
	status  unix.WaitStatus // of the stop with which it proceeds
}

// Borrow interrupts a thread, and calls a function that may use [Thread.Syscall]. "instruction" is the address of a syscall instruction.
// A paused thread is borrowed when it continues.
func (t *Thread) Borrow(instruction uint64, use func()) {
	t.borrowers = append(t.borrowers, &loan{use: use, instruction: instruction})
	t.Interrupt(nil)
}

// lend begins a loan. At its end, the thread goes on.
func (t *Thread) lend(l *loan) {
	t.loan = l
	l.proceed, _ = iter.Pull(func(yield func(struct{}) bool) { // it runs to its end, at the latest when the thread ends
		l.yield = yield
		l.use()
		// One more stop shows a pause that has begun, and lets the kernel repeat the call that the loan has interrupted.
		if t.loan = nil; !t.ended && (t.skippedStop || l.instruction != 0) {
			t.Interrupt(nil)
		}
		t.skippedStop = false
		t.resume(0)
	})
	l.proceed()
}

// Syscall makes the thread carry out a system call. It works only in [Tool.Exec] and [Thread.Borrow]. Other methods of the tools can be
// called before it returns.
func (t *Thread) Syscall(number uint64, args ...uint64) (result uint64, err error) {
	saved, err := t.Registers()
	mask, all := uint64(0), ^uint64(0)
	if err := errors.Join(err, t.signalMask(unix.PTRACE_GETSIGMASK, &mask)); err != nil {
		return 0, err
	}
	if code := make([]byte, 2); t.loan.instruction == 0 {
		if err := errors.Join(t.Process.Read(saved.Rip, code), t.Process.Write(saved.Rip, []byte(SyscallInstruction))); err != nil {
			return 0, err
		}
		defer func() { err = errors.Join(err, t.Process.Write(saved.Rip, code)) }()
	}
	defer func() { err = errors.Join(err, t.SetRegisters(&saved), t.signalMask(unix.PTRACE_SETSIGMASK, &mask)) }()
	r, a := saved, [6]uint64{}
	copy(a[:], args)
	r.Rip = cmp.Or(t.loan.instruction, r.Rip)
	r.Rax, r.Rdi, r.Rsi, r.Rdx, r.R10, r.R8, r.R9 = number, a[0], a[1], a[2], a[3], a[4], a[5]
	if err := errors.Join(t.signalMask(unix.PTRACE_SETSIGMASK, &all), t.SetRegisters(&r)); err != nil {
		return 0, err
	}
	const firstRestart, lastRestart, lastErrno = 512, 516, 4095 // after SIGSTOP the kernel repeats the call
	for again := true; again; again = -r.Rax >= firstRestart && -r.Rax <= lastRestart {
		if !t.runToCall(2) {
			return 0, unix.ESRCH
		}
		if r, err = t.Registers(); err != nil {
			return 0, err
		}
	}
	if r.Rax != 0 && -r.Rax <= lastErrno {
		return 0, unix.Errno(-r.Rax)
	}
	return r.Rax, nil
}

// SyscallInstruction is the machine code of that instruction.
const SyscallInstruction = "\x0f\x05"

// runToCall lets a borrowed thread pass so many beginnings and ends of system calls. It returns false if the thread has ended.
func (t *Thread) runToCall(stops int) bool {
	for signal := 0; stops > 0 && !t.ended; {
		_ = ptrace(unix.PTRACE_SYSCALL, t.ID, signal) // if it was killed, the loop says so
		t.loan.yield(struct{}{})
		status := t.loan.status
		switch signal = 0; {
		case status.StopSignal() == callStop:
			stops--
		case eventOf(status) == 0:
			signal = int(status.StopSignal())
		case eventOf(status) == unix.PTRACE_EVENT_STOP:
			t.skippedStop = true
		}
	}
	return !t.ended
}

// openPrivate opens the memory of a new process whose parent has made itself not dumpable, which forbids that to an ordinary user. The
// child lifts the ban for a moment, with the instruction that has forked it.
func (t *Thread) openPrivate(then func()) {
	r, _ := t.Registers() // if it was killed, the calls fail
	t.lend(&loan{instruction: r.Rip - uint64(len(SyscallInstruction)), use: func() {
		if dumpable, err := t.Syscall(unix.SYS_PRCTL, unix.PR_GET_DUMPABLE); err == nil && dumpable != 1 {
			_, _ = t.Syscall(unix.SYS_PRCTL, unix.PR_SET_DUMPABLE, 1) // the tools notice if the memory stays closed
			t.Process.open()
			_, _ = t.Syscall(unix.SYS_PRCTL, unix.PR_SET_DUMPABLE, 0)
		}
		then()
	}})
}
