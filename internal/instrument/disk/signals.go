//go:build linux && (amd64 || arm64)

package disk

import (
	"encoding/binary"
	"os"

	"golang.org/x/sys/unix"

	"whitewater/internal/instrument/tracer"
)

// A signal can interrupt an intercepted call until the notification has been received. If its handler lacks SA_RESTART, the call then fails
// with EINTR, which no call on a file does on Linux. Adding SA_RESTART would change what the signal does to other calls. So a process that
// sets such a handler gets a tracer, which sees each signal first and makes the kernel repeat the call.

// repeaterName is the name of the tool that does so.
const repeaterName = "repeat"

// setsAction returns the conditions for rt_sigaction. It leaves out the signals that come from a thread's own instruction.
func setsAction() []condition {
	all := []condition{{arg: 1, bits: ^uint32(0)}}
	for _, signal := range []unix.Signal{unix.SIGSEGV, unix.SIGBUS, unix.SIGFPE, unix.SIGILL, unix.SIGTRAP, unix.SIGSYS} {
		all = append(all, condition{arg: 0, bits: uint32(signal), same: true, none: true})
	}
	return all
}

// setAction handles rt_sigaction.
func setAction(s *session, n *notification) answer {
	const ignore, restart = 1, 0x10000000 // SIG_IGN, SA_RESTART
	var action [16]byte                   // handler, flags
	_, err := n.read(n.args[1], action[:])
	harmless := binary.NativeEndian.Uint64(action[:]) <= ignore || binary.NativeEndian.Uint64(action[8:])&restart != 0
	if err == nil && harmless || isOurs(tracerOf(n.tid)) {
		return proceed
	}
	program := programOf(n.tid)
	if err != nil || !canRepeat {
		s.exposure.add(program)
		return proceed
	}
	s.pending.Go(func() {
		t, err := s.tracer()
		if err == nil {
			err = t.Attach(tracer.Target{Thread: int(n.tid), UntilExec: true}) // after an exec its handlers are gone
		}
		if err == nil {
			s.traces.Store(true)
		} else if s.waits(n) {
			s.exposure.add(program)
		}
		s.send(n.id, proceed)
	})
	return later
}

// isOurs reports whether a tracer is one of the harness, and not a part of the program.
func isOurs(tracer uint32) bool {
	return tracer != 0 && programOf(tracer) == programOf(uint32(os.Getpid()))
}

// startTracer starts a tracer that ends with the session's processes.
func (s *session) startTracer() (*tracer.Tracer, error) {
	t, err := tracer.New()
	if err != nil {
		return nil, err
	}
	t.OnDifference(func(d tracer.Difference) { s.disk.report(d.Record("")) })
	go t.Guard(s.disk.Interrupted)
	s.pending.Go(func() {
		<-s.gone
		_ = t.Close() // an early end was reported as a difference
	})
	return t, nil
}
