package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"syscall"
	"time"

	"whitewater/pkg/harness/observe"
	"whitewater/pkg/harness/system"
)

const proxyProgram = "chaosproxy"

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
	Disks     bool // enables disk faults and power loss; this option makes writes slower
	NoEvents  bool // disables event logs, which would grow without limit; Snapshot and Await then only show which nodes run

	ProxyCommand []string                   // absolute path and first arguments of a program that acts as chaosproxy; nil: chaosproxy in Bin
	Connect      func(baseURL string) Proxy // returns a client of the proxy at this URL
	BeforeKill   func(nodes []string)       // called with the running nodes that are about to be ended; nil: nothing
	ReadyTimeout time.Duration              // time limit for started nodes to become ready; default 20s
	StopTimeout  time.Duration              // time limit for a node to exit after SIGTERM; default 10s
	Logger       *slog.Logger               // nil discards
}

func (o Options) withDefaults() Options {
	o.System = o.System.OrDefault()
	o.ReadyTimeout = cmp.Or(o.ReadyTimeout, 20*time.Second) // a busy machine takes seconds to start a few processes
	o.StopTimeout = cmp.Or(o.StopTimeout, 10*time.Second)
	if o.BeforeKill == nil {
		o.BeforeKill = func([]string) {}
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	return o
}

// Cluster is a set of nodes and the proxy between them. Methods that change nodes must be called from one goroutine at a
// time; the others (Endpoints, State, Snapshot, Await, Unexpected) may be called from any.
type Cluster struct {
	opts     Options
	launcher *Launcher
	proxy    Proxy
	proxyURL string
	proxyRun *Process
	nodes    []*Node
	dial     map[Link]string // listen address of each link; a key with an empty From gives the address that callers share
	watcher  *watcher
	watches  sync.WaitGroup // for watchExit, one per process
	polls    sync.WaitGroup // for poll, one per node
	endPolls func()
	once     sync.Once // for Close
	closeErr error

	mu         sync.Mutex // guards the nodes' fields, unexpected, closing
	unexpected []Exit
	closing    bool
}

// Start starts the proxy and the nodes. After an error no process is left.
func Start(ctx context.Context, opts Options) (*Cluster, error) {
	c := &Cluster{opts: opts.withDefaults(), launcher: NewLauncher()}
	err := c.place()
	paths := map[string]string{}
	for _, n := range c.nodes {
		if n.spec = c.spec(n); n.spec.Events != "" {
			paths[n.ID] = n.spec.Events
		}
	}
	c.watcher = newWatcher(c.Nodes(), paths)
	if err == nil {
		c.endPolls, err = c.pollStatus()
	}
	if err == nil {
		err = c.start(ctx)
	}
	if err != nil {
		return nil, errors.Join(err, c.Close())
	}
	return c, nil
}

// place gives every node a folder and ports.
func (c *Cluster) place() error {
	dir, err := filepath.Abs(c.opts.Dir) // nodes have another working directory
	if err != nil {
		return err
	}
	for i := range c.opts.Nodes + c.opts.Spares {
		id := "n" + strconv.Itoa(i+1)
		n := &Node{ID: id, Dir: filepath.Join(dir, id), state: Down, member: i < c.opts.Nodes}
		n.place = system.Place{Name: id, Dir: n.Dir, Listen: map[string]string{}}
		if i >= c.opts.Nodes {
			n.state = Absent
		}
		c.nodes = append(c.nodes, n)
		for _, name := range c.opts.System.Ports {
			if base := c.opts.Ports.first(name); base != 0 {
				n.place.Listen[name] = listenAddress(base, i)
				continue
			}
			port, err := reservePort()
			if err != nil {
				return err
			}
			n.ports = append(n.ports, port)
			n.place.Listen[name] = port.address()
		}
	}
	return nil
}

func (c *Cluster) start(ctx context.Context) error {
	if err := c.startProxy(ctx); err != nil {
		return err
	}
	if err := c.createLinks(ctx); err != nil {
		return err
	}
	return c.launch(ctx, c.nodes[:c.opts.Nodes])
}

// listenAddress returns the i-th loopback address from a base port. With base 0 the kernel chooses the port.
func listenAddress(base, i int) string {
	if base == 0 {
		return "127.0.0.1:0"
	}
	return fmt.Sprintf("127.0.0.1:%d", base+i)
}

func (c *Cluster) startProxy(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, c.opts.ReadyTimeout)
	defer cancel()
	dir := filepath.Join(c.opts.Dir, "proxy")
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	command := c.opts.ProxyCommand
	if len(command) == 0 {
		program, err := filepath.Abs(filepath.Join(c.opts.Bin, proxyProgram))
		if err != nil {
			return err
		}
		command = []string{program}
	}
	p, err := StartProcess(c.launcher, Command{
		Name: proxyProgram, Dir: dir, Program: command[0],
		Args: slices.Concat(command[1:], []string{
			"--listen=" + listenAddress(c.opts.Ports.API, 0), "--seed=" + strconv.FormatUint(c.opts.Seed, 10), "--token-file=" + c.opts.TokenFile,
		}),
	})
	if err != nil {
		return err
	}
	c.proxyRun = p
	fields, err := p.AwaitReady(ctx)
	if err != nil {
		return err
	}
	if fields["api"] == "" {
		return fmt.Errorf("the ready line of chaosproxy has no api=HOST:PORT")
	}
	c.proxyURL = "http://" + fields["api"]
	c.proxy = c.opts.Connect(c.proxyURL)
	return nil
}

// Nodes returns the names of all nodes, spare ones too, in order.
func (c *Cluster) Nodes() []string {
	var ids []string
	for _, n := range c.nodes {
		ids = append(ids, n.ID)
	}
	return ids
}

// ProxyURL returns the base URL of the proxy's control API.
func (c *Cluster) ProxyURL() string { return c.proxyURL }

// EventLog returns the path of a node's event log, "" if the system has none. Some systems log only what the node applied.
func (c *Cluster) EventLog(id string) string {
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
			Messages: n.spec.Messages, Up: n.spec.Up, Status: n.statusPages(), State: n.state, Started: n.served,
			HTTP: n.spec.URL, RPC: n.place.Listen[c.opts.System.FirstPeer()],
		})
	}
	return all
}

// State returns the state of a node.
func (c *Cluster) State(id string) State {
	for _, e := range c.Endpoints() {
		if e.ID == id {
			return e.State
		}
	}
	return Down
}

// ProxyAlive reports whether the proxy still runs.
func (c *Cluster) ProxyAlive() bool { return !c.proxyRun.hasExited() }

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
	c.mu.Lock()
	c.closing = true
	processes := []*Process{c.proxyRun}
	for _, n := range c.nodes {
		processes = append(processes, n.process)
	}
	c.mu.Unlock()
	var errs []error
	for _, p := range processes {
		if p != nil {
			errs = append(errs, p.Signal(syscall.SIGKILL))
		}
	}
	c.launcher.Close()
	for _, p := range processes {
		if p != nil {
			<-p.Exited()
		}
	}
	c.watches.Wait()
	if c.endPolls != nil {
		c.endPolls()
	}
	c.watcher.close()
	for _, n := range c.nodes {
		if n.disk != nil {
			errs = append(errs, n.disk.Forget())
		}
		for _, port := range n.ports {
			errs = append(errs, port.release())
		}
	}
	return errors.Join(errs...)
}
