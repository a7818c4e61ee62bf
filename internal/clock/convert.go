//go:build linux && amd64

package clock

import (
	"encoding/binary"
	"math"
	"slices"
	"time"

	"golang.org/x/sys/unix"

	"whitewater/internal/tracer"
)

// Results by which the kernel notes that a signal has interrupted a call. If no handler runs, the call goes on.
const (
	restartAnew   = 514 // ERESTARTNOHAND: from its arguments
	restartStored = 516 // ERESTART_RESTARTBLOCK: with the deadline that the kernel has stored
)

// call is a system call that has stopped. An argument that cannot be read or is invalid stays as it is, for the kernel to reject.
type call struct {
	unix.PtraceRegs
	tool    *tool
	thread  *tracer.Thread
	program *program
	atEnd   func() // may change the result in Rax. The arguments are the program's again
}

func (o *tool) Call(t *tracer.Thread) {
	p := o.programs[t.Process]
	if p == nil {
		return
	}
	before, err := t.Registers()
	c := &call{PtraceRegs: before, tool: o, thread: t, program: p}
	i := slices.IndexFunc(o.rules, func(r rule) bool { return r.matches(c) })
	// Without a usable counter, the kernel's vDSO makes a system call. The replacement converts that result.
	if err != nil || i < 0 || before.Rip-p.kernelVDSO < o.kernel.size {
		return
	}
	o.rules[i].convert(c)
	if c.PtraceRegs == before && c.atEnd == nil || t.SetRegisters(&c.PtraceRegs) != nil {
		return
	}
	t.AfterCall(func() {
		after, err := t.Registers()
		if err != nil {
			return
		}
		c.PtraceRegs = before // programs rely on a system call to preserve its arguments
		if c.Rax = after.Rax; c.atEnd != nil {
			c.atEnd()
		}
		_ = t.SetRegisters(&c.PtraceRegs) // fails only if the thread was killed
	})
}

func (c *call) arg(i int) *uint64 {
	return [...]*uint64{&c.Rdi, &c.Rsi, &c.Rdx, &c.R10, &c.R8, &c.R9}[i]
}

// setting returns that of a clock, for times of the kernel as this process sees them.
func (c *call) setting(by id) setting {
	s := c.tool.page.clocks[by.source()].load()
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

// replace points an argument at other times, which it rounds up. The program may share or reuse its own, so these lie on the stack, below
// the part that a function may use without reserving it.
func (c *call) replace(arg int, unit time.Duration, times ...int64) bool {
	const redZone = 128
	for i := range times {
		times[i] += int64(unit) - 1
	}
	address := c.Rsp - redZone - uint64(timeSize*len(times))
	if !c.store(address, unit, times...) {
		return false
	}
	*c.arg(arg) = address
	return true
}

// now reads a clock as the vDSO does.
func (c *call) now(by id) int64 {
	source, p := by.source(), c.tool.page
	p.clocks[source].read.Store(p.version.Load())
	return c.setting(by).nodeTime(kernelNow(source) + c.program.ahead[source])
}

// reading converts a call that writes the time to an argument.
func (c *call) reading(arg int, by id, unit time.Duration) {
	c.atEnd = func() {
		if c.Rax == 0 {
			c.store(*c.arg(arg), unit, c.now(by))
		}
	}
}

// time converts the call of that name.
func (c *call) time() {
	c.atEnd = func() {
		if int64(c.Rax) >= 0 {
			c.Rax = uint64(c.now(realtime) / 1e9)
			_ = c.thread.Process.Write(*c.arg(0), encode(c.Rax)) // fails for NULL
		}
	}
}

// deadline converts the end of a wait. After an interruption the call begins anew, so that it meets the settings of that moment.
func (c *call) deadline(arg int, by id) {
	until, ok := c.load(*c.arg(arg), time.Nanosecond)
	if !ok || !c.replace(arg, time.Nanosecond, max(0, c.setting(by).kernelTime(until))) {
		return
	}
	c.tool.waiting[c.thread] = true
	c.atEnd = func() {
		delete(c.tool.waiting, c.thread)
		if -c.Rax == restartStored {
			c.Rax += restartStored - restartAnew
		}
	}
}

// duration converts the length of a wait, and reports whether it has changed.
func (c *call) duration(arg int, unit time.Duration) bool {
	s := c.setting(monotonic)
	if s.drift == 0 {
		return false
	}
	length, ok := c.load(*c.arg(arg), unit)
	return ok && length > 0 && c.replace(arg, unit, s.kernelSpan(length))
}

// countdown converts a duration that the kernel overwrites with the time that is left.
func (c *call) countdown(arg int, unit time.Duration) {
	if s := c.setting(monotonic); c.duration(arg, unit) {
		replaced := *c.arg(arg)
		c.atEnd = func() { c.convertRest(s, replaced, *c.arg(arg), unit) }
	}
}

// sleep converts a duration. After a signal, the kernel writes the time that is left to the next argument.
func (c *call) sleep(arg int, by id) {
	if s := c.setting(monotonic); by.source() != unmoved && c.duration(arg, time.Nanosecond) {
		c.atEnd = func() {
			if rest := *c.arg(arg + 1); -c.Rax == restartStored {
				c.convertRest(s, rest, rest, time.Nanosecond)
			}
		}
	}
}

func (c *call) convertRest(s setting, from, to uint64, unit time.Duration) {
	if rest, ok := c.load(from, unit); ok {
		c.store(to, unit, s.nodeSpan(rest))
	}
}

// integer converts a duration that is the argument itself, in any unit.
func (c *call) integer(arg int) {
	*c.arg(arg) = uint64(min(c.setting(monotonic).kernelSpan(int64(int32(*c.arg(arg)))), math.MaxInt32))
}
