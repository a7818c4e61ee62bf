package local

import (
	"context"
	"io"
	"os/exec"

	"whitewater/internal/cluster/host"
	"whitewater/internal/instrument/tracer"
)

// ShareClock implements [host.Owned].
func (h *Host) ShareClock(t *tracer.Tracer) { h.clock.Store(t) }

// Run implements [host.Programs].
func (h *Host) Run(ctx context.Context, words []string, stdout, stderr io.Writer) (host.Result, error) {
	cmd := exec.CommandContext(ctx, words[0], words[1:]...)
	cmd.Stdout, cmd.Stderr = stdout, stderr
	return h.RunGuest(ctx, cmd, func(start func() error) error { return start() })
}

// RunGuest is like [RunCommand], and gives the command the node's clock if that is shared.
func (h *Host) RunGuest(ctx context.Context, cmd *exec.Cmd, in func(start func() error) error) (host.Result, error) {
	t := h.clock.Load()
	if t == nil {
		return RunCommand(ctx, cmd, in)
	}
	return RunCommand(ctx, cmd, func(start func() error) error { return t.StartGuest(cmd, func() error { return in(start) }) })
}
