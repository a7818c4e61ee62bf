package runner

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"whitewater/internal/cluster"
	"whitewater/internal/cluster/proxy"
	"whitewater/internal/driver/builtin"
	"whitewater/internal/instrument/disk"
	"whitewater/internal/network"
	"whitewater/internal/network/lan"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/app"
	"whitewater/internal/runner/attempts"
	"whitewater/internal/runner/recording"
	"whitewater/internal/system"
	"whitewater/pkg/bearer"
	"whitewater/pkg/harness/record"
)

// run is a plan that is being carried out. Fields without a lock belong to the goroutine that called Run.
type run struct {
	plan    *plan.Plan
	o       Options
	stage   stage.Stage
	record  *recording.Recorder
	watch   *watcher
	traffic *recording.Traffic
	metrics recording.Metrics
	rules   *recording.Rules // nil: the system has no rules about metrics

	commands         *app.Commands // nil: the system has none, or they have not begun
	requests         recording.Requests
	attempts         attempts.Attempts
	quiet            app.Quiet
	timeouts         *app.Timeouts
	settling         *app.Settling
	round            round
	answers          lateAnswers
	held             *cluster.Cluster // outlives the run: see Options.Hold
	redelivers       bool             // the workload takes messages that a time-out can bring back
	hearsChecksUntil atomic.Int64     // see hearChecks
	hasOutlasting    bool             // see recordOutlasting
	healed           bool             // all faults have ended, and the timeline is over

	leaderless, unserved bool // a plan that keeps going has begun without a leader, or without a successful operation
	bestEffort           bestEffort
	health               healthGate
	steady               *app.Steady // nil: the nodes are no services
	status               statusProof
	phaseName            string
	phaseBegan           int64
	decided              func()     // ends the run, because its verdict is certain
	asking               sync.Mutex // one call of Options.Decided at a time
	interrupted          <-chan struct{}
}

// errDecided ends a run whose verdict is certain.
var errDecided = errors.New("the verdict is certain")

// Run carries out a plan and returns the folder that describes the run. What the system did wrong is in the folder. An error means that
// the harness failed, for instance because it cannot write to the folder, or that the nodes reject their settings (a
// [*cluster.SettingsError]).
//
// If the system asks for machines and can have them (see [FallBack]), a child process does the work.
func Run(ctx context.Context, p *plan.Plan, o Options) (*runfolder.Folder, error) {
	o = FallBack(o, p)
	o.more = roundsAsText(o)
	p, o.System = p.Fit(o.System), o.System.Varied(p.Cluster.Vary)
	o.Progress = hidingSecrets(o.Progress, o.System)
	folder, err := createFolder(ctx, p, o)
	if err != nil {
		return nil, err
	}
	return folder, hideSecrets(folder, o.System, runAndHold(ctx, p, o, folder))
}

// runHere carries out a fitted plan in this process.
func runHere(parent context.Context, p *plan.Plan, o Options, folder *runfolder.Folder) (err error) {
	r := &run{plan: p, o: o, interrupted: parent.Done()}
	r.bestEffort.run = r
	r.health.run = r
	if r.record, err = recording.New(folder, o.System.ElectionTimeout(p.Cluster.Flags)); err != nil {
		return err
	}
	r.stage = stage.Stage{
		System: o.System, Flags: r.plan.Cluster.Flags, Seed: o.Seed, Log: r.record.Log, Journal: r.record.Journal, Folder: folder,
		Lenient: p.BestEffort,
	}
	r.watch = newWatcher(o)
	defer r.watch.stop()
	r.settling = app.NewSettling(r.setting())
	r.steady = app.NewSteady(r.setting(), r.settling, o.Learned.Steady)
	r.timeouts = app.NewTimeouts(r.setting(), r.settling, r.steady, r.watch)
	ctx, end := context.WithCancelCause(parent)
	defer end(nil)
	stopDating, stopFollowing := recording.DateOutput(folder), recording.FollowAssertions(&r.stage)
	r.decided = func() { end(errDecided) }
	err = r.carryOut(ctx)
	ending := runfolder.Completed
	if parent.Err() != nil {
		ending, err = runfolder.Interrupted, nil
	} else if ctx.Err() != nil {
		ending, err = runfolder.Decided, nil
	}
	if endErr := r.endAll(ending); endErr != nil && err == nil {
		err = fmt.Errorf("end the run: %w", endErr)
	}
	r.phase("judge", 0)
	return errors.Join(err, stopDating(), stopFollowing(), r.record.Close(), r.handOver())
}

// setting returns what package app knows of the run.
func (r *run) setting() app.Setting {
	return app.Setting{Plan: r.plan, Stage: &r.stage, Doing: &r.watch.doing}
}

// carryOut runs all phases. A failure of the cluster is recorded, not returned.
func (r *run) carryOut(ctx context.Context) error {
	r.phase("start", 0)
	if err := r.start(ctx); err != nil {
		r.holdUnstarted(r.stage.Cluster)
		if rejected, ok := errors.AsType[*cluster.SettingsError](err); ok {
			if errors.Is(err, cluster.ErrSetup) { // the folder must show that the nodes had started
				r.note(ctx, plan.FindStart, err, 0)
			}
			return rejected
		}
		r.note(ctx, plan.FindStart, err, r.o.System.Ready.Within)
		return nil
	}
	if r.o.StudyPatience > 0 {
		return r.study(ctx)
	}
	rules, err := r.record.StartRules(&r.stage, r.plan.Cluster.Nodes+r.plan.Cluster.Spares)
	if err != nil {
		return err
	}
	r.rules = rules
	defer rules.Stop()
	defer r.record.KeepCurrent(ctx, r.stage.Cluster)()
	defer r.record.NoteStates(ctx, r.stage.Cluster)()
	defer r.askWhileWaiting(ctx)()
	if err := r.timeline(ctx); errors.Is(err, disk.ErrIncomplete) {
		return err // the simulated power loss is incomplete, so the run cannot be judged
	} else if failed, ok := errors.AsType[*stepError](err); ok {
		r.note(ctx, plan.FindTimeline, err, failed.step.Within)
	}
	if ctx.Err() != nil {
		return nil
	}
	r.phase("recover", 0)
	notRecovered := r.recover(ctx)
	r.note(ctx, plan.FindRecovery, notRecovered, r.plan.Expect.Recovery)
	if ctx.Err() != nil {
		return nil
	}
	r.phase("final", 0)
	if r.o.NoLastChecks && r.commands != nil {
		r.commands.EndDrivers()
		return nil
	}
	r.requests.Enter(request.Checking)
	r.final(ctx, notRecovered == nil)
	return nil
}

// phase records that a phase or a step begins. "line" is the step's line in the scenario file, or 0 for a phase.
func (r *run) phase(name string, line int) {
	r.stage.Log.Info("phase", "phase", name)
	r.phaseName, r.phaseBegan = name, record.Monotonic()
	if c := r.stage.Cluster; c != nil {
		c.Attend(len(r.stage.Ledger.Open()) > 0)
		r.status.see(c.Snapshot(), len(r.stage.Ledger.Faults()) == 0)
	}
	if r.plan.KeepGoing {
		r.stage.Journal.Add(runfolder.Entry{Phase: &runfolder.Phase{Name: name, When: record.Monotonic()}})
	}
	r.stage.Record(r.stage.Ledger.Open()...)
	r.watch.Explain("", "")
	r.watch.Enter(name, line, r.stage.Ledger.Faults())
}

// start starts the cluster and the clients, and waits until the system serves them.
func (r *run) start(ctx context.Context) error {
	began := time.Now()
	prepare := func(o *cluster.Options) {
		o.Skips = plan.MaySkip(r.plan, r.o.System)
		r.plan.Prepare(o)
		cluster.ReportWaits(o, r.watch.wait)
	}
	if err := r.startCluster(ctx, prepare); err != nil {
		return err
	}
	r.bestEffort.longestStart = time.Since(began)
	printed := stage.OutputSizes(r.record.Folder, r.stage.Cluster.Nodes())
	if err := r.steady.Learn(ctx); err != nil {
		return err
	}
	sys, c := r.o.System, r.stage.Cluster
	r.record.Machine.Follow(c.ProcessIDs)
	if r.stage.Talk.At = time.Now(); c.Network().Abilities().Has(network.Sockets) {
		r.stage.Lookout = stage.NewLookout(func(since time.Time) ([]cluster.Bypass, error) { return cluster.Bypasses(c, since) }, r.record.Journal)
	}
	r.record.Update(c, func(s *runfolder.State) { s.Ready = record.Monotonic() })
	defer r.record.KeepCurrent(ctx, c)()
	within := max(sys.Patience(), time.Duration(sys.Ready.Within))
	if err := r.awaitLeader(ctx, "the first leader", within); err != nil {
		if r.leaderless = true; !r.goesOn(ctx, plan.FindStart, err, sys.Ready.Within) {
			return err
		}
	}
	if err := r.prepareCommands(ctx); err != nil {
		return err
	}
	if err := r.startLoad(ctx); err != nil {
		return err
	}
	r.restBeforeSingleTest()
	r.commands.BeginLoad(ctx)
	if r.steady != nil {
		r.stage.Mark.Watched = printed
	}
	if err := r.watch.observe(Live{c, r.stage.Net.Client, r.stage.Load}); err != nil {
		return err
	}
	if within = max(within, clientStart); sys.Traits().ServesAtOnce && r.plan.Load.Rate >= 1 {
		within = max(firstAnswer, 2*time.Duration(r.plan.Load.RequestTimeout))
	}
	err := r.awaitService(ctx, within)
	if r.unserved = err != nil; r.unserved && !r.goesOn(ctx, plan.FindStart, err, sys.Ready.Within) {
		return err
	}
	return nil
}

// startCluster starts the network and the nodes. "prepare" completes their options.
func (r *run) startCluster(ctx context.Context, prepare func(*cluster.Options)) error {
	token, err := bearer.ReadFile(r.o.TokenFile)
	if err != nil {
		return err
	}
	var watchErr error
	spec := r.plan.Cluster
	o := cluster.Options{
		System: r.o.System, Dir: r.o.Dir, Bin: r.o.Bin, ProxyCommand: r.o.ProxyCommand, TokenFile: r.o.TokenFile, Seed: r.o.Seed,
		Nodes: spec.Nodes, Spares: spec.Spares, Flags: spec.Flags, Mutant: spec.Mutant, Snapshots: spec.Snapshots,
		ClusterID:    strings.ToLower(rand.Text()[:11]) + "0", // not from the seed, so that two runs never share it; the digit marks it as an id in logs
		ReadyTimeout: 2 * r.o.System.Patience(), StopTimeout: r.o.System.Patience(), Logger: r.stage.Log, BeforeKill: r.metrics.ScrapeNodes,
		OnDifference: recording.NoteDifferences(r.stage.Journal), Interrupted: r.interrupted, KeepUnstarted: r.holdUnstarted, OnLAN: r.recordRequests,
	}
	r.o.chooseNetwork(&o, func(url string) cluster.Proxy {
		r.stage.Net = proxy.Connect(url, token)
		if r.record != nil {
			r.traffic = recording.StartTraffic(ctx, r.stage.Net.Client, r.o.Dir, r.stage.Log)
		}
		watchErr = r.watchHeartbeats(ctx)
		return r.stage.Net
	})
	prepare(&o)
	cluster.AskWith(&o, builtin.AskerOf)
	if r.record != nil {
		cluster.FollowFaultyStart(&o, r.record.Machine.Follow)
	}
	if r.o.more != nil && !r.o.System.PromisesTime() { // in a hunt, giving up early then accuses nobody
		cluster.EndSlowLoops(&o)
	}
	r.requests.Enter(request.Starting)
	r.stage.Cluster, err = cluster.Start(ctx, o)
	r.requests.Enter("")
	if first := o.FirstRequests; first != nil {
		fault.EnterFirstRequests(&r.stage, r.plan.Timeline[0].Name, first)
	}
	if errors.Is(err, disk.ErrUnsupported) {
		return fmt.Errorf("not observed: %w", err)
	}
	return cmp.Or(stage.AfterFirstCrash(err), watchErr)
}

// recordRequests begins to record the requests between the machines, unless the cluster only stands.
func (r *run) recordRequests(machines *lan.LAN) {
	if r.record != nil {
		r.steady.Follow(&r.requests, machines)
		r.requests.Begin(machines, &r.stage)
	}
}

// watchHeartbeats must be called before any node starts. Otherwise the proxy misses heartbeats that the first leader has counted.
func (r *run) watchHeartbeats(ctx context.Context) error {
	if !r.o.System.Has(system.Heartbeats) {
		return nil
	}
	if err := r.stage.Net.WatchHeartbeats(ctx, r.o.System.Heartbeat); err != nil {
		return fmt.Errorf("make the proxy count heartbeats: %w", err)
	}
	return nil
}

// awaitLeader waits for a leader, or one for each group, if the system shows them.
func (r *run) awaitLeader(ctx context.Context, what string, within time.Duration) error {
	if !r.o.System.Has(system.Leader) {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	defer r.watch.doing.Wait(what, within)()
	grouped := r.o.System.Has(system.Groups)
	err := r.stage.Cluster.Await(ctx, what, func(s cluster.Snapshot) bool { return allLed(s) && (!grouped || len(s.Groups()) > 0) })
	if err != nil && grouped {
		what += leaderless(r.stage.Cluster.Snapshot())
	}
	return stage.TimedOut(err, what, within, stage.MustHappen)
}

// endAll ends whatever has been started, clients before the processes that they call, and records how the run ended.
func (r *run) endAll(ending runfolder.Ending) error {
	r.watch.unobserve()
	errs := []error{r.commands.Close()}
	if r.stage.Load != nil {
		r.endLoad()
		errs = append(errs, r.stage.Load.Err())
	} else if r.commands != nil {
		r.endLoad()
	}
	r.metrics.Stop()
	r.stage.RecordUnfinished()
	r.recordOutlasting()
	r.traffic.Stop()
	r.requests.Close()
	r.stage.Lookout.Close()
	if ending != runfolder.Completed {
		r.record.FetchWitness(context.Background(), &r.stage)
	}
	if r.stage.Net.Client != nil {
		r.stage.Net.Close()
	}
	r.record.Update(r.stage.Cluster, func(s *runfolder.State) {
		s.Ending, s.Silent = ending, r.stage.Cluster != nil && r.stage.Cluster.Network().Health().Silent
	})
	if r.stage.Cluster != nil {
		recording.WriteFunctions(&r.stage)
		recording.WriteServices(&r.stage)
		errs = append(errs, r.steady.Write())
	}
	if r.stage.Cluster != nil && r.held == nil {
		errs = append(errs, r.stage.Cluster.Close())
	}
	return errors.Join(errs...)
}
