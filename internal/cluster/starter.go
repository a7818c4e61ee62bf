package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"whitewater/internal/cluster/action"
	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/host/container"
	"whitewater/internal/cluster/host/local"
	"whitewater/internal/evidence/assertion"
	"whitewater/internal/instrument/disk"
	"whitewater/internal/instrument/leakcheck"
	"whitewater/internal/instrument/skip"
	"whitewater/internal/system"
	"whitewater/pkg/chaos/process"
	"whitewater/pkg/harness/record"
)

// starter starts the processes of nodes.
type starter struct {
	opts     *Options
	roster   *roster
	network  *wiring
	launcher *local.Launcher
	caller   action.Caller
	skipper  *skip.Skipper // nil without Options.Skips
	storage  container.Storage
	suite    *container.Host         // of the service that is the suite; nil: none
	watches  sync.WaitGroup          // for watchExit, one per process
	crashed  atomic.Pointer[Crashed] // by Options.FirstCrash
	untraced atomic.Pointer[error]   // why Options.Functions has no effect
	hope     atomic.Int64            // when a node was last seen on its way to readiness; see whileHopeful
}

// connect starts the network. Only then are the addresses known that placeholders in a status stand for.
func (s *starter) connect(ctx context.Context) error {
	if err := s.network.start(ctx, s.launcher); err != nil {
		return err
	}
	for _, n := range s.roster.nodes {
		spec := s.spec(n)
		s.roster.mu.Lock()
		n.spec = spec
		s.roster.mu.Unlock()
	}
	if err := s.makeSuiteHost(); err != nil {
		return err
	}
	return errors.Join(s.serveNames(), s.prepareSkips())
}

// launch starts the processes of nodes and waits until they are ready.
func (s *starter) launch(ctx context.Context, nodes []*Node) error {
	if err := s.network.setPower(nodes, true); err != nil {
		return err
	}
	if s.opts.System.Has(system.Services) {
		return s.launchServices(ctx, nodes)
	}
	for _, group := range s.inOrder(nodes) {
		if err := s.launchGroup(ctx, group); err != nil {
			return err
		}
	}
	return nil
}

// launchGroup starts nodes at the same time, and then their further processes.
func (s *starter) launchGroup(ctx context.Context, group []*Node) error {
	defer s.network.zone.announce(group)()
	for _, n := range group {
		if err := s.roster.endSides(n); err != nil {
			return err
		}
		if err := s.initialize(ctx, n); err != nil {
			return err
		}
	}
	if err := (Failpoints{s}).startGroup(ctx, group); err != nil {
		return err
	}
	return s.startAll(ctx, s.roster.withSides(group)[len(group):])
}

// within returns how long a process may take to become ready.
func (s *starter) within(r system.Ready) time.Duration {
	return r.Within.Or(s.opts.System.Ready.Within.Or(s.opts.ReadyTimeout))
}

// startAll starts one process for each node or side, and waits until they are ready.
func (s *starter) startAll(ctx context.Context, nodes []*Node) error {
	from, err := s.spawn(ctx, nodes)
	if err != nil {
		return err
	}
	return s.awaitAll(ctx, nodes, from)
}

// spawned is the moment before processes were started.
type spawned struct {
	began  time.Time
	before Snapshot
}

func (s *starter) spawn(ctx context.Context, nodes []*Node) (spawned, error) {
	from := spawned{began: time.Now()}
	from.before, _, _ = s.roster.watcher.snapshot() // awaitReady returns the error if a log cannot be read
	for _, n := range nodes {
		start := s.startNode
		if n.isSide() {
			start = s.startSide
		}
		if err := start(ctx, n); err != nil {
			return from, err
		}
	}
	return from, nil
}

func (s *starter) awaitAll(ctx context.Context, nodes []*Node, from spawned) error {
	for _, n := range nodes {
		ctx, cancel := context.WithDeadline(ctx, from.began.Add(s.opts.FirstRequests.extend(n.ID, s.startTime(n))))
		defer cancel()
		wait, stop := s.whileHopeful(ctx, n, from.began)
		if err := s.awaitReady(wait, n, from.before.Views[n.ID].Starts); err != nil {
			defer stop()
			return notReady(wait, n, explain(n.process, err))
		}
		stop()
		n.firstStart = cmp.Or(n.firstStart, time.Since(from.began))
		s.network.Ready(ctx, n.ID)
	}
	return nil
}

func (s *starter) startNode(ctx context.Context, n *Node) error {
	spec := s.spec(n)
	n.installs = n.startsInstaller(spec.Program)
	if err := n.writeFiles(spec.Files); err != nil {
		return err
	}
	if err := errors.Join(s.giveDisk(n), s.traceFunctions(n)); err != nil {
		return err
	}
	if s.network.redirects() {
		ports, err := s.network.Redirects(n.ID)
		if err != nil {
			return err
		}
		n.disk.Redirect(ports)
	}
	program, err := n.program(spec.Program)
	if err != nil {
		return err
	}
	variables, err := s.giveClock(n, spec)
	if err != nil {
		return err
	}
	spec.Env = append(spec.Env, variables...)
	return s.run(ctx, n, spec, host.Command{
		Name: n.ID, Program: program, Args: spec.Args, Env: spec.Env, Ready: readyLine(spec.Ready), Disk: s.diskOf(n), Main: true,
	})
}

// giveDisk gives a node a simulated disk, if it needs one and has none.
func (s *starter) giveDisk(n *Node) error {
	if needs := s.opts.Disks || s.network.redirects(); !needs || n.disk != nil {
		return nil
	}
	nodeDisk, err := n.host.Disk()
	if err != nil {
		return err
	}
	nodeDisk.OnConnect, nodeDisk.OnRefuse = func(port uint16) { s.network.Calling(n.ID, port) }, s.noteRefusals(n)
	if nodeDisk.Interrupted = s.opts.Interrupted; s.skipper != nil {
		nodeDisk.FollowSkips(s.skipper.Offset)
	}
	nodeDisk.OnDifference = func(d record.Difference) {
		d.Node = n.ID
		s.differ(d)
	}
	s.roster.mu.Lock()
	defer s.roster.mu.Unlock()
	n.disk = nodeDisk
	return nil
}

// diskOf returns the disk that watches the processes of a node; nil if none must.
func (s *starter) diskOf(n *Node) *disk.Disk {
	if n.role.IsWatched() || n.sharesDisk() || s.network.redirects() {
		return n.disk
	}
	return nil
}

// run replaces the process of a node or a side.
func (s *starter) run(ctx context.Context, n *Node, spec system.Node, c host.Command) error {
	if err := s.roster.endPrevious(n); err != nil {
		return err
	}
	if n.disk != nil { // a side has none
		if n.starting = DuringRestart; !n.served {
			n.starting = DuringFirstStart
		}
		n.label()
	}
	c.Ports, c.Tracer = n.system.PortsOf(n.part), n.owner.tracer
	if c.Tracer != nil {
		c.Env = leakcheck.Off(c.Env)
	}
	p, err := s.startProcess(ctx, n, c)
	if err != nil {
		return err
	}
	if n.installs && n.disk != nil {
		n.disk.PlanSync(n.hasInstalled(p.Pid()))
	}
	if n.role.IsSupervised() || s.opts.FirstRequests.lasts() {
		p = s.supervise(n, p, c)
	}
	ended := make(chan struct{})
	s.roster.mu.Lock()
	n.process, n.expected, n.ended, n.spec = p, n.role.Once, ended, spec
	n.started, n.coldStart = time.Now(), false
	n.startedAt = record.Monotonic()
	s.roster.mu.Unlock()
	s.watches.Go(func() {
		defer close(ended)
		s.roster.watchExit(n, p, s.opts.Logger)
	})
	if n.spawned != nil {
		n.spawned()
	}
	return nil
}

// exitTime is how long it may take until the exit of a process that has ended is known.
const exitTime = time.Second

// startProcess starts one process of a node or a side, and tells the network and the node's view of it.
func (s *starter) startProcess(ctx context.Context, n *Node, c host.Command) (host.Process, error) {
	if s.opts.System.Compose && !n.isSide() { // as Docker does at each start
		if err := s.writeNames(slices.Index(s.roster.nodes, n)); err != nil {
			return nil, fmt.Errorf("start %s: %w", n.ID, err)
		}
	}
	if settings := n.owner.system.Sysctls; len(settings) > 0 {
		if err := s.network.lan.Configure(n.ID, settings); err != nil {
			return nil, &SettingsError{fmt.Errorf("the sysctls of %s: %w: correct the value, or remove it", n.ID, err)}
		}
	}
	var failed int64
	if n.disk != nil {
		failed = n.disk.Failed()
	}
	p, err := n.start(c)
	if err != nil {
		return nil, err
	}
	if err := s.register(ctx, n.ID, n.part, p); err != nil {
		select {
		case <-p.Exited(): // that is the cause, and its own words say more
		case <-time.After(exitTime):
			return nil, errors.Join(err, p.Kill())
		}
	}
	s.roster.mu.Lock()
	n.diskFailed, n.failedBefore = n.fault.Fails(), failed
	s.roster.mu.Unlock()
	s.assumeRole(n)
	return p, nil
}

// supervise returns a process that begins as p, and runs the command again when the role's policy says so.
func (s *starter) supervise(n *Node, p host.Process, c host.Command) host.Process {
	restart := func() (host.Process, error) {
		ctx, cancel := context.WithTimeout(context.Background(), s.opts.ReadyTimeout)
		defer cancel()
		p, err := s.startProcess(ctx, n, c)
		if err != nil {
			s.opts.Logger.Warn("cannot restart a node", "node", n.ID, "err", err)
			return nil, err
		}
		s.roster.mu.Lock()
		defer s.roster.mu.Unlock()
		s.roster.noteBack(n)
		return p, nil
	}
	watched := supervise(p, restart, func(end host.End) bool { return s.roster.noteRestart(n, end, s.opts) })
	s.watches.Go(watched.run)
	return watched
}

// spec returns the command line and the addresses of a node.
func (s *starter) spec(n *Node) system.Node {
	spec := s.opts.System.Node(s.described(), slices.Index(s.roster.nodes, n), system.Choice{
		Joins: n.joins, Events: !s.opts.NoEvents, Flags: s.opts.Flags, Mutant: s.opts.Mutant, Snapshots: s.opts.Snapshots,
		Clock: s.opts.Clocks && OwnClocksError() != nil,
	})
	spec.Env = append(spec.Env, process.NameVariable+"="+n.ID) // by this the proxy knows the node's daemons
	if spec.Events != "" {
		spec.Env = append(spec.Env, "WHITEWATER_EVENTS=complete") // the checks need every event, so the node must not drop any
	}
	return spec
}

// described returns the cluster in the form that the placeholders of a system file need.
func (s *starter) described() system.Cluster {
	d := system.Cluster{
		ID: s.opts.ClusterID, First: s.opts.Nodes, Members: s.roster.Members(),
		Address: func(to, port string) string { return s.network.address("", to, port) },
		Link:    s.network.address,
	}
	for _, n := range s.roster.nodes {
		d.Nodes = append(d.Nodes, n.place)
	}
	return d
}

// program returns the path of the node's program.
func (n *Node) program(name string) (string, error) {
	path, err := n.host.Find(name)
	if err != nil {
		return "", &SettingsError{err}
	}
	return path, nil
}

// start starts a command on the node's host.
func (n *Node) start(c host.Command) (host.Process, error) {
	n.owner.starts.Lock()
	defer n.owner.starts.Unlock()
	variables, err := assertion.Prepare(string(n.host.Files()), n.host.Place().Dir, cmp.Or(strings.TrimSuffix(c.Logs, "."), system.MainProcess))
	if err != nil {
		return nil, err
	}
	c.Env = slices.Concat(c.Env, variables)
	p, err := n.host.Start(c)
	if errors.Is(err, host.ErrOrdinaryUser) {
		err = &SettingsError{err}
	}
	return p, err
}

// awaitReady waits until a node's new process can serve. "starts" is the number of start events from the node's earlier processes.
func (s *starter) awaitReady(ctx context.Context, n *Node, starts int) error {
	if err := s.runHooks(ctx, n); err != nil {
		return err
	}
	await := s.awaitService
	if n.role.Once {
		await = s.awaitCompletion
	}
	if err := await(ctx, n); err != nil && !s.isNoServer(ctx, n) {
		if s.rejectsSettings(n) {
			return &SettingsError{err}
		}
		return err
	}
	if n.EventLog() != "" {
		// Wait for the start event. Until it has been read, the node's view still describes the previous process.
		err := s.roster.watcher.await(ctx, "the start event of "+n.ID, func(now Snapshot) bool { return now.Views[n.ID].Starts > starts })
		if err != nil {
			return err
		}
	}
	if n.disk != nil {
		n.disk.SyncIfPlanned() // an installer has started the server as its child
	}
	n.starting, n.installs = "", false
	n.label()
	n.proofs.clockReads() // a start script reads the clock too, so only later reads count
	s.roster.mu.Lock()
	defer s.roster.mu.Unlock()
	n.served = true
	if !n.process.HasExited() { // otherwise watchExit sets the state
		s.roster.setStateLocked(n, Running)
		s.roster.noteBack(n)
		n.readyAt = record.Monotonic()
	}
	return nil
}

// rejectsSettings reports whether a node has exited because of its command line. If the system defines no exit code for this case, any
// exit of a node that was never ready counts, unless a node was made to crash, or it has lost a port, or has crashed as no program does on purpose.
func (s *starter) rejectsSettings(n *Node) bool {
	if !n.process.HasExited() || s.crashed.Load() != nil {
		return false
	}
	code, end := n.system.SettingsExit, n.process.End()
	return !end.OutOfMemory && !end.PortLost && (code == 0 && !n.served && !end.Accident || code != 0 && end.Code == code)
}
