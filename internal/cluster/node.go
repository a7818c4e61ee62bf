package cluster

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"whitewater/internal/cluster/host"
	"whitewater/internal/instrument/disk"
	"whitewater/internal/instrument/tracer"
	"whitewater/internal/system"
)

// State says whether a node runs.
type State string

// The states of a node.
const (
	Running State = "running"
	Paused  State = "paused" // stopped with SIGSTOP
	Down    State = "down"
	// Absent nodes do not run and are not restarted at the end of a scenario: spare nodes that were never started, nodes
	// whose data directory was wiped, services that have run once, and nodes whose exit AwaitExit has returned.
	Absent State = "absent"
)

// Node is one node and its current process. The roster's mutex guards its fields.
type Node struct {
	ID  string
	Dir string // contains data/, stdout.log, stderr.log

	// A further process of a node is a Node, too, with its own state and ports.
	part  string  // name of the process
	owner *Node   // the node itself, or the one that this process belongs to
	sides []*Node // the node's further processes

	system        *system.System // as it describes this node
	role          system.Role
	serves, votes bool       // see Endpoint
	helper        bool       // another process of the node is the one that clients call
	starts        sync.Mutex // of the owner: held while its host starts a process, because supervisors do so, too
	// spawned, if set, is called when the node gets a process. Only the goroutine that starts the node uses it.
	spawned func()

	host         host.Owned
	place        system.Place // that of the host
	spec         system.Node  // command line and addresses used at the last start
	state        State
	process      host.Process
	expected     bool // the exit of the process is expected
	joins        bool // the node was started by Join
	member       bool // see Cluster.Members
	removals     int  // that may have taken effect: see Cluster.AllowExit
	served       bool // a process of this node has been ready
	proofs       proofs
	stray        int64         // see Endpoint.StrayStatus
	ended        chan struct{} // closed once the exit of the process has been recorded
	disk         *disk.Disk    // nil unless Options.Disks or System.Redirect is set
	fault        disk.Fault    // current disk fault
	diskFailed   bool          // a disk fault may have returned an error to the current process
	failedBefore int64         // calls that failpoints had failed before the current process

	tracer *tracer.Tracer // of the owner; nil until a tool is needed

	installs                    bool          // see startsInstaller
	healthy                     healthPass    // see healthGate
	untested                    atomic.Bool   // see isNoServer
	lateStart                   time.Duration // how long such a node took to serve after all; the roster's mutex guards it
	coldStart                   bool          // it has lost power since its last start
	started                     time.Time     // when the harness last started its process
	startedAt, readyAt, endedAt int64         // of its processes, by CLOCK_MONOTONIC
	firstStart                  time.Duration // how long it first took to become ready

	starting, acting string // see label; only the goroutine that changes nodes uses them
}

// DataDir returns the node's data directory.
func (n *Node) DataDir() string {
	return system.Place{Dir: n.Dir, Shielded: n.place.Shielded}.DataDir()
}

// EventLog returns the path of the node's event log.
func (n *Node) EventLog() string { return n.spec.Events }

// SettingsError is returned by Start for a node that rejects its command line. The text contains the line with the cause.
type SettingsError struct{ err error }

// NewSettingsError returns a SettingsError with the text of err.
func NewSettingsError(err error) *SettingsError { return &SettingsError{err} }

func (e *SettingsError) Error() string { return e.err.Error() }

func (e *SettingsError) Unwrap() error { return e.err }

// ErrUnknownNode is returned for a name that no node of the cluster has.
var ErrUnknownNode = errors.New("no such node")

// Join starts spare or wiped nodes. They wait until they are added to the cluster.
func (c *Cluster) Join(ctx context.Context, ids []string) error {
	nodes, err := c.find(ids)
	if err != nil {
		return err
	}
	for _, n := range nodes {
		if s := c.State(n.ID); s != Absent {
			return fmt.Errorf("cannot start %s to join: it is %s, and only spare and wiped nodes can join", n.ID, s)
		}
		switch files, err := n.host.Files().List(n.DataDir()); {
		case err != nil:
			return err
		case len(files) > 0:
			return fmt.Errorf("cannot start %s to join: it has a data directory; wipe it first", n.ID)
		}
		c.mu.Lock()
		n.joins = true
		c.mu.Unlock()
	}
	return c.starter.launch(ctx, nodes)
}

// writeFiles creates the node's folder, its data directory, and the files that the system file defines.
func (n *Node) writeFiles(files map[string]string) error {
	if err := n.host.Files().Make(n.DataDir()); err != nil {
		return err
	}
	for name, text := range files {
		if err := n.host.Files().Write(name, text); err != nil {
			return err
		}
	}
	return nil
}
