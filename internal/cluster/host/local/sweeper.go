package local

import (
	"crypto/rand"
	"fmt"
	"io"
	"os/exec"
	"regexp"
	"sync"
	"sync/atomic"
	"syscall"
)

// sweepScript waits for the end of its input. Then it kills every process with the variable $1 in its environment, and the groups that
// those lead. It looks again, because one may have started another meanwhile.
const sweepScript = `read -r _
for round in 1 2 3; do
	files=$(grep -lsz "^$1=" /proc/[0-9]*/environ)
	[ -n "$files" ] || break
	for file in $files; do
		id=${file#/proc/}; id=${id%/environ}
		kill -9 "-$id" "$id"
	done
done`

// sweeper ends the processes that the nodes have started, even if the harness is killed. The parent-death signal reaches only the
// harness's own children. So a shell waits on a pipe that the kernel closes when the harness ends.
type sweeper struct {
	variable string // in the environment of everything that the launcher starts
	marks    atomic.Int64
	sweep    func() // makes the shell act now, and waits for it
	err      error  // why the shell did not start
}

func startSweeper() *sweeper {
	s := &sweeper{variable: "WHITEWATER_" + rand.Text()[:12], sweep: func() {}}
	cmd := exec.Command("/bin/sh", "-c", sweepScript, "sweeper", s.variable)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // signals for the harness's group or terminal must not reach it
	var pipe io.Closer
	if pipe, s.err = cmd.StdinPipe(); s.err == nil {
		s.err = cmd.Start()
	}
	if s.err != nil {
		s.err = fmt.Errorf("start the shell that ends the nodes' processes: %w", s.err)
		return s
	}
	s.sweep = sync.OnceFunc(func() {
		_ = pipe.Close() // nothing was written
		_ = cmd.Wait()   // the exit code only says whether the last kill found a group
	})
	return s
}

var anyMark = regexp.MustCompile(`^WHITEWATER_[A-Z2-7]{12}=\d+$`)

// IsMark reports whether an entry of an environment is one by which a launcher knows its processes. They must keep it.
func IsMark(variable string) bool { return anyMark.MatchString(variable) }

// newMark returns the entry of the environment by which one started process and its descendants are known.
func (s *sweeper) newMark() string { return fmt.Sprintf("%s=%d", s.variable, s.marks.Add(1)) }
