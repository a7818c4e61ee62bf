package step

import (
	"cmp"
	"context"

	"whitewater/internal/stage"
	"whitewater/pkg/harness/cluster"
	"whitewater/pkg/harness/load"
	"whitewater/pkg/harness/system"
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
	known := directories(ctx, s)
	s.Log.Info("wipe", "nodes", nodes, "known", known)
	s.SetMark()
	return nodes, s.Cluster.Wipe(nodes, known)
}

// directoryReader is a driver of a system whose members record the id of each other's data directory.
type directoryReader interface {
	Directories(ctx context.Context, node load.Node) (map[string]string, error)
}

// directories asks the running nodes for the id of each member's data directory. Ids that no node knows are missing.
func directories(ctx context.Context, s *stage.Stage) map[string]string {
	known := map[string]string{}
	reader, ok := s.Driver.(directoryReader)
	if !ok {
		return known
	}
	for _, n := range s.Nodes(stage.IsRunning) {
		ids, _ := reader.Directories(ctx, load.Node{ID: n, URL: s.Endpoint(n).URL}) // another node may know them
		for member, id := range ids {
			known[member] = cmp.Or(known[member], id)
		}
	}
	return known
}
