package cluster

import (
	"context"
	"errors"
	"io"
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
	return n.role.MayEnd || n.role.Presumed && (!n.served || n.untested && !n.listened)
}

// isNoServer reports whether a wait for a node's first readiness has failed only because the node is a job or a worker. Its test is then
// dropped.
func (s *starter) isNoServer(wait context.Context, n *Node) bool {
	completed := n.process.HasExited() && n.process.End().Code == 0
	if !n.role.Presumed || n.served || !completed && !errors.Is(context.Cause(wait), errNoServer) {
		return false
	}
	s.roster.mu.Lock()
	defer s.roster.mu.Unlock()
	n.untested = true
	return true
}

// noticeLateServer gives a running node its test back if it was taken for a worker, and serves as its image says after all.
func (r *roster) noticeLateServer(n *Node) {
	if !n.untested || r.State(n.ID) != Running {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), n.spec.Ready.Timeout.Or(answerTime))
	defer cancel()
	listens := len(n.system.Ports) > 0 && n.listens(ctx, n.system.Ports) == nil
	serves := listens
	if check := n.spec.Ready.Run; check != nil {
		end, err := n.host.Run(ctx, *check, io.Discard, io.Discard)
		serves = err == nil && end.Code == 0
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	n.untested, n.listened = !serves, n.listened || listens
}
