package runner

import (
	"context"
	"errors"
	"net"
	"slices"
	"strconv"
	"time"

	"whitewater/internal/cluster"
	"whitewater/internal/cluster/publish"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runner/testcmd"
)

// usualSuiteLimit is how long a suite may run on the calm system, unless the system file says otherwise.
const usualSuiteLimit = 10 * time.Minute

// publishForSuite opens the published ports on the machine of the clients, which each run has for itself.
func (r *run) publishForSuite() error {
	sys, c := r.o.System, r.stage.Cluster
	if sys.Tests.Suite == "" {
		return nil
	}
	ports, err := publish.Of(sys)
	if err != nil || len(ports) == 0 {
		return err
	}
	entrance := c.Network().Entrance()
	if entrance.Enter == nil {
		return errors.New("a suite reaches published ports only if the nodes have machines")
	}
	return entrance.Run(func() (err error) {
		r.commands.ports, err = publish.Open(ports, func(ctx context.Context, protocol, node string, port int) (net.Conn, error) {
			return entrance.DialContext(ctx, protocol, net.JoinHostPort(c.Host(node).Place().Host, strconv.Itoa(port)))
		})
		return err
	})
}

// trySuite runs the suite before the timeline. A failure is the user's mistake, unless a fault has hit the start. In a drawn plan it spoils
// only that run, so that a flaky test does not end a hunt.
func (r *run) trySuite(ctx context.Context) error {
	err := r.commands.TrySuite(ctx, r.o.System.Tests.Timeout.Or(usualSuiteLimit), len(r.stage.Ledger.Faults()) > 0)
	drawn := r.plan.BestEffort && slices.ContainsFunc(r.plan.Timeline, func(st plan.Step) bool {
		_, is := st.Action.(stage.Fault)
		return is
	})
	if testcmd.IsUnfitSuite(err) && !drawn {
		return cluster.NewSettingsError(err)
	}
	return err
}
