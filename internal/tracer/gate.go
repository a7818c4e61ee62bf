package tracer

import (
	"errors"
	"os"
	"os/exec"
	"slices"
	"strconv"
)

// gateName is the name (argv[0]) under which this executable waits for the tracer, and then replaces itself with a program.
const gateName = "whitewater-traced"

const self = "/proc/self/exe"

// Start calls start, which must start cmd, so that the program is traced from its first instruction. Where that is forbidden the program
// runs all the same, and [Tracer.Refused] says why.
func (t *Tracer) Start(cmd *exec.Cmd, start func() error) error {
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
	path, args, files := cmd.Path, cmd.Args, cmd.ExtraFiles
	cmd.Path, cmd.Args = self, append([]string{gateName, strconv.Itoa(3 + len(files)), strconv.Itoa(deathSignal(cmd)), path}, args...)
	cmd.ExtraFiles = append(slices.Clip(files), gate, theirs)
	err = errors.Join(start(), gate.Close(), theirs.Close())
	cmd.Path, cmd.Args, cmd.ExtraFiles = path, args, files
	if err != nil {
		return err
	}
	_, _ = ready.Read(make([]byte, 1)) // returns when the other end is closed
	if err := t.Attach(Target{Thread: cmd.Process.Pid}); err != nil {
		t.refused.Store(&err)
	}
	return nil
}
