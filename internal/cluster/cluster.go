package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/cluster/action"
	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/host/local"
	"whitewater/internal/driver/registry"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/network/lan"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// Ports are fixed ports, for a cluster that is used by hand. With 0 the harness chooses.
type Ports struct {
	Nodes map[string]int // ports of n1, by port name; n2 uses each port + 1, and so on
	Links int            // port of the first link; other links use the following ports
	API   int            // the proxy's control API

	// Deprecated: Use Nodes["rpc"] and Nodes["http"].
	RPC, HTTP int
}

// Options configure a cluster. System, Dir, Nodes, ClusterID and Connect are required, and Bin or ProxyCommand.
type Options struct {
	System    *system.System
	Dir       string // folder for all files of the run
	Bin       string // folder with chaosproxy, and with programs that are not in PATH
	TokenFile string // absolute path of the token for the proxy's control API; "": the API requires no token
	Nodes     int    // initial members: n1, n2, …
	Spares    int    // further nodes, which Join can start
	ClusterID string
	Flags     map[string]string // further flags of the nodes, without dashes
	Mutant    string            // name of a planted bug; "" for none
	Snapshots int               // entries between two snapshots; 0: the system's default
	Seed      uint64            // seed for the proxy's random choices
	Ports     Ports
	Clocks    bool // enables MoveClocks; ClockError says whether the system supports it
	Drift     bool // with Clocks, enables SetClockRate; OwnClocksError says whether the machine supports it
	Skips     bool // enables Skip, and implies Clocks; SkipError says whether the system supports it
	Disks     bool // enables disk faults and power loss; this option makes writes slower
	NoEvents  bool // disables event logs, which would grow without limit; Snapshot and Await then only show which nodes run
	Machines  bool // each node gets a machine of its own; the caller must be a site of package machine
	Clients   bool // faults can hit clients that use the network's Entrance; with Machines, they get a machine

	Readdress bool // lets nodes trade addresses in Readdress; the harness's own calls then pass the switch, which is slower

	Functions bool // enables failpoints at functions: the nodes are traced
	Coverage  bool // with Functions: enables Failpoints.Survey and Failpoints.Coverage

	FirstCrash    *FirstCrash    // needs Disks or Functions; nil: none
	FirstRequests *FirstRequests // needs Machines; nil: none
	Switch        Switch         // carries the messages of nodes without ports; a proxy is then started only if Connect is set

	ProxyCommand []string                   // absolute path and first arguments of a program that acts as chaosproxy; nil: chaosproxy in Bin
	Connect      func(baseURL string) Proxy // returns a client of the proxy at this URL
	BeforeKill   func(nodes []string)       // called with the running nodes that are about to be ended; nil: nothing
	// OnDifference, if set, is called from any goroutine when a node meets something that differs from plain Linux, perhaps repeatedly.
	OnDifference func(record.Difference)
	// KeepUnstarted, if set, is offered a cluster whose nodes have not all started. If it returns true, it must close that cluster.
	KeepUnstarted func(*Cluster) bool
	// OnLAN, if set, gets the network between the machines before any node starts.
	OnLAN func(*lan.LAN)
	// Interrupted is closed when the user wants the run to end. A tracer that hangs is then killed within seconds.
	Interrupted  <-chan struct{}
	ReadyTimeout time.Duration // time limit for started nodes to become ready; default 20s
	StopTimeout  time.Duration // time limit for a node to exit after SIGTERM; default 10s
	Logger       *slog.Logger  // nil discards

	onWait        func(node, why string)                     // see ReportWaits
	askerOf       func(registry.Spec) (registry.Asker, bool) // see AskWith
	onFaultyStart func(processes func() []int)               // see FollowFaultyStart
	endsSlowLoops bool                                       // see EndSlowLoops
}

// AskWith gives a cluster the function that makes the driver for the key "ask" of a system file. Without it, such calls fail.
// The caller passes it in so that this package links no database's client.
func AskWith(o *Options, askerOf func(registry.Spec) (registry.Asker, bool)) { o.askerOf = askerOf }

// FollowFaultyStart makes a cluster pass on [Cluster.ProcessIDs] before a first start that gets a fault. Such a start is judged, so it
// matters whether its processes have had to wait for a processor.
func FollowFaultyStart(o *Options, follow func(processes func() []int)) { o.onFaultyStart = follow }

// EndSlowLoops makes a cluster give up a node that crashes in a loop after a fault in its first start, even if each crash takes long.
func EndSlowLoops(o *Options) { o.endsSlowLoops = true }

// ReportWaits makes a cluster say, from any goroutine, why a process is not ready yet. "why" is empty once the wait for it is over.
func ReportWaits(o *Options, report func(node, why string)) { o.onWait = report }

func (o Options) withDefaults() Options {
	o.System, o.Clocks = o.System.OrDefault(), o.Clocks || o.Skips
	o.ReadyTimeout = cmp.Or(o.ReadyTimeout, 20*time.Second) // a busy machine takes seconds to start a few processes
	o.StopTimeout = cmp.Or(o.StopTimeout, 10*time.Second)
	if o.BeforeKill == nil {
		o.BeforeKill = func([]string) {}
	}
	if o.onWait == nil {
		o.onWait = func(string, string) {}
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	return o
}

// Cluster is a set of nodes and the proxy between them. Methods that change nodes must be called from one goroutine at a
// time; the others (Endpoints, State, Snapshot, Await, Unexpected) may be called from any.
type Cluster struct {
	Caller action.Caller // makes the calls of the system's file

	roster
	opts     Options
	network  wiring
	starter  starter
	poller   poller
	once     sync.Once // for Close
	closeErr error

	restarting atomic.Bool
}

// Start starts the proxy and the nodes. After an error no process is left, unless Options.KeepUnstarted takes them.
func Start(ctx context.Context, opts Options) (*Cluster, error) {
	c := &Cluster{opts: opts.withDefaults()}
	if least := c.opts.System.LeastNodes(); c.opts.Nodes < least && least > 1 {
		return nil, &SettingsError{fmt.Errorf("%s needs %d nodes for its roles and placeholders, not %d", c.opts.System.Name, least, c.opts.Nodes)}
	}
	if s := c.opts.System; s.Has(system.Services) && c.opts.Nodes+c.opts.Spares != s.Nodes {
		return nil, &SettingsError{fmt.Errorf("the services of %s have %s, not %d", s.Name, plural.Count(s.Nodes, "node"), c.opts.Nodes+c.opts.Spares)}
	} else if why := s.NeedsMachines(); why != "" && !c.opts.Machines {
		return nil, &SettingsError{fmt.Errorf("%s cannot run without machines: %s", s.Name, why)}
	}
	c.starter = starter{opts: &c.opts, roster: &c.roster, network: &c.network, launcher: local.NewLauncher()}
	err := c.starter.place()
	c.network = wiring{opts: &c.opts, layout: layoutOf(&c.opts, c.nodes)}
	c.starter.caller = action.Caller{Hosts: &c.roster, Limit: c.opts.System.Patience() / 2, Log: c.opts.Logger} // leaves time for another attempt
	if c.opts.askerOf != nil {
		c.starter.caller.Asker, _ = c.opts.askerOf(c.opts.System.Client)
	}
	if err == nil {
		c.starter.caller.TLS, err = c.opts.System.Client.TLS.Config()
	}
	c.Caller = c.starter.caller
	c.poller = poller{roster: &c.roster, pages: c.starter.statusPages, logger: c.opts.Logger}
	paths := map[string]string{}
	for _, n := range c.nodes {
		if n.spec = c.starter.spec(n); n.spec.Events != "" {
			paths[n.ID] = n.spec.Events
		}
	}
	c.watcher = newWatcher(c.Nodes(), paths)
	if err == nil {
		err = c.starter.connect(ctx)
	}
	if err == nil && !c.opts.NoEvents {
		err = c.poller.start()
	}
	isFaulty := opts.FirstRequests != nil || opts.FirstCrash != nil
	if err == nil && isFaulty && opts.onFaultyStart != nil {
		opts.onFaultyStart(c.ProcessIDs)
	}
	if err == nil {
		err = c.disturb(ctx, c.startNodes)
	}
	if err != nil && c.network.Network != nil && opts.KeepUnstarted != nil && opts.KeepUnstarted(c) {
		return nil, err
	}
	if err != nil {
		return nil, errors.Join(err, c.Close())
	}
	return c, nil
}

// startNodes starts the first members, and prepares them for the clients.
func (c *Cluster) startNodes(ctx context.Context) error {
	if err := c.starter.launch(ctx, c.nodes[:c.opts.Nodes]); err != nil {
		return err
	}
	c.spareSetup()
	return c.Prepare(ctx, c.setUp)
}

// listenAddress returns the i-th loopback address from a base port. With base 0 the kernel chooses the port.
func listenAddress(base, i int) string {
	if base == 0 {
		return "127.0.0.1:0"
	}
	return fmt.Sprintf("127.0.0.1:%d", base+i)
}

// ProxyURL returns the base URL of the proxy's control API; "" if there is no proxy.
func (c *Cluster) ProxyURL() string { return c.network.url }

// EventLog returns the path of a node's event log, "" if the system has none. Some systems log only what the node applied.
func (c *Cluster) EventLog(id string) string {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, n := range c.nodes {
		if n.ID == id {
			return cmp.Or(n.EventLog(), n.spec.Applied)
		}
	}
	return ""
}

// Endpoint holds the addresses of a node.
type Endpoint struct {
	ID       string
	URL      string // address that clients use
	Peer     string // host:port of the first peer port; "": none
	Metrics  string // URL of raftnode's metrics; "": none
	Messages string // file in which the node logs its calls to other nodes; "": none
	Up       string // URL that shows that the node serves clients, for `harness up`; "": none
	Status   []observe.StatusPage
	State    State
	Started  bool // a process of this node has been ready
	Untested bool // it has never passed the test of readiness that its image implies; see [system.Role.Presumed]

	Role   system.Role
	Serves bool   // clients call it
	Votes  bool   // see [system.System.Votes]
	Server string // the name of the process that clients call

	Prometheus string // URL of the page that the rules of the system file are about; "": none

	Listen map[string]string // host:port by the name of the port; it must not be changed
	// StrayStatus is when the status was last asked for, and given, although the node did not count as running; 0: never.
	StrayStatus int64

	// Deprecated: Use URL and Peer.
	HTTP, RPC string
}

// Endpoints returns the endpoints of all nodes, in order.
func (c *Cluster) Endpoints() []Endpoint {
	c.mu.Lock()
	defer c.mu.Unlock()
	var all []Endpoint
	for _, n := range c.nodes {
		all = append(all, Endpoint{
			ID: n.ID, URL: n.spec.URL, Peer: n.place.Listen[c.opts.System.FirstPeer()], Metrics: n.spec.Metrics,
			Messages: n.spec.Messages, Up: n.spec.Up, Status: c.starter.statusPages(n), State: n.state, Started: n.served, Untested: n.untested.Load(),
			Listen: n.place.Listen, StrayStatus: n.stray, Role: n.role, Serves: n.serves, Votes: n.votes, Server: n.server().part,
			Prometheus: n.spec.Prometheus, HTTP: n.spec.URL, RPC: n.place.Listen[c.opts.System.FirstPeer()],
		})
	}
	return all
}

// ProxyAlive reports whether the proxy still runs.
func (c *Cluster) ProxyAlive() bool { return c.network.proxyAlive() }

// Snapshot returns the state of the cluster as far as the event logs show it.
func (c *Cluster) Snapshot() Snapshot {
	s, _, _ := c.watcher.snapshot() // Await returns the error if a log cannot be read
	return s
}

// Await returns once condition holds. The parameter "what" describes the condition in error messages.
func (c *Cluster) Await(ctx context.Context, what string, condition func(Snapshot) bool) error {
	return c.watcher.await(ctx, what, condition)
}

// Close kills all processes that still run. For a clean end call Stop first. Close may be called more than once.
func (c *Cluster) Close() error {
	c.once.Do(func() { c.closeErr = c.close() })
	return c.closeErr
}

func (c *Cluster) close() error {
	all := c.withSides(c.nodes)
	c.mu.Lock()
	c.closing = true
	var processes []host.Process
	for _, n := range all {
		if n.process != nil {
			processes = append(processes, n.process)
		}
	}
	c.mu.Unlock()
	if c.network.process != nil {
		processes = append(processes, c.network.process)
	}
	var errs []error
	for _, p := range processes {
		errs = append(errs, p.Signal(syscall.SIGKILL))
	}
	c.starter.launcher.Close()
	for _, p := range processes {
		<-p.Exited()
	}
	c.starter.watches.Wait()
	c.poller.stop()
	if asker := c.starter.caller.Asker; asker != nil {
		asker.Close()
	}
	c.watcher.close()
	errs = append(errs, c.starter.closeSuiteHost())
	for _, n := range c.nodes {
		errs = append(errs, n.proofs.close(), n.host.Close(), c.starter.closeTracer(n))
		if n.disk != nil {
			errs = append(errs, n.disk.Forget())
		}
	}
	if c.starter.skipper != nil {
		errs = append(errs, c.starter.skipper.Close())
	}
	errs = append(errs, c.network.close())
	return errors.Join(errs...)
}
