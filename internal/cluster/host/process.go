package host

import (
	"cmp"
	"context"
	"syscall"

	"whitewater/internal/evidence/crash"
	"whitewater/internal/instrument/disk"
	"whitewater/internal/instrument/tracer"
)

// Command is a program to start.
type Command struct {
	Name    string // name of the process in error messages
	Dir     string // the working directory; on a host, "" is the node's folder, or the working folder of its image
	Logs    string // stands in front of the names of both logs, stdout.log and stderr.log
	Program string
	Args    []string
	Env     []string          // NAME=value, added to the harness's own environment
	Ready   func(string) bool // recognises the line of output that AwaitReady waits for; nil: one that begins with "ready "
	Disk    *disk.Disk        // injects disk faults; nil: no faults
	Tracer  *tracer.Tracer    // traces it; nil: none
	Guest   bool              // see [tracer.Tracer.StartGuest]
	Ports   []string          // the names of the node's ports on which it listens
	Main    bool              // it is the node's main process, and owns those that nothing else claims
}

// Process is a started program with everything that it starts. Signals do nothing once it has ended.
type Process interface {
	// AwaitReady waits for the ready line and returns its fields, for example rpc and http.
	AwaitReady(ctx context.Context) (map[string]string, error)
	// Signal sends a signal to all its processes, but SIGTERM as SignalGroup does.
	Signal(syscall.Signal) error
	// SignalGroup leaves out those that have left its process group, because a server ends its workers in its own order.
	SignalGroup(syscall.Signal) error
	// Aim looks for all its processes, which takes time, and returns what signals them at once.
	Aim() func(syscall.Signal) error
	// Pause returns once the kernel has stopped all its processes. SIGCONT continues them.
	Pause(ctx context.Context) error
	// PauseAlone is like Pause for the first process only. Its children go on.
	PauseAlone(ctx context.Context) error
	// Kill ends all its processes with SIGKILL and waits for the exit.
	Kill() error
	// Exited returns a channel that is closed once all its processes have ended and their output is in the logs.
	Exited() <-chan struct{}
	HasExited() bool
	// End waits for the exit and describes it.
	End() End
	// Pid and Members return the ids, as the harness sees them, of the first process and of all that are left.
	Pid() int
	Members() []int
}

// End is how a process has ended.
type End struct {
	// Its Text is the exit status or signal, and the cause in the output, such as a panic; without a known cause, the last line of each
	// output. It names no node.
	crash.Exit

	Signal syscall.Signal // that has ended it; 0: none

	Code int    // -1 after a signal
	Last string // the last few lines of each output

	// AtStart replaces Exit for a process that was never ready. Without a known cause, it quotes [crash.CauseLine] of each output.
	AtStart crash.Exit

	Crashed     bool // it has ended with a panic, a failed assertion, a runtime error, a sanitizer's report, or a signal such as SIGSEGV
	Accident    bool // it has crashed as no program does on purpose
	OutOfMemory bool // the kernel has killed it for lack of memory
	PortInUse   bool // its last words are about a port in use
	PortLost    bool // it says that a port is in use which the host has chosen, so another program has taken it
}

// ShellCode returns the exit code as a shell reports it: after a signal, 128 more than its number.
func (e End) ShellCode() int {
	if e.Signal != 0 {
		return 128 + int(e.Signal)
	}
	return e.Code
}

// Err returns the end as an error that names a node.
func (e End) Err(node string) error {
	e.Node = node
	return &e.Exit
}

// StartErr is like Err, for a process that was never ready.
func (e End) StartErr(node string) error {
	e.Exit = cmp.Or(e.AtStart, e.Exit)
	return e.Err(node)
}
