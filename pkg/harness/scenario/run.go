package scenario

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"whitewater/pkg/bearer"
	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/witness"
	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/cluster"
	"whitewater/pkg/harness/diskfault"
	"whitewater/pkg/harness/driver"
	"whitewater/pkg/harness/load"
	"whitewater/pkg/harness/observe"
	"whitewater/pkg/harness/record"
	"whitewater/pkg/harness/system"
)

// proxyName is the proxy's name among the scraped targets.
const proxyName = "proxy"

// Options of one run. System, Dir and Bin are required.
type Options struct {
	System    *system.System
	Dir       string // folder for everything that the run writes; must be empty or missing
	Bin       string // folder with chaosproxy, and with programs that are not in PATH
	Seed      uint64
	TokenFile string         // file with the token of the proxy's control API; "": none
	Try       int            // counts from 1; all earlier tries had the verdict unknown
	StepPause time.Duration  // pause between an await and the next action, for people who watch the run
	Again     string         // the command that repeats this run; for the result
	Progress  func(Progress) // called five times a second; may be nil

	// Watch is called as soon as clients use the cluster. It may be nil.
	Watch func(Live) (Observer, error)

	ProxyCommand []string // cluster.Options.ProxyCommand
}

// Progress is the current state of a run.
type Progress struct {
	Phase  string        // start, the name of a step, recover, final, judge
	Line   int           // line of the current step in the scenario's file; 0: before or after the steps
	OK     int           // operations acknowledged so far
	Faults []check.Fault // faults that have begun, oldest first, without their effects

	// Deprecated: Use Faults.
	Fault string
}

// Active returns the names of the active faults.
func (p Progress) Active() string {
	var names []string
	for _, f := range p.Faults {
		if f.To == 0 {
			names = append(names, f.Name)
		}
	}
	return strings.Join(names, " ")
}

// Live is the cluster of a run, for an observer.
type Live struct {
	Cluster *cluster.Cluster
	Proxy   *chaos.Client
	Load    *load.Load
}

// Observer sees what a cluster does during a run. It must not change the cluster.
type Observer interface {
	Done(load.Operation) // is called after each operation of a client
	Progress(Progress)   // is called at each step, and five times a second
	Close()              // is called before the nodes end
}

// run is a scenario that is being run. Fields without a lock belong to the goroutine that called Run.
type run struct {
	s   *Scenario
	o   Options
	log *slog.Logger

	cluster *cluster.Cluster
	net     Network
	traffic *traffic
	scraper *observe.Scraper
	load    *load.Load
	kinds   []load.Kind // operations that the system has
	served  bool        // an operation has succeeded
	files   []*os.File  // files that closeFiles must close

	bound     map[string][]string // nodes by the name that a step gave them
	mark      mark
	ledger    ledger
	transfers []requestedTransfer

	findings []check.Finding // findings that this package makes, in addition to those of package check
	late     map[string]bool // names of the findings about exceeded time limits
	began    int64           // when the load began
	ended    int64           // when it ended; 0: not yet
	clocks   []ClockMove
	logs     map[string]check.Log
	witness  *witness.Report // nil: not known

	proxyExited bool
	starvedFor  time.Duration // most time that a process spent waiting for a CPU within one election timeout

	mu       sync.Mutex // guards progress, observer
	progress Progress
	observer Observer      // nil: none
	phased   chan struct{} // signals to reportProgress that the phase has changed
}

// Run runs a scenario and judges it. The result reports failures of the cluster. An error means that the harness failed, for instance
// because it cannot write to the folder, or that the nodes reject the flags of the scenario (a [*cluster.SettingsError]). All processes
// have ended when Run returns.
func Run(ctx context.Context, s *Scenario, o Options) (Result, error) {
	r := &run{s: s.fit(o.System), o: o, bound: map[string][]string{}, logs: map[string]check.Log{}, late: map[string]bool{}, phased: make(chan struct{}, 1)}
	started, clock := time.Now(), record.Monotonic()
	if err := r.createFolder(); err != nil {
		return Result{}, errors.Join(err, r.closeFiles())
	}
	defer r.reportProgress()()
	stopMeasuring := measureStarvation(r.electionTimeout())
	err := r.carryOut(ctx)
	r.starvedFor = stopMeasuring()
	if r.scraper != nil && !r.s.pauses() {
		r.starvedFor = max(r.starvedFor, slowestScrape(r.scraper.Samples()))
	}
	interrupted := ctx.Err() != nil
	if endErr := r.endAll(); endErr != nil && err == nil {
		err = fmt.Errorf("end the run: %w", endErr)
	}
	if err != nil && !interrupted {
		return Result{}, errors.Join(err, r.closeFiles())
	}
	result := r.judge(ctx, interrupted)
	result.Started, result.Clock, result.Seconds = started, clock, time.Since(started).Seconds()
	return result, errors.Join(r.write(result), r.closeFiles())
}

// fit returns a copy of the scenario. If the number of nodes or a time limit is not set, the copy has the system's value.
func (s Scenario) fit(sys *system.System) *Scenario {
	s.Cluster.Nodes = cmp.Or(s.Cluster.Nodes, sys.Nodes)
	s.Cluster.Mutant = CurrentName(s.Cluster.Mutant)
	s.Expect.Recovery = cmp.Or(s.Expect.Recovery, sys.Recovery)
	s.Timeline = slices.Clone(s.Timeline)
	for i := range s.Timeline {
		s.Timeline[i].Within = cmp.Or(s.Timeline[i].Within, sys.Recovery)
	}
	return &s
}

// createFolder creates the folder with the scenario, the seed and the harness's log.
func (r *run) createFolder() error {
	if err := os.MkdirAll(r.o.Dir, 0o755); err != nil {
		return err
	}
	err := errors.Join(
		os.WriteFile(filepath.Join(r.o.Dir, "scenario.yaml"), r.s.source, 0o644),
		os.WriteFile(filepath.Join(r.o.Dir, "seed"), []byte(strconv.FormatUint(r.o.Seed, 10)+"\n"), 0o644),
	)
	if err != nil {
		return err
	}
	f, err := r.create("harness.log")
	if err != nil {
		return err
	}
	r.log = slog.New(slog.NewTextHandler(f, &slog.HandlerOptions{Level: slog.LevelDebug}))
	return nil
}

// create creates a file that is written during the run.
func (r *run) create(name string) (*os.File, error) {
	f, err := os.Create(filepath.Join(r.o.Dir, name))
	if err != nil {
		return nil, err
	}
	r.files = append(r.files, f)
	return f, nil
}

func (r *run) closeFiles() error {
	var errs []error
	for _, f := range r.files {
		errs = append(errs, f.Close())
	}
	return errors.Join(errs...)
}

// carryOut runs all phases up to the judging. A failure of the cluster becomes a finding, not an error.
func (r *run) carryOut(ctx context.Context) error {
	r.phase("start", 0)
	if err := r.startCluster(ctx); err != nil {
		if rejected, ok := errors.AsType[*cluster.SettingsError](err); ok {
			return rejected
		}
		verdict := check.Fail
		if errors.Is(err, diskfault.ErrUnsupported) {
			verdict, err = check.Unknown, fmt.Errorf("not observed: %w", err)
		}
		r.addFinding(findStart, verdict, err)
		return nil
	}
	d, err := driver.New(ctx, r.o.System.Client, r.log)
	if err != nil {
		r.addFinding(findStart, check.Fail, err)
		return nil
	}
	if err := r.startLoad(ctx, d); err != nil {
		return err
	}
	if err := r.awaitService(ctx); err != nil {
		r.addFinding(findStart, verdictOf(err), err)
		return nil
	}
	if err := r.timeline(ctx); errors.Is(err, diskfault.ErrIncomplete) {
		return err // the simulated power loss is incomplete, so the run cannot be judged
	} else if err != nil {
		r.addFinding(findTimeline, verdictOf(err), err)
	}
	if ctx.Err() != nil {
		return nil
	}
	r.phase("recover", 0)
	notRecovered := r.recover(ctx)
	if notRecovered != nil {
		r.addFinding("recovery", verdictOf(notRecovered), notRecovered)
	}
	if ctx.Err() != nil {
		return nil
	}
	r.phase("final", 0)
	r.final(ctx, notRecovered == nil)
	return nil
}

// phase records that a phase or a step begins. "line" is the step's line number in the scenario file, or 0 for a phase.
func (r *run) phase(name string, line int) {
	r.log.Info("phase", "phase", name)
	faults := r.ledger.faults()
	for i := range faults {
		faults[i].Effect, faults[i].MinEffect = nil, nil // do not share maps that this goroutine still changes
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.progress.Phase, r.progress.Line, r.progress.Faults = name, line, faults
	select {
	case r.phased <- struct{}{}:
	default: // the last change has not been reported yet
	}
}

// operationDone counts an operation of the load.
func (r *run) operationDone(op load.Operation) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if op.Outcome == load.OK {
		r.progress.OK++
	}
	if r.observer != nil {
		r.observer.Done(op)
	}
}

// watch lets the observer see the cluster until unwatch.
func (r *run) watch() error {
	if r.o.Watch == nil {
		return nil
	}
	o, err := r.o.Watch(Live{r.cluster, r.net.Client, r.load})
	if err != nil {
		return err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.observer = o
	return nil
}

// unwatch closes the observer. Call it before the nodes end. It may be called more than once.
func (r *run) unwatch() {
	r.mu.Lock()
	o := r.observer
	r.observer = nil
	r.mu.Unlock()
	if o != nil {
		o.Close()
	}
}

const progressInterval = 200 * time.Millisecond

// reportProgress passes the run's progress to Options.Progress and the observer, until stop is called.
func (r *run) reportProgress() (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var done sync.WaitGroup
	done.Go(func() {
		ticker := time.NewTicker(progressInterval)
		defer ticker.Stop()
		for {
			select {
			case <-r.phased:
			case <-ticker.C:
			case <-ctx.Done():
				return
			}
			r.mu.Lock()
			p, o := r.progress, r.observer
			r.mu.Unlock()
			if r.o.Progress != nil {
				r.o.Progress(p.withFault())
			}
			if o != nil {
				o.Progress(p)
			}
		}
	})
	return func() {
		cancel()
		done.Wait()
	}
}

// addFinding adds a finding that comes from this package, not from package check.
func (r *run) addFinding(name string, v check.Verdict, err error) {
	r.log.Warn("finding", "check", name, "verdict", v, "err", err)
	if isLate(err) {
		r.late[name] = true
	}
	r.findings = append(r.findings, check.Finding{Check: name, Verdict: v, Summary: err.Error(), When: record.Monotonic()})
}

func (r *run) startCluster(ctx context.Context) error {
	token, err := bearer.ReadFile(r.o.TokenFile)
	if err != nil {
		return err
	}
	c, err := cluster.Start(ctx, cluster.Options{
		System: r.o.System, Dir: r.o.Dir, Bin: r.o.Bin, ProxyCommand: r.o.ProxyCommand, TokenFile: r.o.TokenFile, Nodes: r.s.Cluster.Nodes, Spares: r.s.Cluster.Spares, Flags: r.s.Cluster.Flags, Mutant: r.s.Cluster.Mutant,
		ReadyTimeout: time.Duration(r.o.System.Recovery), Snapshots: r.s.Cluster.Snapshots,
		Seed: r.o.Seed, Disks: r.s.usesDisks(), Clocks: r.s.MovesClocks(), ClusterID: newClusterID(), Logger: r.log,
		BeforeKill: r.scrapeNodes,
		Connect: func(url string) cluster.Proxy {
			r.net = ConnectChaos(url, token)
			r.traffic = recordTraffic(ctx, r.net.Client, r.o.Dir, r.log)
			return r.net
		},
	})
	if err != nil {
		return err
	}
	r.cluster = c
	if heartbeat := r.o.System.Heartbeat; heartbeat.Method != "" {
		if err := r.net.WatchHeartbeats(ctx, heartbeat); err != nil {
			return fmt.Errorf("make the proxy count heartbeats: %w", err)
		}
	}
	if !r.o.System.ShowsLeader() {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, defaultWithin)
	defer cancel()
	return c.Await(ctx, "the first leader", func(s cluster.Snapshot) bool { return s.Leader() != "" })
}

// newClusterID returns a random id that does not depend on the seed. Nodes of two runs on one machine thus never have the same cluster
// id.
func newClusterID() string { return strings.ToLower(rand.Text()[:12]) }

// startLoad starts the clients and the scraper.
func (r *run) startLoad(ctx context.Context, d load.Driver) error {
	samples, err := r.create("samples.jsonl")
	if err != nil {
		return err
	}
	history, err := r.create("history.jsonl")
	if err != nil {
		return err
	}
	r.scraper, err = observe.NewScraper(observe.ScraperOptions{Targets: r.scraped, Timeout: scrapeTime, Record: samples, Logger: r.log})
	if err != nil {
		return err
	}
	r.kinds, r.began = d.Kinds(), record.Monotonic()
	r.load, err = load.Start(ctx, r.loadOptions(d, history), r.endpoints)
	if err != nil {
		return err
	}
	r.setMark()
	return r.watch()
}

// startTime is how long the first operation may take: clients can be programs that a busy machine has to start first.
const startTime = 30 * time.Second

// awaitService waits until the system has executed an operation. A system that never does so cannot be judged. If the clients were never
// ready, that is not the system's fault.
func (r *run) awaitService(ctx context.Context) error {
	if r.s.Load.Off {
		r.served = true
		return nil
	}
	within := r.o.System.Recovery.Or(startTime)
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	err := r.load.AwaitOK(ctx, 1)
	r.served = err == nil
	what, history := "the first operation to succeed", r.load.History()
	if problem := load.FirstProblem(history, ""); problem != "" {
		what += "; " + problem
	}
	return timedOut(err, what, within, mustHappen && !load.OnlyLocal(history))
}

func (r *run) loadOptions(d load.Driver, history io.Writer) load.Options {
	l := r.s.Load
	mix := map[load.Kind]int{}
	for kind, weight := range l.Mix {
		mix[load.Kind(kind)] = weight
	}
	return load.Options{
		Driver: d, Clients: l.Clients, Keys: l.Keys, Mix: mix, Rate: l.Rate, Paused: l.Off, Seed: r.o.Seed,
		RequestTimeout: time.Duration(l.RequestTimeout), Deadline: time.Duration(l.Deadline),
		Record: history, Logger: r.log, OnDone: r.operationDone,
	}
}

// endpoints returns the nodes that clients can use: every one that has been started, even if it is down now.
func (r *run) endpoints() []load.Node {
	var nodes []load.Node
	for _, e := range r.cluster.Endpoints() {
		if hasRun(e) {
			nodes = append(nodes, load.Node{ID: e.ID, URL: e.URL})
		}
	}
	return nodes
}

// scraped returns the scraper's targets: the proxy and the running nodes.
func (r *run) scraped() []observe.Target {
	all := []observe.Target{{Node: proxyName, URL: r.cluster.ProxyURL() + "/metrics", Token: r.net.Token}}
	for _, e := range r.cluster.Endpoints() {
		if isRunning(e) && e.Metrics != "" {
			all = append(all, observe.Target{Node: e.ID, URL: e.Metrics})
		}
	}
	return all
}

// endAll ends whatever has been started. It stops the load, the scraper and the other clients before the processes that they call.
func (r *run) endAll() error {
	r.unwatch()
	var errs []error
	if r.load != nil {
		r.endLoad()
		errs = append(errs, r.load.Err())
	}
	if r.scraper != nil {
		r.scraper.Stop()
	}
	r.traffic.stop()
	if r.net.Client != nil {
		r.net.Close()
	}
	if r.cluster != nil {
		r.proxyExited = !r.cluster.ProxyAlive()
		errs = append(errs, r.cluster.Close())
	}
	return errors.Join(errs...)
}

// endLoad ends the clients. Operations that are still running get an unknown outcome.
func (r *run) endLoad() {
	r.load.Stop()
	if r.ended == 0 {
		r.ended = record.Monotonic()
	}
}
