//go:build linux && (amd64 || arm64)

package diskfault

import (
	"fmt"
	"os"
	"strings"

	"golang.org/x/sys/unix"

	"whitewater/internal/tracer"
)

// A signal can interrupt an intercepted call until the notification has been received. If its handler lacks SA_RESTART, the call then fails
// with EINTR, which no call on a file does on Linux. Adding SA_RESTART would change what the signal does to other calls. So a process that
// sets such a handler gets a tracer, which sees each signal first and makes the kernel repeat the call.

// setsAction returns the conditions for rt_sigaction. It leaves out the signals that come from a thread's own instruction, and those from a
// terminal, for which every shell has a handler.
func setsAction() []condition {
	all := []condition{{arg: 1, bits: ^uint32(0)}}
	for _, signal := range []unix.Signal{
		unix.SIGSEGV, unix.SIGBUS, unix.SIGFPE, unix.SIGILL, unix.SIGTRAP, unix.SIGSYS, unix.SIGABRT,
		unix.SIGINT, unix.SIGQUIT, unix.SIGTSTP, unix.SIGTTIN, unix.SIGTTOU, unix.SIGWINCH,
	} {
		all = append(all, condition{arg: 0, bits: uint32(signal), same: true, none: true})
	}
	return all
}

// setAction handles rt_sigaction.
func setAction(s *session, n *notification) answer {
	const ignore, restart = 1, 0x10000000 // SIG_IGN, SA_RESTART
	if !canRepeat || s.word(n, n.args[1]+8)&restart != 0 || s.word(n, n.args[1]) <= ignore {
		return proceed
	}
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", n.tid))
	if err != nil || !strings.Contains(string(status), "\nTracerPid:\t0\n") || s.untraceable.Load() {
		return proceed
	}
	s.pending.Go(func() {
		t, err := s.tracer()
		if err == nil {
			err = t.Attach(tracer.Target{Thread: int(n.tid), UntilExec: true}) // after an exec its handlers are gone
		}
		if s.send(n.id, proceed) && err != nil {
			s.untraceable.Store(true)
		}
	})
	return later
}

// startTracer starts a tracer that ends with the session's processes.
func (s *session) startTracer() (*tracer.Tracer, error) {
	t, err := tracer.New()
	if err == nil {
		s.pending.Go(func() {
			<-s.gone
			_ = t.Close() // the processes run on without this tracer
		})
	}
	return t, err
}
