package step

import (
	"context"
	"slices"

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
	nodes, err := s.Pick(ctx, st, a.Selector, func(e cluster.Endpoint) bool { return stage.IsPresent(e) || a.namesWiped(s, e.ID) })
	if err != nil {
		return nil, err
	}
	s.SetMark()
	return nodes, s.Restart(ctx, nodes)
}

// namesWiped reports whether the step names an absent node or its service, and a fault has ended that node. So it is no spare and no job.
func (a *Restart) namesWiped(s *stage.Stage, node string) bool {
	hasEndedIt := func(e *stage.Entry) bool { return slices.Contains(e.Down, node) }
	return a.Selector.Names(node, stage.ServiceOf(s.System, node)) && slices.ContainsFunc(s.Ledger.EndedBy(stage.ByRestart), hasEndedIt)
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
