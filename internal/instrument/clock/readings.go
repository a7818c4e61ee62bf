//go:build linux && amd64

package clock

import (
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// now reads a clock as the vDSO does.
func (c *call) now(by id) int64 {
	source, p := by.source(), c.tool.page
	if !c.thread.Process.Guest {
		p.clocks[source].read.Store(p.version.Load())
	}
	if by.isCoarse() {
		return c.setting(by).nodeTick(kernelNow(by) + c.program.ahead[source])
	}
	return c.setting(by).nodeTime(kernelNow(source) + c.program.ahead[source])
}

// reading converts a call that writes the time to an argument.
func (c *call) reading(arg int, by id, unit time.Duration) {
	c.onSuccess(func() { c.store(*c.arg(arg), unit, c.now(by)) })
}

// time converts the call of that name.
func (c *call) time() {
	c.onSuccess(func() {
		c.Rax = uint64(c.now(realtimeCoarse) / 1e9)
		_ = c.thread.Process.Write(*c.arg(0), encode(c.Rax)) // fails for NULL
	})
}

// timex converts the time that NTP's interface reports, and refuses its changes.
func (c *call) timex(arg int) {
	if modes := uint32(c.word(*c.arg(arg))); modes != 0 && modes != unix.ADJ_OFFSET_SS_READ {
		c.setClock()
		return
	}
	c.onSuccess(func() {
		var x unix.Timex
		unit := time.Microsecond
		if c.word(*c.arg(arg)+uint64(unsafe.Offsetof(x.Status)))&unix.STA_NANO != 0 {
			unit = time.Nanosecond
		}
		c.store(*c.arg(arg)+uint64(unsafe.Offsetof(x.Time)), unit, c.now(realtime))
	})
}

// uptime converts the first field of sysinfo: the seconds since the boot, rounded up.
func (c *call) uptime() {
	c.onSuccess(func() { _ = c.thread.Process.Write(*c.arg(0), encode((c.now(boottime)+1e9-1)/1e9)) }) // the kernel has just written there
}

// ticks converts the result of times, which counts from an arbitrary moment.
func (c *call) ticks() {
	const tick = 10 * time.Millisecond
	c.onSuccess(func() {
		own := c.now(monotonic) - c.program.ahead[monotonic]
		if c.tool.firstTick == nil {
			c.tool.firstTick = new(int64(c.Rax) - kernelNow(monotonic)/int64(tick))
		}
		c.Rax = uint64(*c.tool.firstTick + own/int64(tick))
	})
}
