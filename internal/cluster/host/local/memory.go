package local

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// oomWords stand in the text of an exit that the kernel has caused.
const oomWords = " (the kernel killed it for lack of memory: run less at once, or allow more memory)"

// oomMemory is how many seconds a kill may precede the exit that it explains. A large process takes time to end.
const oomMemory = 5

// oomKills returns a number that rises whenever the kernel kills a process for lack of memory. It adds the counters of the whole machine
// and of this process's control group, because a container may hide either. "root" is the root of the file system.
func oomKills(root string) (kills uint64) {
	files := []string{"proc/vmstat", "sys/fs/cgroup/memory.events", "sys/fs/cgroup/memory/memory.oom_control"}
	groups, _ := os.ReadFile(filepath.Join(root, "proc/self/cgroup")) // without it, the other counters are left
	for line := range strings.Lines(string(groups)) {
		if group, ok := strings.CutPrefix(strings.TrimSpace(line), "0::"); ok {
			files = append(files, filepath.Join("sys/fs/cgroup", group, "memory.events"))
		} else if _, group, ok := strings.Cut(strings.TrimSpace(line), ":memory:"); ok {
			files = append(files, filepath.Join("sys/fs/cgroup/memory", group, "memory.oom_control"))
		}
	}
	for _, file := range files {
		text, _ := os.ReadFile(filepath.Join(root, file)) // no machine has all of them
		for line := range strings.Lines(string(text)) {
			if value, ok := strings.CutPrefix(line, "oom_kill "); ok {
				n, _ := strconv.ParseUint(strings.TrimSpace(value), 10, 64)
				kills += n
			}
		}
	}
	return kills
}

// watchMemory returns a function that ends the watch, and reports whether the counter of kills has risen in the last seconds.
func watchMemory(kills func() uint64) (stop func() bool) {
	recent, done, oldest := []uint64{kills()}, make(chan struct{}), make(chan uint64)
	go func() {
		ticker := time.NewTicker(time.Second)
		defer ticker.Stop()
		for {
			select {
			case <-ticker.C:
				recent = append(recent[max(0, len(recent)-oomMemory):], kills())
			case <-done:
				oldest <- recent[0]
				return
			}
		}
	}()
	return func() bool {
		close(done)
		return kills() > <-oldest
	}
}

// diedOfKill reports whether SIGKILL has ended a process, or the child of a shell, which then exits with 128 and the signal's number.
func diedOfKill(state *os.ProcessState) bool {
	return diedOf(state, syscall.SIGKILL) || state.ExitCode() == 128+int(syscall.SIGKILL)
}
