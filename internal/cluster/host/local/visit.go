package local

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"whitewater/internal/cluster/host"
)

// Visit implements [host.Visitable].
func (h *Host) Visit(ctx context.Context, v host.Visit) (*exec.Cmd, error) {
	return h.VisitIn(ctx, v, func(start func() error) error { return start() })
}

// VisitIn is like Visit. "in" calls a function so that the processes which it starts run on the host.
func (h *Host) VisitIn(ctx context.Context, v host.Visit, in func(start func() error) error) (_ *exec.Cmd, err error) {
	if v.User != "" {
		return nil, errors.New("only a node in an image has users of its own: remove --user")
	}
	dir, program := h.Files().Path(v.Dir), v.Words[0]
	if info, err := os.Stat(dir); err != nil || !info.IsDir() {
		return nil, fmt.Errorf("there is no folder %s: correct --workdir", dir)
	}
	if strings.Contains(program, "/") && !filepath.IsAbs(program) {
		program = filepath.Join(dir, program)
	}
	if program, err = h.Find(program); err != nil {
		return nil, fmt.Errorf("%s: %w", v.Words[0], exec.ErrNotFound)
	}
	cmd := exec.CommandContext(ctx, program, v.Words[1:]...)
	cmd.Dir, cmd.SysProcAttr = dir, &syscall.SysProcAttr{}
	cmd.Env = slices.Concat(os.Environ(), h.pathVariable(), v.Env, []string{h.config.Launcher.sweeper.newMark()})
	if h.System.OrdinaryUser {
		if err := asOrdinaryUser(cmd, h.Place().Dir); err != nil {
			return nil, err
		}
	}
	return cmd, h.StartVisit(cmd, v, in)
}

// StartVisit connects a command, which must have a context and SysProcAttr, as a visit says, and starts it with the node's clock.
func (h *Host) StartVisit(cmd *exec.Cmd, v host.Visit, in func(start func() error) error) error {
	cmd.Stdin, cmd.Stdout, cmd.Stderr, cmd.WaitDelay = v.Stdin, v.Stdout, v.Stderr, outputGrace
	cmd.SysProcAttr.Setpgid, cmd.SysProcAttr.Setsid, cmd.SysProcAttr.Setctty = false, true, v.Terminal
	cmd.Cancel = func() error { return signalGroup(cmd.Process.Pid, syscall.SIGKILL) }
	if t := h.clock.Load(); t != nil {
		return t.StartGuest(cmd, func() error { return in(cmd.Start) })
	}
	return in(cmd.Start)
}

// OpenTerminal implements [host.Visitable].
func (*Host) OpenTerminal() (outer, inner *os.File, err error) {
	return OpenTerminal("/dev/ptmx", "/dev/pts")
}
