package fault

import (
	"context"
	"time"

	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
	"whitewater/pkg/chaos"
)

// Reset resets the open connections of links.
type Reset struct {
	Ends `yaml:",inline"`
}

func (*Reset) Key() string               { return "reset" }
func (*Reset) Does() string              { return "resets open connections" }
func (c *Reset) Needs() []system.Ability { return append(c.needs(), system.Peers) }

func (c *Reset) Validate(v stage.Value) { c.Ends.validate(v) }

func (c *Reset) Changes(ctx context.Context, s *stage.Stage, st stage.Step, _ string, _ time.Duration) (chaos.Changes, error) {
	on, err := c.targets(ctx, s, st)
	return chaos.Changes{chaos.ResetConnections(on)}, err
}
