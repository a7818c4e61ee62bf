package reexec

import (
	"errors"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strconv"
)

// WrapperArgs is the least number of arguments of a helper that [Wrap] starts.
const WrapperArgs = 4

// Wrap changes a command so that it starts a helper with further files. That calls [Unwrap], prepares the process, and replaces itself
// with the program. Of several wrappers, the last runs first. Call restore once the command has started.
func Wrap(cmd *exec.Cmd, helper string, files ...*os.File) (restore func()) {
	path, args, own := cmd.Path, cmd.Args, cmd.ExtraFiles
	cmd.Path, cmd.Args = Self, append([]string{helper, strconv.Itoa(3 + len(own)), strconv.Itoa(deathSignal(cmd)), path}, args...)
	cmd.ExtraFiles = slices.Concat(own, files)
	return func() { cmd.Path, cmd.Args, cmd.ExtraFiles = path, args, own }
}

// Wrapped is the command inside a wrapper.
type Wrapped struct {
	File int // the descriptor of the first file that Wrap was given
	Path string
	Args []string
}

// Unwrap reads the arguments of a wrapper. It binds the caller to its thread, which must then execute the program: the signal for the
// parent's death belongs to a thread, and this need not be the first.
func Unwrap(args []string) (Wrapped, error) {
	runtime.LockOSThread()
	file, err := strconv.Atoi(args[0])
	signal, signalErr := strconv.Atoi(args[1])
	return Wrapped{file, args[2], args[3:]}, errors.Join(err, signalErr, setDeathSignal(signal))
}
