//go:build linux

package disk

import (
	"encoding/json"
	"slices"

	"golang.org/x/sys/unix"

	"whitewater/internal/instrument/tracer"
)

const canRepeat = true

// repeater is the tool that makes the kernel repeat an intercepted call after the handler of the signal that has interrupted it.
type repeater struct {
	tracer.Idle
	loop *tracer.Loop
}

func (tool repeater) Signal(t *tracer.Thread, signal unix.Signal) bool {
	const unlessHandled, always = 512, 513 // ERESTARTSYS and ERESTARTNOINTR, which only the kernel and a tracer see
	r, err := t.Registers()
	n := notification{tid: uint32(t.ID), nr: int32(r.Orig_rax), args: [6]uint64{r.Rdi, r.Rsi, r.Rdx, r.R10, r.R8, r.R9}}
	if err != nil || int64(r.Rax) != -unlessHandled || !slices.ContainsFunc(intercepts, func(c call) bool { return c.matches(&n) }) {
		return false
	}
	if !mustWait(&n) {
		r.Rax -= always - unlessHandled
	} else if written, done, err := topUp(&n, t.Disposition(signal) == tracer.Handled); done {
		r.Rax = uint64(written)
	} else if err != nil {
		tool.loop.DifferSlightly("a signal may have failed a write to another user's pipe with EINTR, although it had room")
	}
	_ = t.SetRegisters(&r) // fails only if the thread was killed
	return false
}

// Request takes a thread that the tracer must leave.
func (tool repeater) Request(body []byte, reply func(any, error)) {
	var tid int
	err := json.Unmarshal(body, &tid)
	t := tool.loop.Threads[tid]
	reply(t != nil && tool.loop.Leave(t), err)
}
