//go:build linux && amd64

package clock

import (
	"fmt"
	"unsafe"

	"golang.org/x/sys/unix"
)

// isCutShort reports whether a call that should wait for all its bytes has ended after a part of them.
func (c *call) isCutShort() bool {
	return int64(c.Rax) > 0 && c.Rax < c.awaitedBytes() &&
		numberAfter(fmt.Sprintf("/proc/%d/fdinfo/%d", c.thread.ID, int32(*c.arg(0))), "flags:")&unix.O_NONBLOCK == 0
}

// awaitedBytes returns how many bytes a call moves before it returns, if its descriptor blocks; 0 if it need not move all.
func (c *call) awaitedBytes() uint64 {
	sends := func(flags int) bool { return *c.arg(flags)&unix.MSG_DONTWAIT == 0 }
	receives := func(flags int) bool { return *c.arg(flags)&(unix.MSG_DONTWAIT|unix.MSG_WAITALL) == unix.MSG_WAITALL }
	switch n := c.Orig_rax; {
	case n == unix.SYS_WRITE, n == unix.SYS_SENDTO && sends(3), n == unix.SYS_RECVFROM && receives(3):
		return *c.arg(2)
	case n == unix.SYS_WRITEV:
		return c.vectorBytes(*c.arg(1), *c.arg(2))
	case n == unix.SYS_SENDMSG && sends(2), n == unix.SYS_RECVMSG && receives(2):
		var m unix.Msghdr
		return c.vectorBytes(c.field(*c.arg(1), unsafe.Offsetof(m.Iov)), c.field(*c.arg(1), unsafe.Offsetof(m.Iovlen)))
	}
	return 0
}

func (c *call) vectorBytes(address, parts uint64) (sum uint64) {
	const mostParts = 1024 // IOV_MAX
	for i := range min(parts, mostParts) {
		sum += c.field(address+i*unix.SizeofIovec, unsafe.Offsetof(unix.Iovec{}.Len))
	}
	return sum
}

func (c *call) field(address uint64, offset uintptr) uint64 {
	return uint64(c.word(address + uint64(offset)))
}
