//go:build linux && amd64

package tracer

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"strconv"
	"sync/atomic"
	"syscall"

	"golang.org/x/sys/unix"
)

// tracerName is the name (argv[0]) under which this executable is a tracer.
const tracerName = "whitewater-tracer"

// mainCalled is true once Main has run. Without it, the executable would not know its other names.
var mainCalled atomic.Bool

// Main must be called first in the main function, and in TestMain. In a process that this package has started, it does not return. Every
// tracer has all the tools, so a tool does nothing until it is asked to.
func Main(tools map[string]func(*Loop) Tool) {
	switch {
	case len(os.Args) == 1 && os.Args[0] == tracerName:
		serve(tools)
	case isGate(os.Args):
		fmt.Fprintln(os.Stderr, Exec(self, os.Args))
		os.Exit(127) // as a shell does for a program that it cannot run
	}
	mainCalled.Store(true)
}

func command() (*exec.Cmd, error) {
	if !mainCalled.Load() {
		return nil, fmt.Errorf("%w: diskfault.Main must be called first in the main function", ErrUnsupported)
	}
	return &exec.Cmd{Path: self, Args: []string{tracerName}, SysProcAttr: &unix.SysProcAttr{Setpgid: true}}, nil
}

func deathSignal(cmd *exec.Cmd) int {
	if cmd.SysProcAttr == nil {
		return 0
	}
	return int(cmd.SysProcAttr.Pdeathsig)
}

func isGate(args []string) bool { return len(args) > 4 && args[0] == gateName }

// Exec replaces this process with a program. For a command of [Tracer.Start] it waits for the tracer itself, which saves a launcher one
// start of this executable.
func Exec(path string, args []string) error {
	runtime.LockOSThread()
	_ = unix.Prctl(unix.PR_SET_PTRACER, uintptr(os.Getppid()), 0, 0, 0) // lets the tracer in; only Yama knows this call, and needs it
	if isGate(args) {
		if err := awaitTracer(args[1], args[2]); err != nil {
			return err
		}
		path, args = args[3], args[4:]
	}
	return fmt.Errorf("%s: %w", path, syscall.Exec(path, args, os.Environ()))
}

func awaitTracer(descriptor, deathSignal string) error {
	fd, err := strconv.Atoi(descriptor)
	signal, signalErr := strconv.Atoi(deathSignal) // it belongs to a thread, and this need not be the first
	if err := errors.Join(err, signalErr, unix.Prctl(unix.PR_SET_PDEATHSIG, uintptr(signal), 0, 0, 0)); err != nil {
		return err
	}
	gate := os.NewFile(uintptr(fd), "gate")
	err = unix.Close(fd + 1)
	_, _ = gate.Read(make([]byte, 1)) // returns when the other end is closed
	return errors.Join(err, gate.Close())
}
