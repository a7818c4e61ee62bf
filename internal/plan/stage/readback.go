package stage

import (
	"context"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

// MetDiskErrors returns those of the nodes for which a disk fault has failed a call, and that run.
func MetDiskErrors(s *Stage, nodes []string) []string {
	return slices.DeleteFunc(slices.Clone(nodes), func(node string) bool {
		hasFailedCall := func(e *Entry) bool {
			harming, harms := e.Action.(Harming)
			if !harms || e.Kind != check.FaultDisk {
				return false
			}
			fails, _ := harming.Harms()
			return fails && e.Erred[node] != 0
		}
		return !IsRunning(s.Endpoint(node)) || !slices.ContainsFunc(s.Ledger.entries, hasFailedCall)
	})
}

// ReadBack restarts a node, so that it reads its files. It kills the node, because a clean stop might write them anew.
func ReadBack(ctx context.Context, s *Stage, node string) error {
	s.Journal.Add(runfolder.Entry{Kill: &runfolder.Kill{Node: node, Mono: record.Monotonic(), ReadsBack: true}})
	return s.notRestarted(s.Cluster.Restart(ctx, []string{node}), []string{node}, nil)
}
