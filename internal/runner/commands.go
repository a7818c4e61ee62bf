package runner

import (
	"cmp"
	"context"
	"errors"
	"hash/fnv"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/cluster"
	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/publish"
	"whitewater/internal/evidence/assertion"
	"whitewater/internal/network"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/testcmd"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// usualRate is the operations per second that a scenario without a rate is taken to mean, if its load is test commands.
const usualRate = 200

// commands are the user's test commands in a run.
type commands struct {
	*testcmd.Composer
	host  host.Host
	file  *os.File
	ports *publish.Forwarder // nil: none are published

	seesDrivers  bool // their requests are counted
	failedBefore int  // see failedCalls
}

// ReadTests finds the test commands in a system's folder, and in the services that its key tests names.
func ReadTests(sys *system.System) (f testcmd.Folder, err error) {
	if sys.TestsFolder() != "" {
		f, err = testcmd.Read(sys.TestsFolder())
	}
	for _, name := range sys.Tests.Services {
		files, previewErr := cluster.Preview(sys.Kinds()[slices.Index(sys.Roles.Names(), name)])
		if err = cmp.Or(err, previewErr); err == nil {
			err = f.AddService(name, files)
		}
	}
	if err == nil && len(f.Templates) == 0 && (sys.Tests.Suite == "" || len(sys.Tests.Services) > 0) {
		err = errors.New("the services have no test command in " + testcmd.InImage + ": add one, or name other services")
	}
	return f, err
}

// chooseCommands returns the commands of this run. The scenarios of a suite share their seed, and should not all get the same template.
func (r *run) chooseCommands() ([]testcmd.Command, error) {
	folder, err := ReadTests(r.o.System)
	if err != nil || len(folder.Templates) == 0 {
		return nil, err
	}
	name := fnv.New64a()
	name.Write([]byte(r.plan.Name))
	dice := rand.New(rand.NewPCG(r.o.Seed, name.Sum64()))
	template, err := folder.Template(r.plan.Load.Template, dice)
	return template.Choose(dice, r.o.System.Tests.Destructive), err
}

// prepareCommands runs the first_ command and tries the suite, if the system has tests.
func (r *run) prepareCommands(ctx context.Context) error {
	sys, c := r.o.System, r.stage.Cluster
	if r.stage.Rate = cmp.Or(r.plan.Load.Rate, usualRate); !sys.Has(system.TestCommands) {
		if sys.Has(system.NoLoad) {
			r.record.Update(c, func(s *runfolder.State) { s.Start = record.Monotonic() })
		}
		return nil
	}
	if err := r.awaitSetup(ctx); err != nil {
		return err
	}
	chosen, chooseErr := r.chooseCommands()
	dir, dirErr := filepath.Abs(r.record.Folder.Path(runfolder.CommandsDir))
	here, hereErr := os.Getwd()
	if sys.Tests.Suite == "" { // nothing else needs it
		hereErr = nil
	}
	if err := errors.Join(chooseErr, dirErr, hereErr); err != nil {
		return err
	}
	on, err := c.NewClientHost(dir)
	if err != nil {
		return err
	}
	file, err := os.Create(r.record.Folder.Path(runfolder.CommandsFile))
	if err != nil {
		return errors.Join(err, on.Close())
	}
	parallel := min(cmp.Or(r.plan.Load.Clients, defaultClients), sys.Tests.Drivers())
	running, err := testcmd.New(testcmd.Options{
		Commands: chosen, Host: on, Enter: c.Enter, Dir: on.Files(), Seed: r.o.Seed + r.o.Salt, Open: r.requests.OfClients,
		Env:      func() []string { return sys.TestsEnv(c.SeenByClients()) },
		Parallel: parallel, WasSettling: r.wasSettling, Pause: time.Duration(min(float64(parallel)/r.stage.Rate, time.Hour.Seconds()) * float64(time.Second)),
		Paused: r.plan.Load.Off, Timeout: sys.TestsTimeout(), Record: file, OnDone: r.commandEnded, Doing: &r.watch.doing,
		BeginTry: r.steady.beginTry, Work: r.steady.work,
		Timeouts: &r.timeouts, Destructive: sys.Tests.Destructive, Suite: sys.Tests.Suite, SuiteDir: here, Recovery: r.plan.Expect.Recovery.Or(sys.Patience()),
	})
	if err != nil {
		return errors.Join(err, file.Close(), on.Close())
	}
	r.commands = &commands{Composer: running, host: on, file: file}
	r.followDrivers(chosen)
	r.record.Update(c, func(s *runfolder.State) { s.Start, s.Served = record.Monotonic(), !sys.Has(system.Clients) })
	if err := r.publishForSuite(); err != nil {
		return err
	}
	if err := c.Prepare(ctx, running.First); err != nil {
		return err
	}
	return r.trySuite(ctx)
}

// followDrivers shows the composer the requests from the machines of the drivers. If one runs inside a server, it may call that unseen, and
// the server's own requests are no load. Then only what the drivers report counts, unless there is a suite.
func (r *run) followDrivers(chosen []testcmd.Command) {
	callers, running := map[string]bool{network.Clients: true}, r.commands
	for _, c := range chosen {
		switch role := r.o.System.Roles.Named(c.Service); {
		case c.Service == "" || !c.Kind.Drives():
		case role.Spared && len(role.Ports) == 0:
			for _, node := range role.NodeNames() {
				callers[node] = true
			}
		case r.o.System.Tests.Suite == "":
			return
		}
	}
	running.seesDrivers = true
	r.requests.Follow(func(one request.Record) {
		if callers[one.From] {
			running.Observe(one)
		}
	})
}

// awaitSetup waits until a node has reported that the tests may begin, if the system file says that one will.
func (r *run) awaitSetup(ctx context.Context) (err error) {
	const pause = 50 * time.Millisecond
	within := r.o.System.TestsTimeout()
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	defer r.watch.doing.Wait("a node to report that the setup is complete", within)()
	for r.o.System.Tests.AwaitSetup && err == nil && !assertion.SetupIsComplete(r.record.Folder.Dir) {
		err = sleep.For(ctx, pause)
	}
	return stage.TimedOut(err, "a node to report antithesis_setup as complete: let one do so, or remove `tests: await_setup`", within, stage.MayHappen)
}

// commandEnded shows a driver as progress, if there are no operations to count.
func (r *run) commandEnded(x runfolder.Execution) {
	if x.Outcome != runfolder.Succeeded {
		r.stage.Log.Info("command ended", "command", x.String(), "outcome", x.Outcome, "how", x.How, "said", x.Said)
	} else if x.Kind.Drives() && !r.o.System.Has(system.Clients) {
		r.watch.count()
	}
}

// beginCommands starts the drivers.
func (r *run) beginCommands(ctx context.Context) {
	if r.commands != nil {
		r.commands.failedBefore = r.failedCalls()
		r.commands.Begin(ctx)
		r.stage.Drivers, r.stage.Meter, r.stage.Commands = r.commands, r.commands, r.commands
		r.stage.SetMark()
	}
}

// errUnwatched ends a timeline early, which is no problem.
var errUnwatched = errors.New("the only test command has ended")

// isUnwatched reports whether a step of a drawn plan begins a further fault that no check would see. The first fault always begins: a run
// without any would pass.
func (r *run) isUnwatched(st *plan.Step) bool {
	_, begins := st.Action.(stage.Fault)
	return begins && r.plan.BestEffort && r.stage.Load == nil && r.commands != nil && r.commands.Exhausted() && len(r.stage.Ledger.Faults()) > 0
}

// finishCommands runs the last checks. They may rely on a system without faults.
func (r *run) finishCommands(ctx context.Context) {
	if r.o.System.Has(system.NoLoad) {
		r.endLoad()
	}
	if r.commands == nil {
		return
	}
	if r.healed && !r.round.checked {
		r.runChecks(ctx, true)
	}
	_ = r.commands.Stop() // before the nodes end; close returns the error again
	r.endLoad()
}

// runChecks ends the load, and runs the suite and the anytime_ commands. "all" adds the last checks.
func (r *run) runChecks(ctx context.Context, all bool) {
	if r.commands.seesDrivers {
		r.commands.NoteAstray(r.failedCalls() - r.commands.failedBefore)
	}
	defer r.watch.endExplanation()
	r.steady.beginChecks()
	if all {
		r.commands.Finish(ctx)
	} else {
		r.commands.EndLoad(ctx)
	}
}

// close kills the commands that still run. c may be nil.
func (c *commands) close() error {
	if c == nil {
		return nil
	}
	err := c.Stop()
	if c.ports != nil {
		err = errors.Join(err, c.ports.Close())
	}
	return errors.Join(err, c.file.Close(), c.host.Close())
}
