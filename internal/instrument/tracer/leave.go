//go:build linux && amd64

package tracer

import "golang.org/x/sys/unix"

// Leave ends the tracing of a thread at its next stop, which it causes, so that another tracer can have it. It returns false for a
// program of [Tracer.Start], which cannot run without its tools.
func (l *Loop) Leave(t *Thread) bool {
	if t.Process.untilExec {
		t.left = func() { l.forget(t) }
		t.Interrupt(nil)
	}
	return t.Process.untilExec
}

// leaves detaches from a stopped thread, if Leave has asked for that.
func (t *Thread) leaves(signal unix.Signal) bool {
	if t.left == nil || t.ended || ptrace(unix.PTRACE_DETACH, t.ID, int(signal)) != nil {
		return false
	}
	t.left()
	return true
}
