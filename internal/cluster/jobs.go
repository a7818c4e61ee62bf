package cluster

import (
	"context"
	"errors"
)

// mayEnd reports whether an exit with code 0 completes a node.
func (n *Node) mayEnd() bool {
	return n.role.MayEnd || n.role.Presumed && (!n.served || n.untested.Load())
}

// isNoServer reports whether a wait for a node's first readiness has failed only because the node is a job or a worker. Its test is then
// dropped, until a [Looker] sees it listen.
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
