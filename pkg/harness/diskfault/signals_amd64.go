//go:build linux

package diskfault

import (
	"fmt"
	"slices"

	"golang.org/x/sys/unix"

	"whitewater/internal/tracer"
)

const canRepeat = true

// repeater is the tool that makes the kernel repeat an intercepted call after the handler of the signal that has interrupted it.
type repeater struct{ tracer.Idle }

func (repeater) Signal(t *tracer.Thread, _ unix.Signal) bool {
	const unlessHandled, always = 512, 513 // ERESTARTSYS and ERESTARTNOINTR, which only the kernel and a tracer see
	r, err := t.Registers()
	n := notification{tid: uint32(t.ID), nr: int32(r.Orig_rax), args: [6]uint64{r.Rdi, r.Rsi, r.Rdx, r.R10, r.R8, r.R9}}
	if err == nil && int64(r.Rax) == -unlessHandled && neverInterrupted(&n) {
		r.Rax -= always - unlessHandled
		_ = t.SetRegisters(&r) // fails only if the thread was killed
	}
	return false
}

// neverInterrupted reports whether only the filter can have let a signal interrupt a call. Linux itself interrupts calls that wait for a
// pipe, a socket or a terminal.
func neverInterrupted(n *notification) bool {
	var descriptors []int
	switch n.nr {
	case unix.SYS_WRITE, unix.SYS_WRITEV, unix.SYS_PWRITEV2, unix.SYS_SENDFILE, unix.SYS_CONNECT:
		descriptors = []int{0}
	case unix.SYS_SPLICE:
		descriptors = []int{0, 2}
	}
	for _, arg := range descriptors {
		f := openFile{link: fmt.Sprintf("/proc/%d/fd/%d", n.tid, int32(n.args[arg]))}
		if _, flags := f.position(); unix.Stat(f.link, &f.Stat_t) == nil && !isRegular(&f.Stat_t) && flags&unix.O_NONBLOCK == 0 {
			return false
		}
	}
	return slices.ContainsFunc(intercepts, func(c call) bool { return c.matches(n) })
}
