package cluster

import (
	"context"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/cluster/host"
)

// watchForService tests an untested node in the background, until it serves or its process ends.
func (s *starter) watchForService(n *Node) {
	if !n.untested.Load() {
		return
	}
	process, serves, timeout := n.process, s.probeOf(n), n.spec.Ready.Timeout.Or(answerTime)
	ctx, cancel := context.WithCancel(context.Background())
	s.watches.Go(func() {
		<-process.Exited()
		cancel()
	})
	s.watches.Go(func() {
		for pause := jobPoll; sleep.For(ctx, pause) == nil && n.untested.Load(); {
			if s.roster.State(n.ID) != Running || current(process).HasExited() {
				continue
			}
			limited, stop := context.WithTimeout(ctx, timeout) // a connection that began in a partition could wait long after it
			wait, err := serves(limited)
			if stop(); err == nil {
				s.roster.noteLateServer(n, process)
			}
			pause = max(jobPoll, 5*wait) // a worker is tested for the whole run
		}
	})
}

// takeLastLook tests an untested node before it is ended, because it may have begun to listen since the last test. So as not to delay
// the fault, it runs no health check, and connects only if the kernel shows an open port.
func (r *roster) takeLastLook(n *Node) {
	if ready := n.spec.Ready; !n.untested.Load() || ready.Run != nil || ready.Ask != "" || ready.HTTP != "" {
		return
	}
	isOwn := func(port string) bool {
		return slices.ContainsFunc(n.addresses(), func(address string) bool { return strings.HasSuffix(address, ":"+port) })
	}
	if !slices.ContainsFunc(activityOf(n.process).publicPorts(), isOwn) {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), answerTime)
	defer cancel()
	if listens(ctx, n.addresses(), n.system.Compose) == nil {
		r.noteLateServer(n, n.process)
	}
}

// noteLateServer makes a node a server like any other, unless the process that has served is gone.
func (r *roster) noteLateServer(n *Node, p host.Process) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !p.HasExited() && n.untested.Swap(false) {
		n.lateStart = time.Since(n.started)
	}
}

func (r *roster) lateStartOf(n *Node) time.Duration {
	r.mu.Lock()
	defer r.mu.Unlock()
	return n.lateStart
}

// LongestLateStart returns the longest time that a node took to serve after it was taken for a job or a worker. No call has waited for that.
func (c *Cluster) LongestLateStart() (longest time.Duration) {
	for _, n := range c.nodes {
		longest = max(longest, c.lateStartOf(n))
	}
	return longest
}
