package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/instrument/breakpoint"
	"whitewater/internal/instrument/disk"
	"whitewater/internal/instrument/tracer"
)

// traceFunctions gives a node the tracer that Options.Functions asks for. Where that is impossible, the node runs without.
func (s *starter) traceFunctions(n *Node) error {
	if !s.opts.Functions {
		return nil
	}
	err := s.giveTracer(n)
	if errors.Is(err, tracer.ErrUnsupported) {
		s.untraced.Store(&err)
		return nil
	}
	if err != nil || !s.opts.Coverage {
		return err
	}
	return breakpoint.Client{Tracer: n.tracer}.Cover()
}

// breakpoints returns those of each node, or why it has none.
func (f Failpoints) breakpoints(ids []string) (all []breakpoint.Client, err error) {
	if why := f.starter.untraced.Load(); why != nil {
		return nil, *why
	}
	nodes, err := f.starter.roster.find(ids)
	for _, n := range nodes {
		if n.tracer == nil {
			return nil, fmt.Errorf("%s has never run with Options.Functions", n.ID)
		}
		all, err = append(all, breakpoint.Client{Tracer: n.tracer}), cmp.Or(err, n.tracer.Refused())
	}
	return all, err
}

// ArmAt is Arm, unless function is set. Then the trap holds the thread that enters this function, only Nth of the point counts, and
// [disk.Hit.File] is the function's whole name. The caller must release the trap.
func (f Failpoints) ArmAt(ids []string, function string, point disk.Failpoint) (*disk.Trap, error) {
	if function == "" {
		return f.Arm(ids, point)
	}
	clients, err := f.breakpoints(ids)
	if err != nil {
		return nil, err
	}
	var holds []breakpoint.Hold
	trap, spring := disk.NewTrap(func() {
		for _, h := range holds {
			_ = h.Release() // Close reports a tracer that has ended
		}
	})
	for i, c := range clients {
		h, err := c.Arm(function, point.Nth)
		if err != nil {
			trap.Release()
			return nil, err
		}
		holds = append(holds, h)
		go func() { // it ends with the release or the tracer
			if name, _ := h.Await(); name != "" && !spring(disk.Hit{Disk: i, File: name, At: time.Now()}) {
				_ = h.Release()
			}
		}()
	}
	return trap, nil
}

// LookUp returns why none of the nodes can have reached a function that was armed; nil if one has it.
func (f Failpoints) LookUp(ids []string, function string) error {
	clients, err := f.breakpoints(ids)
	if err != nil {
		return err
	}
	for i, c := range clients {
		if err = c.LookUp(function); err == nil {
			break
		}
		err = fmt.Errorf("%s has %w", ids[i], err)
	}
	return err
}

// Survey returns the functions that nodes call within a time. It needs Options.Coverage.
func (f Failpoints) Survey(ctx context.Context, ids []string, d time.Duration) (called []string, err error) {
	clients, err := f.breakpoints(ids)
	if err != nil {
		return nil, err
	}
	for _, c := range clients {
		err = errors.Join(err, c.BeginSurvey())
	}
	_ = sleep.For(ctx, d)
	for _, c := range clients {
		names, endErr := c.EndSurvey()
		called, err = append(called, names...), errors.Join(err, endErr)
	}
	slices.Sort(called)
	return slices.Compact(called), errors.Join(err, ctx.Err())
}

// Coverage returns, by package and name, whether any node has called each function; nil without Options.Coverage.
func (f Failpoints) Coverage() (map[string]map[string]bool, error) {
	if !f.starter.opts.Coverage {
		return nil, nil
	}
	var started []string
	for _, n := range f.starter.roster.nodes {
		if n.tracer != nil {
			started = append(started, n.ID)
		}
	}
	clients, err := f.breakpoints(started)
	all := map[string]map[string]bool{}
	for _, c := range clients {
		packages, askErr := c.Coverage()
		err = cmp.Or(err, askErr)
		for pkg, functions := range packages {
			for name, reached := range all[pkg] {
				functions[name] = functions[name] || reached
			}
			all[pkg] = functions
		}
	}
	return all, err
}
