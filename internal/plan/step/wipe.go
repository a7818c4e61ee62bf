package step

import (
	"context"

	"whitewater/internal/cluster"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// Wipe deletes the data directories of nodes that are down.
type Wipe struct{ stage.Targeted }

func (*Wipe) Key() string { return "wipe" }
func (*Wipe) Does() string {
	return "deletes the data directories of nodes that are down; then `restart` starts them as old members, `start` as new nodes"
}
func (a *Wipe) Needs() []system.Ability { return append(a.Selector.Needs(), system.Disk) }

func (a *Wipe) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	nodes, err := s.Pick(ctx, st, a.Selector, func(e cluster.Endpoint) bool { return stage.HasRun(e) && !stage.HasProcess(e) })
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, st.Within)
	defer cancel()
	known := stage.Directories(ctx, s)
	s.Log.Info("wipe", "nodes", nodes, "known", known)
	s.SetMark()
	return nodes, s.Cluster.Wipe(nodes, known)
}
