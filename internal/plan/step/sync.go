package step

import (
	"context"

	"whitewater/internal/cluster"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// Sync writes all data of nodes to disk. Linux does this by itself after half a minute, and so does the simulated disk. This step
// saves the wait, so that a power loss keeps files that a node wrote at its start and never synced.
type Sync struct{ stage.Targeted }

func (*Sync) Key() string { return "sync" }
func (*Sync) Does() string {
	return "writes all data of nodes to disk, as Linux does by itself within half a minute"
}
func (a *Sync) Needs() []system.Ability  { return append(a.Selector.Needs(), system.Disk) }
func (*Sync) Prepare(o *cluster.Options) { o.Disks = true }

func (a *Sync) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	nodes, err := s.Pick(ctx, st, a.Selector, stage.HasRun)
	if err != nil {
		return nil, err
	}
	return nodes, s.Cluster.SyncDisks(nodes)
}
