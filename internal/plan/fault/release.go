package fault

import (
	"context"
	"time"

	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
	"whitewater/pkg/chaos"
	message "whitewater/pkg/chaos/fault"
)

// Release sends the messages that a hold fault has kept. Its value is the name of the `hold` step. The fault stays active.
type Release string

func (*Release) Key() string { return "release" }
func (*Release) Does() string {
	return "sends the messages that a `hold` has kept; the `hold` stays active"
}
func (*Release) Needs() []system.Ability { return nil }

func (c *Release) Validate(v stage.Value) {
	v.NamesStep(string(*c), "hold", func(a stage.Action) bool { return a.Key() == message.Hold })
}

func (c *Release) Changes(_ context.Context, s *stage.Stage, _ stage.Step, _ string, _ time.Duration) (chaos.Changes, error) {
	_, err := s.Ledger.Active(string(*c))
	return chaos.Changes{chaos.Release{Name: string(*c)}}, err
}

func (c *Release) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	changes, err := c.Changes(ctx, s, st, "", 0)
	if err != nil {
		return nil, err
	}
	s.SetMark()
	return nil, s.Cluster.Network().Apply(ctx, changes...)
}
