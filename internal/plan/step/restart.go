package step

import (
	"context"

	"whitewater/internal/cluster"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// Restart starts nodes again on their old directories. A process that runs is killed first.
type Restart struct{ stage.Targeted }

func (*Restart) Key() string { return "restart" }
func (*Restart) Does() string {
	return "starts nodes again on their old directories; one that runs is killed first"
}
func (a *Restart) Needs() []system.Ability { return append(a.Selector.Needs(), system.Disk) }

func (a *Restart) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	nodes, err := s.Pick(ctx, st, a.Selector, stage.IsPresent)
	if err != nil {
		return nil, err
	}
	s.SetMark()
	return nodes, s.Restart(ctx, nodes)
}

// DoProcess implements [stage.ProcessAction].
func (a *Restart) DoProcess(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	nodes, parts, err := s.PickParts(ctx, st, a.Selector, cluster.Running, cluster.Paused, cluster.Down)
	if err != nil {
		return nil, err
	}
	s.SetMark()
	return nodes, s.BringBack(ctx, stage.ByRestart, parts)
}
