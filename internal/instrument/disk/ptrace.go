//go:build linux && (amd64 || arm64)

package disk

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"golang.org/x/sys/unix"
)

// trace handles the requests of ptrace with which a program begins to trace, as LeakSanitizer does at the exit. A thread can have only one
// tracer, so that of the session leaves it first.
func trace(s *session, n *notification) answer {
	const again, patience = unix.Errno(513), 10 * time.Second // ERESTARTNOINTR
	s.pending.Go(func() {
		target, a := n.tid, proceed
		if n.args[0] != unix.PTRACE_TRACEME {
			target = threadSeenBy(n.tid, uint32(n.args[1]))
		}
		for begin := time.Now(); isOurs(tracerOf(target)) && s.waits(n); time.Sleep(time.Millisecond) {
			if time.Since(begin) > patience || !s.leave(target) {
				if isOurs(tracerOf(target)) {
					s.disk.differ("a program cannot use ptrace while the harness traces it")
				}
				break
			}
			if s.exposure.add(programOf(target)); target == n.tid { // it must leave this call to stop, and then repeats it
				a = answer{errno: again}
				break
			}
		}
		s.send(n.id, a)
	})
	return later
}

// leave reports whether the session's tracer has a thread, and will leave it at its next stop.
func (s *session) leave(tid uint32) (leaves bool) {
	if !s.traces.Load() {
		return false
	}
	t, err := s.tracer()
	return err == nil && t.Ask(repeaterName, tid, &leaves) == nil && leaves
}

// threadSeenBy returns the thread that has an id in the namespace of another thread; 0 if there is none.
func threadSeenBy(viewer, id uint32) uint32 {
	if len(tableOf(viewer, "status").words("NSpid")) < 2 {
		return id
	}
	namespace, _ := os.Readlink(fmt.Sprintf("/proc/%d/ns/pid", viewer)) // fails only if it was killed
	processes, _ := filepath.Glob("/proc/[0-9]*")
	for _, process := range processes {
		if other, err := os.Readlink(process + "/ns/pid"); err != nil || other != namespace {
			continue
		}
		threads, _ := os.ReadDir(process + "/task") // none if it has ended
		for _, thread := range threads {
			if tid, _ := strconv.Atoi(thread.Name()); tableOf(uint32(tid), "status").number("NSpid", 10) == uint64(id) {
				return uint32(tid)
			}
		}
	}
	return 0
}
