//go:build linux && amd64

package clock

import (
	"encoding/binary"
	"slices"
	"time"

	"golang.org/x/sys/unix"

	"whitewater/internal/instrument/tracer"
)

// call is a system call that has stopped. An argument that cannot be read or is invalid stays as it is, for the kernel to reject.
type call struct {
	unix.PtraceRegs
	tool    *tool
	thread  *tracer.Thread
	program *program
	endings []func()
}

func (o *tool) Call(t *tracer.Thread) { o.convert(t, o.rules) }

// stopped returns the call in which a thread has stopped; nil if it was killed.
func (o *tool) stopped(t *tracer.Thread) *call {
	r, err := t.Registers()
	if err != nil {
		return nil
	}
	return &call{PtraceRegs: r, tool: o, thread: t, program: o.programs[t.Process]}
}

// convert applies the first rule that matches the call which a thread begins.
func (o *tool) convert(t *tracer.Thread, rules []rule) {
	c := o.stopped(t)
	// Without a usable counter, the kernel's vDSO makes a system call. The replacement converts that result.
	if c == nil || o.page != nil && (c.program == nil || c.Rip-c.program.kernelVDSO < o.kernel.size) {
		return
	}
	if w := o.waits[t]; w != nil && !w.interrupted { // a resumed call meets the filter after it has been converted
		return
	}
	before := c.PtraceRegs
	if i := slices.IndexFunc(rules, func(r rule) bool { return r.matches(c) }); i >= 0 {
		rules[i].convert(c)
	}
	if c.PtraceRegs == before && c.endings == nil || c.PtraceRegs != before && t.SetRegisters(&c.PtraceRegs) != nil {
		return
	}
	t.AfterCall(func() {
		after, err := t.Registers()
		if err != nil {
			return
		}
		c.PtraceRegs = before // programs rely on a system call to preserve its arguments
		c.Rax = after.Rax
		for _, f := range c.endings {
			f()
		}
		if c.PtraceRegs != after {
			_ = t.SetRegisters(&c.PtraceRegs) // fails only if the thread was killed
		}
	})
}

// atEnd has a function called when the call ends. It may change the result. The arguments are the program's again.
func (c *call) atEnd(f func()) { c.endings = append(c.endings, f) }

// onSuccess is like atEnd, unless the call fails.
func (c *call) onSuccess(f func()) {
	c.atEnd(func() {
		if int64(c.Rax) >= 0 {
			f()
		}
	})
}

func (c *call) errno() unix.Errno   { return unix.Errno(-c.Rax) }
func (c *call) fail(err unix.Errno) { c.Rax = -uint64(err) }

func (c *call) arg(i int) *uint64 {
	return [...]*uint64{&c.Rdi, &c.Rsi, &c.Rdx, &c.R10, &c.R8, &c.R9}[i]
}

// setting returns that of a clock, for times of the kernel as this process sees them.
func (c *call) setting(by id) setting {
	if c.program == nil {
		return setting{}
	}
	s := c.tool.page.setting(by.source())
	s.since += c.program.ahead[by.source()]
	return s
}

// timeSize is the size of a timespec and of a timeval: seconds, and a rest in some unit.
const timeSize = 16

// load reads a time as nanoseconds. It is false for an invalid one, and for one that stands for "never".
func (c *call) load(address uint64, unit time.Duration) (int64, bool) {
	const never = 8e9 // seconds; after lastYear
	var data [timeSize]byte
	err := c.thread.Process.Read(address, data[:])
	seconds, rest := binary.LittleEndian.Uint64(data[:]), binary.LittleEndian.Uint64(data[8:])
	return int64(seconds*1e9 + rest*uint64(unit)), err == nil && seconds < never && rest < uint64(time.Second/unit)
}

func (c *call) store(address uint64, unit time.Duration, times ...int64) bool {
	var words []int64
	for _, t := range times {
		words = append(words, t/1e9, t%1e9/int64(unit))
	}
	return c.thread.Process.Write(address, encode(words)) == nil
}

// replace points an argument at other times, which it rounds up. The program may share or reuse its own, so these are copies.
func (c *call) replace(arg int, unit time.Duration, times ...int64) bool {
	for i := range times {
		times[i] += int64(unit) - 1
	}
	address := c.scratch(len(times))
	if !c.store(address, unit, times...) {
		return false
	}
	*c.arg(arg) = address
	return true
}

// scratch returns room for some times on the stack, below the part that a function may use without reserving it.
func (c *call) scratch(times int) uint64 {
	const redZone = 128
	return c.Rsp - redZone - uint64(timeSize*times)
}

// word reads a number; 0 if it cannot.
func (c *call) word(address uint64) int64 {
	var data [8]byte
	_ = c.thread.Process.Read(address, data[:])
	return int64(binary.LittleEndian.Uint64(data[:]))
}
