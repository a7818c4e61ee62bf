//go:build linux && amd64

package clock

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"golang.org/x/sys/unix"

	"whitewater/internal/instrument/tracer"
)

// No filter stops a read from a socket, although the socket may have a time limit. So on a node that has set such a limit, the tool looks
// before each jump in which calls the threads sleep.

// hide notes that the threads of the node can wait unseen from now on.
func (c *call) hide() {
	if b := c.tool.skips.board; b != nil {
		c.onSuccess(func() { b.Hides.Store(true) })
	}
}

// noteSleepers lets findHidden tell the waits that are older than the skip. Nobody knows when those began.
func (o *tool) noteSleepers() {
	o.skips.asleep = map[*tracer.Thread]string{}
	for _, t := range o.loop.Threads {
		if o.waits[t] == nil && o.skips.board.Hides.Load() {
			o.skips.asleep[t] = procFile(t, "schedstat")
		}
	}
}

func procFile(t *tracer.Thread, name string) string {
	text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/task/%d/%s", t.Process.ID, t.ID, name)) // empty if it has ended
	return string(text)
}

// longestOldWait is the longest time limit for which a skip lets the kernel end an older wait.
const longestOldWait = 5 * time.Second

// findHidden interrupts the waits on sockets, which are then tracked. It returns false if the skip must wait.
func (o *tool) findHidden() (found bool) {
	found = true
	for _, t := range o.loop.Threads {
		if o.waits[t] != nil || t.IsHalted() {
			continue
		}
		limit := o.hiddenLimit(t)
		if limit == 0 {
			continue
		}
		if o.skips.asleep[t] != procFile(t, "schedstat") {
			delete(o.skips.asleep, t)
		} else if limit <= longestOldWait {
			found = false
			continue
		}
		t.Interrupt(nil)
	}
	return found
}

// hiddenLimit returns the time limit of the socket for which a thread waits; 0: none.
func (o *tool) hiddenLimit(t *tracer.Thread) time.Duration {
	var number, fd uint64
	if _, err := fmt.Sscan(procFile(t, "syscall"), &number, &fd); err != nil {
		return 0
	}
	for option, numbers := range socketCalls() {
		if slices.Contains(numbers, number) {
			limit, err := descriptor{t.Process, int(int32(fd))}.timeLimit(option)
			if errors.Is(err, unix.EPERM) || errors.Is(err, unix.ENOSYS) {
				o.loop.Differ("the time limits of sockets are out of the tracer's reach")
			}
			return limit
		}
	}
	return 0
}

// isFresh reports whether a wait that findHidden has interrupted has only just begun.
func (c *call) isFresh() bool {
	_, old := c.tool.skips.asleep[c.thread]
	return c.tool.skips.active && !old
}

// tcpRules has the calls after which a timer of TCP may run that holds a jump back.
func tcpRules() []rule {
	connects, corks := func(c *call) { c.tool.skips.board.Connects.Store(true) }, func(c *call) { c.tool.skips.board.Corks.Store(true) }
	return []rule{
		{unix.SYS_CONNECT, nil, connects},
		{unix.SYS_SOCKET, []test{has(1, unix.SOCK_STREAM)}, connects}, // the disk model may take the call above
		{unix.SYS_SETSOCKOPT, []test{equals(1, unix.IPPROTO_TCP), equals(2, unix.TCP_CORK)}, corks},
		{unix.SYS_SENDTO, []test{has(3, unix.MSG_MORE)}, corks},
		{unix.SYS_SENDMSG, []test{has(2, unix.MSG_MORE)}, corks},
		{unix.SYS_SENDMMSG, []test{has(3, unix.MSG_MORE)}, corks},
		{unix.SYS_SPLICE, []test{has(5, unix.SPLICE_F_MORE)}, corks},
	}
}
