package step

import (
	"context"

	"whitewater/internal/cluster"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// Start starts nodes without data: spares, and nodes that have been wiped. They wait until they are added as members. If the
// system must add a node before it starts, the step `members` starts it instead.
type Start struct{ stage.Targeted }

func (*Start) Key() string { return "start" }
func (*Start) Does() string {
	return "starts spares and wiped nodes without data, ready to be added as members"
}
func (*Start) Needs() []system.Ability { return []system.Ability{system.Can(system.ActionAdd)} }

func (a *Start) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	nodes, err := s.Pick(ctx, st, a.Selector, func(e cluster.Endpoint) bool { return !stage.IsPresent(e) })
	if err != nil {
		return nil, err
	}
	s.SetMark()
	if s.AddsBeforeStart() {
		return nodes, nil
	}
	return nodes, s.Join(ctx, nodes)
}
