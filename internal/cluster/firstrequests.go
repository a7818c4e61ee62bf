package cluster

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/cluster/host"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/trap"
	"whitewater/internal/system"
)

// FirstRequests asks for faults at the requests that nodes make in their first start. From the first of these until all nodes are healthy,
// a process that fails is started again, whatever its policy: an operator would try again, too.
type FirstRequests struct {
	Rules []trap.Rule // of those that halt a node, only request.KillCaller

	set  *trap.Set
	over atomic.Bool
}

// Strikes returns what the rules have done. f may be nil.
func (f *FirstRequests) Strikes() []*trap.Strike {
	if f == nil || f.set == nil {
		return nil
	}
	return f.set.Strikes()
}

// FirstStrikes returns what Options.FirstRequests has done.
func (c *Cluster) FirstStrikes() []*trap.Strike { return c.opts.FirstRequests.Strikes() }

func (f *FirstRequests) lasts() bool { return f != nil && !f.over.Load() }

// extend returns the time for a node's start, with as much again if a fault may make it begin anew. f may be nil.
func (f *FirstRequests) extend(node string, limit time.Duration) time.Duration {
	hitsIt := func(r trap.Rule) bool { return slices.Contains(r.From, node) }
	if f.lasts() && slices.ContainsFunc(f.Rules, hitsIt) {
		return 2 * limit
	}
	return limit
}

// forgives reports whether a fault may be why a process has just failed.
func (f *FirstRequests) forgives(end host.End) bool {
	return end.Code != 0 && f.lasts() && len(f.Strikes()) > 0
}

// DisturbedError is returned by Start if a node did not become ready after [FirstRequests].
type DisturbedError struct{ NotReady *NotReadyError }

func (e *DisturbedError) Error() string {
	return "after a fault at a request of the first start: " + e.NotReady.Error()
}

// disturb calls a function that starts the nodes for the first time, under Options.FirstRequests.
func (c *Cluster) disturb(ctx context.Context, start func(context.Context) error) error {
	f := c.opts.FirstRequests
	if f == nil || c.LAN() == nil {
		return start(ctx)
	}
	defer f.over.Store(true)
	f.set = c.LAN().Trap().Arm(f.Rules)
	starting, started := context.WithCancel(ctx)
	var killing sync.WaitGroup
	killing.Go(func() {
		for sleep.For(starting, readyPoll) == nil {
			c.killCallers(f.Strikes())
		}
	})
	err := start(ctx)
	f.set.Close()
	started()
	killing.Wait()
	c.killCallers(f.Strikes())
	if f.set.End(); len(f.Strikes()) == 0 {
		return err
	}
	if err == nil {
		err = c.awaitRecovered(ctx)
	}
	if notReady, ok := errors.AsType[*NotReadyError](err); ok {
		return &DisturbedError{notReady}
	} else if err != nil { // the request may have been one of an init command, which nobody repeats
		return fmt.Errorf("after a fault at a request of the first start: %v", err)
	}
	return nil
}

// spareSetup prevents further strikes if a setup follows. It is not under test, and may not bear a repetition.
func (c *Cluster) spareSetup() {
	if f := c.opts.FirstRequests; f != nil && f.set != nil && len(c.opts.System.Setup) > 0 {
		f.set.Close()
	}
}

// killCallers kills the processes that strikes wait for. Their supervisors start them again.
func (c *Cluster) killCallers(strikes []*trap.Strike) {
	for _, k := range strikes {
		if k.Then != request.KillCaller || k.Ended() != 0 {
			continue
		}
		c.mu.Lock()
		p := c.nodes[slices.IndexFunc(c.nodes, func(n *Node) bool { return n.ID == k.Hit().Caller })].process
		c.mu.Unlock()
		if p == nil || current(p).Kill() != nil { // an init command has made the request
			k.Miss()
		}
		k.End()
	}
}

// awaitRecovered waits until all nodes keep running. One without a test of readiness may be just about to exit.
func (c *Cluster) awaitRecovered(ctx context.Context) error {
	if err := sleep.For(ctx, settleTime); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, c.starter.within(system.Ready{}))
	defer cancel()
	if err := c.AwaitHealthy(ctx); err != nil {
		return &NotReadyError{err: err}
	}
	return nil
}
