package app

import (
	"context"
	"errors"
	"net"
	"slices"
	"strconv"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/cluster"
	"whitewater/internal/cluster/publish"
	"whitewater/internal/evidence/assertion"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runner/testcmd"
	"whitewater/internal/system"
)

// usualSuiteLimit is how long a suite may run on the calm system, unless the system file says otherwise.
const usualSuiteLimit = 10 * time.Minute

// refusalDelay is how late a long suite learns that a service takes no connection. Otherwise all its other tests fail within even the
// shortest restart, and each crash costs a pass.
const refusalDelay = 100 * time.Millisecond

// AwaitSetup waits until a node has reported that the tests may begin, if the system file says that one will.
func AwaitSetup(ctx context.Context, on Setting) (err error) {
	const pause = 50 * time.Millisecond
	within := on.Stage.System.TestsTimeout()
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	defer on.Doing.Wait("a node to report that the setup is complete", within)()
	for on.Stage.System.Tests.AwaitSetup && err == nil && !assertion.SetupIsComplete(on.Stage.Folder.Dir) {
		err = sleep.For(ctx, pause)
	}
	return stage.TimedOut(err, "a node to report antithesis_setup as complete: let one do so, or remove `tests: await_setup`", within, stage.MayHappen)
}

// Prepare runs the first_ command, and tries the suite.
func (c *Commands) Prepare(ctx context.Context) error {
	if err := c.publishForSuite(); err != nil {
		return err
	}
	if err := c.on.Stage.Cluster.Prepare(ctx, c.First); err != nil {
		return err
	}
	return c.trySuite(ctx)
}

// publishForSuite opens the published ports on the machine of the clients, which each run has for itself.
func (c *Commands) publishForSuite() error {
	sys, nodes := c.on.Stage.System, c.on.Stage.Cluster
	if !system.SuiteCallsLocalhost(sys) {
		return nil
	}
	ports, err := publish.Of(sys)
	if err != nil || len(ports) == 0 {
		return err
	}
	entrance := nodes.Network().Entrance()
	if entrance.Enter == nil {
		return errors.New("a suite reaches published ports only if the nodes have machines")
	}
	return entrance.Run(func() (err error) {
		c.ports, err = publish.Open(ports, func(ctx context.Context, protocol, node string, port int) (net.Conn, error) {
			conn, err := entrance.DialContext(ctx, protocol, net.JoinHostPort(nodes.Host(node).Place().Host, strconv.Itoa(port)))
			if err != nil && c.refusesLate.Load() {
				_ = sleep.For(ctx, refusalDelay)
			}
			return conn, err
		})
		return err
	})
}

// trySuite runs the suite before the timeline. A failure is the user's mistake, unless a fault has hit the start. In a drawn plan it spoils
// only that run, so that a flaky test does not end a hunt.
func (c *Commands) trySuite(ctx context.Context) error {
	err := c.TrySuite(ctx, c.on.Stage.System.Tests.Timeout.Or(usualSuiteLimit), len(c.on.Stage.Ledger.Faults()) > 0)
	c.refusesLate.Store(c.maySlowSuite() && c.SuiteSize().IsLong())
	drawn := c.on.Plan.BestEffort && slices.ContainsFunc(c.on.Plan.Timeline, func(st plan.Step) bool {
		_, is := st.Action.(stage.Fault)
		return is
	})
	if testcmd.IsUnfitSuite(err) && !drawn {
		return cluster.NewSettingsError(err)
	}
	return err
}
