//go:build linux && amd64

package tracer

import (
	"fmt"
	"os"
	"unsafe"

	"golang.org/x/sys/unix"
)

// Process is a traced process, from its fork or exec to its end or next exec.
type Process struct {
	ID      int
	Parent  *Process // the one that has forked it; nil after an exec, and if that one was killed in the fork
	Threads map[int]*Thread
	Guest   bool // see [Tracer.StartGuest]

	untilExec bool
	memory    *os.File
}

// Read copies memory of the process, which need not be stopped.
func (p *Process) Read(address uint64, to []byte) error {
	_, err := p.open().ReadAt(to, int64(address))
	return err
}

// Write changes memory of the process, also its code. The process need not be stopped.
func (p *Process) Write(address uint64, data []byte) error {
	_, err := p.open().WriteAt(data, int64(address))
	return err
}

// open returns the memory. The file stays with this program: after an exec it does not reach the next one.
func (p *Process) open() *os.File {
	if p.memory == nil && len(p.Threads) > 0 {
		p.memory, _ = os.OpenFile(fmt.Sprintf("/proc/%d/mem", p.ID), os.O_RDWR, 0) // the methods of a nil file return an error
	}
	return p.memory
}

// Thread is a traced thread.
type Thread struct {
	ID      int
	Process *Process

	skippedStop       bool // SIGSTOP has come while it was borrowed
	forked            bool // it is the first of its process, and has not run yet
	paused            bool
	held, ended       bool
	stepping, stepped bool   // see Step: until its next stop; ever
	left              func() // see Loop.Leave
	afterCall         func()
	interrupted       []func()

	loan      *loan   // nil: it runs its own code
	borrowers []*loan // wait for a stop between two calls
}

// Registers returns those of a stopped thread.
func (t *Thread) Registers() (r unix.PtraceRegs, err error) {
	err = t.exchange(unix.PTRACE_GETREGS, 0, unsafe.Pointer(&r))
	return r, err
}

// SetRegisters changes those of a stopped thread.
func (t *Thread) SetRegisters(r *unix.PtraceRegs) error {
	return t.exchange(unix.PTRACE_SETREGS, 0, unsafe.Pointer(r))
}

// SignalCode returns si_code in [Tool.Signal], which tells who has sent the signal.
func (t *Thread) SignalCode() (int32, error) {
	var info unix.Siginfo
	err := t.exchange(unix.PTRACE_GETSIGINFO, 0, unsafe.Pointer(&info))
	return info.Code, err
}

// AfterCall, in [Tool.Call], has f called when that system call ends, also if a signal interrupts it. The thread is then stopped.
// In [Tool.Signal], f is called when the next call begins, and can use AfterCall again.
func (t *Thread) AfterCall(f func()) { t.afterCall = f }

// Interrupt stops a running thread for a moment, as a signal without a handler would. f, unless nil, is called at its next stop.
func (t *Thread) Interrupt(f func()) {
	if ptrace(unix.PTRACE_INTERRUPT, t.ID, 0) == nil && f != nil {
		t.interrupted = append(t.interrupted, f)
	}
}

// Step lets a stopped thread run one instruction. f is called at its next stop, which a signal can cause before that instruction.
func (t *Thread) Step(f func()) {
	t.stepping, t.stepped, t.interrupted = true, true, append(t.interrupted, f)
}

// endsStep reports whether Step has caused a signal. Other stops can come before it.
func (t *Thread) endsStep(signal unix.Signal) bool {
	const afterInstruction = 2 // TRAP_TRACE
	if signal != unix.SIGTRAP || !t.stepped {
		return false
	}
	code, _ := t.SignalCode() // fails only if the thread was killed
	return code == afterInstruction
}

// Hold keeps the thread stopped until Release. It is for a [Tool.Signal] that takes the signal.
func (t *Thread) Hold() { t.held = true }

// IsHalted reports whether the thread is held, or stopped by a signal such as SIGSTOP.
func (t *Thread) IsHalted() bool { return t.held || t.paused }

// Release lets a held thread run.
func (t *Thread) Release() {
	if t.held {
		t.held = false
		t.resume(0)
	}
}

func (t *Thread) resume(signal unix.Signal) {
	request := unix.PTRACE_CONT
	if t.afterCall != nil {
		request = unix.PTRACE_SYSCALL
	} else if t.stepping {
		request = unix.PTRACE_SINGLESTEP
	}
	if !t.held && !t.ended && !t.leaves(signal) {
		if len(t.borrowers) > 0 { // any stop uses up an interrupt
			t.Interrupt(nil)
		}
		_ = ptrace(request, t.ID, int(signal)) // fails only if the thread was killed
	}
}

func (t *Thread) signalMask(request int, mask *uint64) error {
	return t.exchange(request, unsafe.Sizeof(*mask), unsafe.Pointer(mask))
}

func (t *Thread) exchange(request int, size uintptr, data unsafe.Pointer) error {
	if t.ended { // after an exec, its id may be that of the new program
		return unix.ESRCH
	}
	if _, _, errno := unix.RawSyscall6(unix.SYS_PTRACE, uintptr(request), uintptr(t.ID), size, uintptr(data), 0, 0); errno != 0 {
		return errno
	}
	return nil
}

func ptrace(request, tid, data int) error {
	if _, _, errno := unix.RawSyscall6(unix.SYS_PTRACE, uintptr(request), uintptr(tid), 0, uintptr(data), 0, 0); errno != 0 {
		return errno
	}
	return nil
}
