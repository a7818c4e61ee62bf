package runner

import (
	"cmp"
	"context"
	"errors"
	"hash/fnv"
	"math/rand/v2"
	"slices"

	"whitewater/internal/cluster"
	"whitewater/internal/evidence/writelog"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/app"
	"whitewater/internal/runner/testcmd"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// usualRate is the operations per second that a scenario without a rate is taken to mean, if its load is test commands.
const usualRate = 200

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
	if err == nil && len(f.Templates) == 0 && (!system.HasSuite(sys) || len(sys.Tests.Services) > 0) {
		err = errors.New("the services have no test command in " + testcmd.InImage +
			": add one, or name other services; if the command of a service runs the tests, name it under `suite_service` instead")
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
	r.stage.Rate = cmp.Or(r.plan.Load.Rate, usualRate)
	if !sys.Has(system.TestCommands) {
		if sys.Has(system.NoLoad) {
			r.record.Update(c, func(s *runfolder.State) { s.Start = record.Monotonic() })
		}
		return nil
	}
	if err := app.AwaitSetup(ctx, r.setting()); err != nil {
		return err
	}
	chosen, err := r.chooseCommands()
	if err != nil {
		return err
	}
	r.commands, err = app.NewCommands(r.setting(), app.CommandsOptions{
		Chosen: chosen, Seed: r.o.Seed + r.o.Salt, Clients: cmp.Or(r.plan.Load.Clients, defaultClients), OnDriven: r.watch.count,
		Requests: &r.requests, Steady: r.steady, Settling: r.settling, Timeouts: r.timeouts, SuiteWatcher: r.watchSuite(),
		Tests: testcmd.Tests{Passing: r.o.Learned.Tests, Ignored: r.o.Learned.IgnoredTests, Only: r.o.OnlyTest},
	})
	if err != nil {
		return err
	}
	r.quiet.Follow(&r.stage, r.commands.Quiet, r.endFaults)
	r.record.Update(c, func(s *runfolder.State) {
		s.Start = record.Monotonic()
		s.Served = !sys.Has(system.Clients)
	})
	return r.commands.Prepare(ctx)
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
		r.commands.RunChecks(ctx, true)
	}
	_ = r.commands.Stop() // before the nodes end; close returns the error again
	r.endLoad()
}

// recordWrites stores what has become of the writes of the test commands, if their requests were seen.
func (r *run) recordWrites(ctx context.Context, recovered bool) {
	r.requests.WithWrites(func(tracker *writelog.Tracker) {
		var loadBegan int64
		r.record.Update(r.stage.Cluster, func(s *runfolder.State) { loadBegan = s.Start })
		app.RecordWrites(ctx, &r.stage, tracker, loadBegan, recovered)
	})
}
