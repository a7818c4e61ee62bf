package machine

import (
	"context"
	"os/exec"

	"whitewater/internal/cluster/host"
)

// Visit implements [host.Visitable].
func (h *Host) Visit(ctx context.Context, v host.Visit) (*exec.Cmd, error) {
	return h.VisitIn(ctx, v, h.Enter)
}
