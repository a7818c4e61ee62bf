package local

import (
	"errors"
	"fmt"
	"os/exec"
	"runtime"
	"syscall"

	"whitewater/internal/cluster/host"
)

// errLauncherClosed is returned by Launcher.start after Close.
var errLauncherClosed = errors.New("launcher is closed")

// Launcher starts child processes that the kernel kills when the harness ends, even if the harness crashes.
//
// It uses the parent-death signal. The kernel sends that signal when the thread that started the child ends, even if the parent process
// still runs. So one goroutine starts all children and stays locked to its thread.
type Launcher struct {
	sweeper  *sweeper
	pipes    *pipes
	requests chan launch
	quit     chan struct{}
	done     chan struct{}
}

type launch struct {
	start  func() error
	result chan error
}

// NewLauncher returns a Launcher whose goroutine runs until Close.
func NewLauncher() *Launcher {
	l := &Launcher{pipes: &pipes{}, sweeper: startSweeper(), requests: make(chan launch), quit: make(chan struct{}), done: make(chan struct{})}
	go l.run()
	return l
}

func (l *Launcher) run() {
	defer close(l.done)
	runtime.LockOSThread() // without an unlock, the thread ends with the goroutine
	for {
		select {
		case r := <-l.requests:
			r.result <- r.start()
		case <-l.quit:
			return
		}
	}
}

// setting is where and as whom a command runs. The zero value is the harness's own namespaces and user.
type setting struct {
	logs     host.Folder
	in       Namespaces
	session  *Session // nil: it only gets a process group
	ordinary bool     // it must not run as root, and owns the folder of its logs
	flat     bool     // see Config.Flat
	ports    loan
	adjust   func(*syscall.SysProcAttr) // may be nil
}

// Start starts a command that ends when the launcher or the harness ends.
//
// Deprecated: Use a host, or [StartProcess].
func (l *Launcher) Start(cmd *exec.Cmd) error { return l.start(cmd, host.Command{}, setting{}) }

// start starts cmd in a process group of its own. It has the variables and the disk of c.
func (l *Launcher) start(cmd *exec.Cmd, c host.Command, s setting) error {
	if err := errors.Join(l.sweeper.err, prepare(cmd, s.in != nil)); err != nil {
		return err
	}
	if s.ordinary {
		if err := asOrdinaryUser(cmd, string(s.logs)); err != nil {
			return fmt.Errorf("%w: %w", host.ErrOrdinaryUser, err)
		}
	}
	if attr := cmd.SysProcAttr; s.session != nil {
		if attr.Setpgid, attr.Setsid = false, true; s.session.Slave != nil {
			cmd.Stdin, attr.Setctty = s.session.Slave, true
		}
	}
	if s.adjust != nil {
		s.adjust(cmd.SysProcAttr)
	}
	cmd.Env = append(cmd.Env, c.Env...)
	r := launch{start: cmd.Start, result: make(chan error, 1)}
	if c.Disk != nil {
		r.start = func() error { return c.Disk.Start(cmd) }
	}
	if start := r.start; c.Tracer != nil && c.Guest {
		r.start = func() error { return c.Tracer.StartGuest(cmd, start) }
	} else if c.Tracer != nil {
		r.start = func() error { return c.Tracer.Start(cmd, start) }
	}
	if start := r.start; s.in != nil {
		r.start = func() error { return s.in.Do(start) }
	}
	select {
	case l.requests <- r:
		return <-r.result
	case <-l.quit:
		return errLauncherClosed
	}
}

// Close ends the thread, so that the kernel kills every child that still runs, and ends their descendants. It must be called once.
func (l *Launcher) Close() {
	close(l.quit)
	<-l.done
	l.sweeper.sweep()
}
