//go:build linux && amd64

package tracer

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"syscall"

	"whitewater/internal/base/reexec"

	"golang.org/x/sys/unix"
)

// tracerName is the name (argv[0]) under which this executable is a tracer.
const tracerName = "whitewater-tracer"

// Helpers returns the processes that this package starts. Every tracer has all the tools, so a tool does nothing until it is asked to.
func Helpers(tools map[string]func(*Loop) Tool) []reexec.Helper {
	return []reexec.Helper{
		{Name: tracerName, Run: func([]string) error { serve(tools); return nil }},
		{Name: gateName, Args: reexec.WrapperArgs, Run: func([]string) error { return Exec(reexec.Self, os.Args) }, ExitCode: reexec.CannotRun},
	}
}

func command() (*exec.Cmd, error) {
	if !reexec.Knows(tracerName) {
		return nil, fmt.Errorf("%w: diskfault.Main must be called first in the main function", ErrUnsupported)
	}
	return &exec.Cmd{Path: reexec.Self, Args: []string{tracerName}, SysProcAttr: &unix.SysProcAttr{Setpgid: true}}, nil
}

// Exec replaces this process with a program. For a command of [Tracer.Start] it waits for the tracer itself, which saves a launcher one
// start of this executable.
func Exec(path string, args []string) error {
	runtime.LockOSThread()
	_ = unix.Prctl(unix.PR_SET_PTRACER, uintptr(os.Getppid()), 0, 0, 0) // lets the tracer in; only Yama knows this call, and needs it
	if len(args) > reexec.WrapperArgs && args[0] == gateName {
		w, err := reexec.Unwrap(args[1:])
		if err == nil {
			err = awaitTracer(w.File)
		}
		if err != nil {
			return err
		}
		path, args = w.Path, w.Args
	}
	return fmt.Errorf("%s: %w", path, syscall.Exec(path, args, os.Environ()))
}

func awaitTracer(fd int) error {
	gate := os.NewFile(uintptr(fd), "gate")
	err := unix.Close(fd + 1)
	_, _ = gate.Read(make([]byte, 1)) // returns when the other end is closed
	return errors.Join(err, gate.Close())
}
