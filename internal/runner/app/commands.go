package app

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"whitewater/internal/cluster"
	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/publish"
	"whitewater/internal/network"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/testcmd"
	"whitewater/internal/system"
)

// CommandsOptions describe the test commands of a run.
type CommandsOptions struct {
	Chosen   []testcmd.Command
	Seed     uint64
	Clients  int    // the most drivers at the same time, unless the system allows fewer
	OnDriven func() // is called for each driver that succeeds, if there are no operations to count

	SuiteWatcher testcmd.SuiteWatcher // may be nil
	Tests        testcmd.Tests
	Requests     Requests
	Steady       *Steady // nil: the nodes are no services
	Settling     *Settling
	Timeouts     *Timeouts
}

// Commands are the user's test commands in a run.
type Commands struct {
	*testcmd.Composer
	on Setting
	o  CommandsOptions

	host  host.Host
	file  *os.File
	ports *publish.Forwarder // nil: none are published

	driven       atomic.Int64 // repeated drivers that have succeeded
	refusesLate  atomic.Bool  // see refusalDelay
	seesDrivers  bool         // their requests are counted
	failedBefore int          // see failedCalls
}

// NewCommands makes the host and the files of the commands on a cluster that has started. It starts no command.
func NewCommands(on Setting, o CommandsOptions) (*Commands, error) {
	s := on.Stage
	sys := s.System
	dir, dirErr := filepath.Abs(s.Folder.Path(runfolder.CommandsDir))
	here, hereErr := os.Getwd()
	if sys.Tests.Suite == "" { // nothing else needs it
		hereErr = nil
	}
	err := errors.Join(dirErr, hereErr)
	if err != nil {
		return nil, err
	}
	c := &Commands{on: on, o: o}
	c.host, err = s.Cluster.NewClientHost(dir)
	if err != nil {
		return nil, err
	}
	service, err := cluster.PrepareSuiteService(s.Cluster, c.host)
	if err != nil {
		return nil, errors.Join(err, c.host.Close())
	}
	c.file, err = os.Create(s.Folder.Path(runfolder.CommandsFile))
	if err != nil {
		return nil, errors.Join(err, c.host.Close())
	}
	parallel := min(o.Clients, sys.Tests.Drivers())
	pause := time.Duration(min(float64(parallel)/s.Rate, time.Hour.Seconds()) * float64(time.Second))
	c.Composer, err = testcmd.New(testcmd.Options{
		Commands: o.Chosen, Host: c.host, Enter: s.Cluster.Enter, Dir: c.host.Files(), Seed: o.Seed, Open: o.Requests.OfClients,
		Env:      func() []string { return sys.TestsEnv(s.Cluster.SeenByClients()) },
		Parallel: parallel, Pause: pause, Paused: on.Plan.Load.Off, Timeout: sys.TestsTimeout(), Recovery: on.recovery(),
		BeginTry: o.Steady.beginTry, Work: o.Steady.work, WasSettling: c.wasSettling, Timeouts: o.Timeouts,
		Destructive: sys.Tests.Destructive, Suite: sys.Tests.Suite, SuiteDir: here, SuiteService: service, SuiteWatcher: o.SuiteWatcher,
		OneTest: sys.Tests.OneTest, Record: c.file, OnDone: c.commandEnded, Doing: on.Doing, IsRestarting: c.isRestarting, Tests: o.Tests,
	})
	if err != nil {
		return nil, errors.Join(err, c.file.Close(), c.host.Close())
	}
	if o.Steady != nil {
		o.Steady.isDriving = c.IsDriving
	}
	c.followDrivers()
	return c, nil
}

// wasSettling implements [testcmd.Options.WasSettling].
func (c *Commands) wasSettling(when time.Time) bool {
	return c.o.Settling.wasSettling(when) || c.o.Steady.wasCatchingUp(when)
}

// maySlowSuite reports whether the suite may make fewer requests in an outage. A written scenario may count them.
func (c *Commands) maySlowSuite() bool { return c.on.Plan.BestEffort && !plan.LimitsErrors(c.on.Plan) }

// isRestarting implements [testcmd.Options.IsRestarting].
func (c *Commands) isRestarting() bool {
	return c.maySlowSuite() && cluster.IsRestarting(c.on.Stage.Cluster)
}

// followDrivers shows the composer the requests from the machines of the drivers. If one runs inside a server, it may call that unseen, and
// the server's own requests are no load. Then only what the drivers report counts, unless there is a suite.
func (c *Commands) followDrivers() {
	callers := map[string]bool{network.Clients: true}
	for _, command := range c.o.Chosen {
		switch role := c.on.Stage.System.Roles.Named(command.Service); {
		case command.Service == "" || !command.Kind.Drives():
		case role.Spared && len(role.Ports) == 0:
			for _, node := range role.NodeNames() {
				callers[node] = true
			}
		case !system.HasSuite(c.on.Stage.System):
			return
		}
	}
	c.seesDrivers = true
	c.o.Requests.Follow(func(one request.Record) {
		if callers[one.From] {
			c.Observe(one)
		}
	})
}

// commandEnded shows a driver as progress, if there are no operations to count.
func (c *Commands) commandEnded(x runfolder.Execution) {
	c.countPass(x)
	if x.Outcome != runfolder.Succeeded {
		c.on.Stage.Log.Info("command ended", "command", x.String(), "outcome", x.Outcome, "how", x.How, "said", x.Said)
	} else if x.Kind.Drives() && !c.on.Stage.System.Has(system.Clients) {
		c.o.OnDriven()
	}
}

// countPass tells the steady state when the suite has passed or, without one, after as many successes as there are repeated drivers.
func (c *Commands) countPass(x runfolder.Execution) {
	isRepeated := func(kind runfolder.CommandKind) bool {
		return kind == runfolder.ParallelDriver || kind == runfolder.SerialDriver
	}
	if x.Outcome != runfolder.Succeeded {
		return
	}
	if x.Suite && x.Test == "" {
		c.o.Steady.notePass()
	}
	if system.HasSuite(c.on.Stage.System) || !isRepeated(x.Kind) {
		return
	}
	var drivers int64
	for _, command := range c.o.Chosen {
		if isRepeated(command.Kind) {
			drivers++
		}
	}
	if c.driven.Add(1)%drivers == 0 {
		c.o.Steady.notePass()
	}
}

// BeginLoad starts the drivers, and gives them to the stage. c may be nil.
func (c *Commands) BeginLoad(ctx context.Context) {
	if c == nil {
		return
	}
	c.failedBefore = c.failedCalls()
	c.Begin(ctx)
	s := c.on.Stage
	s.Drivers = c
	s.Meter = c
	s.Commands = c
	s.SetMark()
}

// RunChecks ends the load, and runs the suite and the anytime_ commands. "all" adds the last checks.
func (c *Commands) RunChecks(ctx context.Context, all bool) {
	if c.seesDrivers {
		c.NoteAstray(c.failedCalls() - c.failedBefore)
	}
	defer c.o.Timeouts.display.EndExplanation()
	c.o.Steady.beginChecks()
	if all {
		c.Finish(ctx)
	} else {
		c.EndLoad(ctx)
	}
}

// Close kills the commands that still run. c may be nil.
func (c *Commands) Close() error {
	if c == nil {
		return nil
	}
	err := c.Stop()
	if c.ports != nil {
		err = errors.Join(err, c.ports.Close())
	}
	return errors.Join(err, c.file.Close(), c.host.Close())
}
