package tracer

import (
	"errors"
	"os"
	"os/exec"
	"time"

	"whitewater/internal/base/reexec"
)

// gateName is the name (argv[0]) under which this executable waits for the tracer, and then replaces itself with a program.
const gateName = "whitewater-traced"

// Start calls start, which must start cmd, so that the program is traced from its first instruction. Where that is forbidden the program
// runs all the same, and [Tracer.Refused] says why.
func (t *Tracer) Start(cmd *exec.Cmd, start func() error) error { return t.start(cmd, start, false) }

// StartGuest is like Start, for a program that only visits a node, such as a health check. It shares the node's clock, but no fault aims
// at it.
func (t *Tracer) StartGuest(cmd *exec.Cmd, start func() error) error {
	return t.start(cmd, start, true)
}

func (t *Tracer) start(cmd *exec.Cmd, start func() error, guest bool) error {
	gate, opener, err := os.Pipe()
	if err != nil {
		return err
	}
	defer opener.Close()
	ready, theirs, err := os.Pipe()
	if err != nil {
		return errors.Join(err, gate.Close())
	}
	defer ready.Close()
	restore := reexec.Wrap(cmd, gateName, gate, theirs)
	err = errors.Join(start(), gate.Close(), theirs.Close())
	restore()
	if err != nil {
		return err
	}
	_ = ready.SetReadDeadline(time.Now().Add(t.patience))                                     // a fault may hold the process
	_, _ = ready.Read(make([]byte, 1))                                                        // returns when the other end is closed
	if err := t.Attach(Target{Thread: cmd.Process.Pid, Guest: guest}); err != nil && !guest { // a guest may have run out of time
		t.refused.Store(&err)
	}
	return nil
}
