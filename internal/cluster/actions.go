package cluster

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"syscall"
	"time"

	"whitewater/internal/cluster/host/container"
)

// Kill ends nodes with SIGKILL, all at once, and waits for their exit.
func (c *Cluster) Kill(ids []string) error {
	nodes, err := c.expectExit(ids, c.opts.BeforeKill)
	if err != nil {
		return err
	}
	return c.kill(nodes)
}

// expectExit prepares nodes for their end: it calls beforeKill, and marks their exits as expected.
func (r *roster) expectExit(ids []string, beforeKill func(nodes []string)) ([]*Node, error) {
	nodes, err := r.find(ids)
	if err != nil {
		return nil, err
	}
	var running []string
	for _, n := range nodes {
		switch r.State(n.ID) {
		case Down, Absent:
			return nil, fmt.Errorf("%s is not running", n.ID)
		case Running:
			running = append(running, n.ID)
		}
	}
	beforeKill(running)
	nodes = r.withSides(nodes, Running, Paused)
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, n := range nodes {
		n.expected = true
	}
	return nodes, nil
}

func (r *roster) kill(nodes []*Node) error {
	signals := make([]func(syscall.Signal) error, len(nodes))
	for i, n := range nodes { // look first, so that no node outlives another by the time that this takes
		signals[i] = n.process.Aim()
	}
	var errs []error
	for _, signal := range signals {
		errs = append(errs, signal(syscall.SIGKILL))
	}
	for _, n := range nodes {
		errs = append(errs, n.process.Kill())
		r.setState(n, Down)
	}
	return errors.Join(errs...)
}

// ErrUncleanStop means that a node of a system with CleanStop did not exit with code 0.
var ErrUncleanStop = errors.New("must exit with code 0 after SIGTERM")

// Stop ends nodes with the system's stop signal and waits for their exit. It is an error if a node does not exit within StopTimeout or, if the system
// promises a clean stop, exits with a code other than 0. Paused nodes are continued, so that they can exit. A node in an image is killed
// after its grace period, which is no error.
func (c *Cluster) Stop(ctx context.Context, ids []string) error {
	nodes, err := c.expectExit(ids, c.opts.BeforeKill)
	if err != nil {
		return err
	}
	return c.stop(ctx, nodes, &c.opts)
}

func (r *roster) stop(ctx context.Context, nodes []*Node, opts *Options) error {
	var errs []error
	for _, n := range nodes {
		sig, _ := stopSignal(n)
		errs = append(errs, n.process.SignalGroup(sig))
		r.mu.Lock()
		paused := n.state == Paused
		r.mu.Unlock()
		if paused { // a paused process cannot handle SIGTERM
			errs = append(errs, n.process.Signal(syscall.SIGCONT))
		}
	}
	ends := make([]error, len(nodes))
	var all sync.WaitGroup
	for i, n := range nodes {
		all.Go(func() {
			ends[i] = n.awaitShutdown(ctx, opts.StopTimeout)
			r.setState(n, Down)
		})
	}
	all.Wait()
	return errors.Join(append(errs, ends...)...)
}

// usualGrace is Docker's default of stop_grace_period.
const usualGrace = 10 * time.Second

// awaitShutdown waits for a node that has got its stop signal, and kills it if it is late. For a container, that is an ordinary stop.
func (n *Node) awaitShutdown(parent context.Context, limit time.Duration) error {
	if grace := n.system.StopGracePeriod; grace != nil {
		limit = time.Duration(*grace)
	} else if n.system.Compose {
		limit = usualGrace
	}
	ctx, cancel := context.WithTimeout(parent, limit)
	defer cancel()
	select {
	case <-n.process.Exited():
		if n.system.CleanStop && !n.isSide() && n.process.End().Code != 0 {
			return fmt.Errorf("%s %w, but ended with %s", n.ID, ErrUncleanStop, n.process.End().Text)
		}
		return nil
	case <-ctx.Done():
	}
	if n.system.HasImage() && !n.system.CleanStop && parent.Err() == nil {
		return n.process.Kill()
	}
	_, name := stopSignal(n)
	return errors.Join(fmt.Errorf("%s did not exit after %s (stop_signal can name another signal): %w", n.title(), name, ctx.Err()), n.process.Kill())
}

// stopSignal returns the signal that asks a node's process to shut down, and its name.
func stopSignal(n *Node) (syscall.Signal, string) {
	name := n.system.StopSignal
	if sig := container.Signal(name); sig != 0 && !n.isSide() {
		return sig, name
	}
	return syscall.SIGTERM, "SIGTERM"
}

// Restart starts nodes with the command line of their last start. Nodes that still run are killed first.
func (c *Cluster) Restart(ctx context.Context, ids []string) error {
	nodes, err := c.find(ids)
	if err != nil {
		return err
	}
	var up []string
	for _, n := range nodes {
		switch {
		case n.process == nil:
			return fmt.Errorf("cannot restart %s: it has never run", n.ID)
		case c.hasProcess(n.ID):
			up = append(up, n.ID)
		}
	}
	if len(up) > 0 {
		if err := c.Kill(up); err != nil {
			return err
		}
	}
	c.restarting.Store(true)
	defer c.restarting.Store(false)
	return c.starter.launch(ctx, nodes)
}

// IsRestarting reports whether [Cluster.Restart] waits for nodes to become ready. Any goroutine may call it.
func IsRestarting(c *Cluster) bool { return c.restarting.Load() }

// Pause stops nodes with SIGSTOP and returns once the kernel has stopped all their processes.
func (c *Cluster) Pause(ctx context.Context, ids []string) error {
	nodes, err := c.signal("pause", ids, Running, syscall.SIGSTOP, Paused)
	if err != nil {
		return err
	}
	return awaitStop(ctx, nodes)
}

func awaitStop(ctx context.Context, nodes []*Node) error {
	for _, n := range nodes {
		if err := n.process.Pause(ctx); err != nil {
			return fmt.Errorf("pause %s: %w", n.title(), err)
		}
	}
	return nil
}

// Resume continues paused nodes.
func (c *Cluster) Resume(ids []string) error {
	_, err := c.signal("resume", ids, Paused, syscall.SIGCONT, Running)
	return err
}

// signal sends a signal that changes the state of nodes. "action" is the verb for error messages, such as "pause".
func (r *roster) signal(action string, ids []string, from State, sig syscall.Signal, to State) ([]*Node, error) {
	nodes, err := r.find(ids)
	if err != nil {
		return nil, err
	}
	for _, n := range nodes {
		if s := r.State(n.ID); s != from {
			return nil, fmt.Errorf("cannot %s %s: it is %s, not %s", action, n.ID, s, from)
		}
	}
	nodes = r.withSides(nodes, from)
	return nodes, r.signalAll(nodes, sig, to)
}

func (r *roster) signalAll(nodes []*Node, sig syscall.Signal, to State) error {
	for _, n := range nodes {
		if err := n.process.Signal(sig); err != nil {
			return err
		}
		r.setState(n, to)
	}
	return nil
}
