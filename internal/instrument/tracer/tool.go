//go:build linux && amd64

package tracer

import (
	"errors"

	"golang.org/x/sys/unix"
)

// Tool acts on traced threads. All its methods run on the tracer's one thread, and must not wait. The thread that they get is stopped,
// except in Exit, but it can be killed at any time.
type Tool interface {
	// Exec is called before the first instruction of a new program. The thread has a new Process, and is its only one.
	Exec(*Thread)
	// Fork is called before the first instruction of a new process.
	Fork(*Thread)
	// Signal is called before a thread gets a signal. If a tool returns true, the thread does not get it. The signal is 0 if only
	// the tracer has interrupted the thread.
	Signal(*Thread, unix.Signal) (taken bool)
	// Pause is called when a signal such as SIGSTOP has stopped the thread.
	Pause(*Thread)
	// Call is called before a system call for which a seccomp filter has returned SECCOMP_RET_TRACE.
	Call(*Thread)
	// Exit is called when a thread has ended, or has left its Process by exec. It is no longer in Process.Threads.
	Exit(*Thread)
	// Request handles [Tracer.Ask]. The tool calls reply once, now or later.
	Request(body []byte, reply func(any, error))
}

// Idle is a Tool that does nothing. Tools embed it.
type Idle struct{}

func (Idle) Exec(*Thread)                     {}
func (Idle) Fork(*Thread)                     {}
func (Idle) Signal(*Thread, unix.Signal) bool { return false }
func (Idle) Pause(*Thread)                    {}
func (Idle) Call(*Thread)                     {}
func (Idle) Exit(*Thread)                     {}

func (Idle) Request(_ []byte, reply func(any, error)) { reply(nil, errors.ErrUnsupported) }
