package cluster

import (
	"context"
	"errors"
	"slices"
	"time"
)

// jobPoll is the time between two looks at a service that may be a job.
const jobPoll = 200 * time.Millisecond

// awaitJobs waits for the services that may be a part of the setup, until they end or turn out to stay.
func (s *starter) awaitJobs(ctx context.Context) error {
	began := time.Now()
	for _, n := range s.roster.nodes {
		if !n.role.MayEnd || n.role.Spared || n.process == nil || slices.Contains(s.opts.System.Tests.Services, n.role.Name) {
			continue
		}
		for limit := time.Duration(n.role.EndWithin); time.Since(began) < limit && !isClosed(n.ended); {
			if a := activityOf(n.process); a.onlyStaysAlive(limit) || s.opts.Machines && a.listensPublicly() {
				break
			}
			select {
			case <-n.ended:
			case <-time.After(jobPoll):
			case <-ctx.Done():
				return ctx.Err()
			}
		}
	}
	return nil
}

// mayEnd reports whether an exit with code 0 completes a node.
func (n *Node) mayEnd() bool {
	return n.role.MayEnd || n.role.Presumed && (!n.served || n.untested.Load())
}

// isNoServer reports whether a wait for a node's first readiness has failed only because the node is a job or a worker. Its test is then
// dropped, until watchForService sees it pass.
func (s *starter) isNoServer(wait context.Context, n *Node) bool {
	completed := n.process.HasExited() && n.process.End().Code == 0
	if !n.role.Presumed || n.served || !completed && !errors.Is(context.Cause(wait), errNoServer) {
		return false
	}
	n.untested.Store(true)
	return true
}

// hasCompleted reports whether a node is a job that has done its work.
func (r *roster) hasCompleted(n *Node) bool {
	return Endpoint{Role: n.role, State: r.State(n.ID)}.HasCompleted()
}

// HasCompleted reports whether the node is a job that has done its work.
func (e Endpoint) HasCompleted() bool {
	return e.State == Absent && (e.Role.Once || e.Role.MayEnd || e.Role.Presumed)
}
