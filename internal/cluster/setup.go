package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"whitewater/internal/cluster/action"
	"whitewater/internal/cluster/host"
	"whitewater/internal/system"
)

// setupMark is a file in the cluster's folder. It keeps a cluster that is started on old folders from being set up again.
const setupMark = "setup.done"

// ErrSetup is wrapped by the error of Start if a call under `setup` of the system file has failed.
var ErrSetup = errors.New("the setup")

// Prepare calls a function that prepares the system, and then syncs each disk that a command has changed meanwhile: an installation has
// long been durable. It leaves the other disks alone, so that a server must itself sync what it was asked to store.
func (c *Cluster) Prepare(ctx context.Context, prepare func(context.Context) error) error {
	before := map[*Node]int{}
	for _, n := range c.nodes {
		if c.hasDisk(n) {
			before[n] = n.disk.GuestChanges()
		}
	}
	err := prepare(ctx)
	for n, changes := range before {
		if n.disk.GuestChanges() > changes {
			n.disk.Sync()
		}
	}
	return err
}

// setUp makes the calls of the system's setup. Their target is the first node that clients call, or else the first that still runs.
func (c *Cluster) setUp(ctx context.Context) error {
	files := host.Folder(c.opts.Dir)
	if len(c.opts.System.Setup) == 0 || files.Has(setupMark) {
		return nil
	}
	saved := map[string]string{}
	for i, step := range c.opts.System.Setup {
		if err := c.repeat(ctx, step, saved); err != nil {
			return fmt.Errorf("call %d of %w: %w", i+1, ErrSetup, err)
		}
	}
	return files.Write(setupMark, "")
}

// repeat makes a call until it succeeds, and adds what it saves to "saved".
func (c *Cluster) repeat(ctx context.Context, step system.Call, saved map[string]string) error {
	within := max(c.starter.within(c.opts.System.Ready), c.opts.System.Patience())
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	target := c.Members()[0]
	if i := slices.IndexFunc(c.nodes, func(n *Node) bool { return n.system.Client.URL != "" }); i >= 0 {
		target = c.nodes[i].ID
	}
	tried, err := c.Caller.Repeat(ctx, retryPause, true, func(attempt int) (system.Call, error) {
		a := system.Arguments{On: target, Target: target, Saved: saved}
		if step.On == system.OnLeader { // while none is known, each member gets a turn
			a.On = cmp.Or(c.Snapshot().Leader(), c.Members()[attempt%len(c.Members())])
		}
		return c.Resolve(step, a)
	})
	switch _, refused := errors.AsType[*action.Refusal](err); {
	case err == nil:
		maps.Copy(saved, tried.Saved)
		return nil
	case refused:
		return &SettingsError{fmt.Errorf("the setup was refused: %w", err)}
	case errors.Is(err, ctx.Err()):
		return fmt.Errorf("it has not succeeded in %v; the last attempt: %v", within, tried.Failed)
	}
	return &SettingsError{err}
}
