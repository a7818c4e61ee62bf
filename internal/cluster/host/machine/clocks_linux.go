package machine

import (
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// firstUptime is what a restarted clock shows at first. It is not 0, which programs use for "never".
const firstUptime = time.Second

// restartClocks makes clocks count from now for the processes that Do starts. It changes nothing if the kernel has no time namespaces, or
// is too old to combine them with vfork, which os/exec uses.
func (m *Machine) restartClocks(clocks []Clock) {
	if m.clocks = offsetsFromNow(clocks); m.clocks != "" && m.Do(exec.Command("/bin/sh", "-c", ":").Run) != nil {
		m.clocks = ""
	}
}

// offsetsFromNow returns the lines for timens_offsets with which clocks show firstUptime now.
func offsetsFromNow(clocks []Clock) string {
	own, _ := os.ReadFile("/proc/self/timens_offsets") // without the file there are no time namespaces
	var lines strings.Builder
	for line := range strings.Lines(string(own)) {
		var clock Clock
		var offset, now unix.Timespec
		if _, err := fmt.Sscan(line, &clock, &offset.Sec, &offset.Nsec); err != nil || !slices.Contains(clocks, clock) {
			continue
		}
		if unix.ClockGettime(map[Clock]int32{Uptime: unix.CLOCK_BOOTTIME, Monotonic: unix.CLOCK_MONOTONIC}[clock], &now) == nil {
			offset = unix.NsecToTimespec(offset.Nano() - now.Nano() + firstUptime.Nanoseconds())
			fmt.Fprintln(&lines, clock, offset.Sec, offset.Nsec)
		}
	}
	return lines.String()
}

// enterClocks gives the children of this thread the machine's clocks. A process with several threads cannot join a time namespace, so
// each thread makes its own, with the same offsets.
func (m *Machine) enterClocks() error {
	if m.clocks == "" {
		return nil
	}
	if err := unix.Unshare(unix.CLONE_NEWTIME); err != nil {
		return fmt.Errorf("make a time namespace: %w", err)
	}
	return os.WriteFile(fmt.Sprintf("/proc/%d/timens_offsets", unix.Gettid()), []byte(m.clocks), 0)
}
