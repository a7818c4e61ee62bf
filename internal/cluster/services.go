package cluster

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"

	"whitewater/internal/system"
)

// service is those nodes of a role that are being started.
type service struct {
	nodes   []*Node
	started chan struct{} // closed once each has a process
	up      chan struct{} // closed once all are ready, or have completed
}

// launchServices starts each service as soon as those that it depends on allow it. The first error ends all waits.
func (s *starter) launchServices(parent context.Context, nodes []*Node) error {
	services := map[string]*service{}
	for _, n := range nodes {
		if services[n.role.Name] == nil {
			services[n.role.Name] = &service{started: make(chan struct{}), up: make(chan struct{})}
		}
		services[n.role.Name].nodes = append(services[n.role.Name].nodes, n)
	}
	if err := s.awaitOthers(parent, nodes); err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(parent)
	defer cancel()
	var all sync.WaitGroup
	var first error
	var once sync.Once
	for _, v := range services {
		all.Go(func() {
			if err := s.launchService(ctx, v, services); err != nil {
				once.Do(func() { first = err })
				cancel()
			}
		})
	}
	all.Wait()
	return first
}

func (s *starter) launchService(ctx context.Context, v *service, all map[string]*service) error {
	role := v.nodes[0].role
	for name, condition := range role.DependsOn {
		other := all[name]
		if other == nil || v.nodes[0].startsWithEngine() {
			continue
		}
		reached := other.up
		if condition == system.Started {
			reached = other.started
		}
		select {
		case <-reached:
		case <-ctx.Done():
			return fmt.Errorf("%s waits for %s to be %s: %w", role.Name, name, condition, ctx.Err())
		}
	}
	last := v.nodes[len(v.nodes)-1]
	last.spawned = sync.OnceFunc(func() { close(v.started) })
	defer func() { last.spawned = nil }()
	if err := s.launchGroup(ctx, v.nodes); err != nil {
		return err
	}
	close(v.up)
	return nil
}

// startsWithEngine reports whether Docker's engine would start the node after a reboot. Unlike Compose, it knows no dependencies.
func (n *Node) startsWithEngine() bool {
	return n.coldStart && n.system.Compose && n.role.IsSupervised()
}

// awaitOthers waits for the nodes that are not being started, and that those which are need to be healthy. A supervised service does not
// wait: it can exit until they are.
func (s *starter) awaitOthers(ctx context.Context, nodes []*Node) error {
	for _, other := range s.roster.nodes {
		i := slices.IndexFunc(nodes, func(n *Node) bool {
			return n.role.DependsOn[other.role.Name] == system.Healthy && !n.role.IsSupervised()
		})
		if i < 0 || slices.Contains(nodes, other) {
			continue
		}
		err := fmt.Errorf("%s is %s", other.ID, s.roster.State(other.ID))
		if s.roster.State(other.ID) == Running {
			limited, cancel := context.WithTimeout(ctx, s.within(other.spec.Ready))
			err = s.awaitHealth(limited, other)
			cancel()
		}
		if err != nil {
			return fmt.Errorf("cannot start %s, which depends on a healthy %s: %v", nodes[i].ID, other.role.Name, err)
		}
	}
	return nil
}

// awaitCompletion waits until a node that runs once has exited with code 0. It is then absent.
func (s *starter) awaitCompletion(ctx context.Context, n *Node) error {
	s.opts.onWait(n.title(), describeLimit(ctx)+"it has not completed")
	defer s.opts.onWait(n.title(), "")
	select {
	case <-n.ended:
	case <-ctx.Done():
		return fmt.Errorf("%s has not completed in time (ready.within can give it more): %w; its logs are in %s", n.ID, ctx.Err(), n.Dir)
	}
	if end := n.process.End(); end.Code != 0 {
		return fmt.Errorf("%s has not completed: %w", n.ID, end.StartErr(n.ID))
	}
	s.roster.mu.Lock()
	defer s.roster.mu.Unlock()
	n.state, n.member = Absent, false
	return nil
}

// AwaitHealthy waits until every process of every node that is not absent passes its test of readiness again. One that a supervisor has
// restarted must also have run for a second, or have no such test and exit with code 0.
// Like the methods that change nodes, it must be called from one goroutine at a time.
func (c *Cluster) AwaitHealthy(ctx context.Context) error {
	problems := map[string]error{}
	var all sync.WaitGroup
	var mu sync.Mutex
	for _, n := range c.withSides(c.nodes) {
		if c.State(n.ID) == Absent {
			continue
		}
		all.Go(func() {
			err := c.starter.awaitHealth(ctx, n)
			if err != nil && n.mayEnd() && n.process != nil && n.process.HasExited() && n.process.End().Code == 0 {
				return
			}
			mu.Lock()
			defer mu.Unlock()
			problems[n.ID+" "+n.part] = err
		})
	}
	all.Wait()
	for _, name := range slices.Sorted(maps.Keys(problems)) {
		if problems[name] != nil {
			return problems[name]
		}
	}
	return nil
}

func (s *starter) awaitHealth(ctx context.Context, n *Node) error {
	if n.process == nil || n.process.HasExited() {
		return fmt.Errorf("%s does not run", n.title())
	}
	watched, supervised := n.process.(*supervisor)
	switch {
	case !supervised && n.spec.Ready.Output != "": // the line is printed only once
		return nil
	case !supervised:
		return s.awaitService(ctx, n)
	}
	for {
		l, err := watched.awaitSettled(ctx, !n.hasTestOfReadiness())
		if err == nil && l == nil {
			return nil
		}
		if errors.Is(err, ctx.Err()) && err != nil {
			return explain(watched, fmt.Errorf("%s does not keep running", n.title()))
		} else if err != nil {
			return fmt.Errorf("%s has ended: %w", n.title(), err)
		}
		if err := s.awaitService(ctx, n); err != nil || !l.HasExited() {
			return explain(watched, err)
		}
	}
}
