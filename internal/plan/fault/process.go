package fault

import (
	"context"
	"slices"

	"whitewater/internal/cluster"
	"whitewater/internal/plan/stage"
)

// endsProcess is embedded in faults that end processes. The nodes stay down until they are restarted.
type endsProcess struct{}

// Possible implements [stage.Fault].
func (endsProcess) Possible(_ *stage.Stage, node cluster.Endpoint) bool {
	return stage.HasProcess(node)
}

// EndedBy implements [stage.Fault].
func (endsProcess) EndedBy() stage.Ending { return stage.ByRestart }

// End implements [stage.Fault].
func (endsProcess) End(ctx context.Context, s *stage.Stage, e *stage.Entry) error {
	return s.Restart(ctx, slices.Clone(e.Down))
}
