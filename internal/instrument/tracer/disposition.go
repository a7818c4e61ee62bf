//go:build linux && amd64

package tracer

import (
	"fmt"
	"os"
	"slices"
	"strings"

	"golang.org/x/sys/unix"
)

// Disposition is what a signal does to a process.
type Disposition int

// The dispositions.
const (
	Ignored Disposition = iota // Linux discards such a signal at once, unless the process is traced
	Handled
	EndsOrPauses
)

// Disposition returns what a signal would do now.
func (t *Thread) Disposition(signal unix.Signal) Disposition {
	if signal == 0 {
		return Ignored
	}
	text := t.status()
	listed := func(key string) bool {
		var set uint64
		_, rest, _ := strings.Cut(text, key)
		_, _ = fmt.Sscanf(rest, "%x", &set)
		return set&(1<<(signal-1)) != 0
	}
	switch {
	case listed("\nSigCgt:\t"):
		return Handled
	case listed("\nSigIgn:\t"), slices.Contains([]unix.Signal{unix.SIGCHLD, unix.SIGCONT, unix.SIGURG, unix.SIGWINCH}, signal):
		return Ignored
	case signal != unix.SIGSTOP && isProcessOne(text):
		return Ignored
	}
	return EndsOrPauses
}

// status returns the text of /proc/TID/status; "" if the thread has ended.
func (t *Thread) status() string {
	text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", t.ID))
	return string(text)
}

// isProcessOne reports whether a status is that of the first process of a namespace. Linux discards the signals that it does not handle.
func isProcessOne(status string) bool {
	_, rest, _ := strings.Cut(status, "\nNStgid:")
	ids, _, _ := strings.Cut(rest, "\n")
	return strings.HasSuffix(ids, "\t1")
}

// letCrash leaves a thread of process 1 that has caused a fault, and has no handler for it. Linux does not let that process die of a fault
// while it is traced, so it would repeat the instruction for ever. Now it repeats it once.
func (l *Loop) letCrash(t *Thread, signal unix.Signal) {
	var passed uint64 // bytes of the instruction, if the signal comes after it
	switch signal {
	case unix.SIGSEGV, unix.SIGBUS, unix.SIGILL, unix.SIGFPE:
	case unix.SIGTRAP:
		passed = 1
	case unix.SIGSYS:
		passed = uint64(len(SyscallInstruction))
	default:
		return
	}
	code, _ := t.SignalCode() // fails only if the thread was killed
	if sent := code <= 0; sent || !isProcessOne(t.status()) || t.Disposition(signal) == Handled {
		return
	}
	if r, err := t.Registers(); err == nil {
		r.Rip -= passed
		_ = t.SetRegisters(&r) // fails only if the thread was killed
	}
	t.left = func() { l.forget(t) }
}
