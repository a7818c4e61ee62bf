package cluster

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"whitewater/pkg/harness/diskfault"
	"whitewater/pkg/harness/system"
)

// State says whether a node runs.
type State string

// The states of a node.
const (
	Running State = "running"
	Paused  State = "paused" // stopped with SIGSTOP
	Down    State = "down"
	// Absent nodes do not run and are not restarted at the end of a scenario: spare nodes that were never started, nodes
	// whose data directory was wiped, and nodes whose exit AwaitExit has returned.
	Absent State = "absent"
)

// Node is one node and its current process. The cluster's mutex guards its fields.
type Node struct {
	ID  string
	Dir string // contains data/, stdout.log, stderr.log

	place      system.Place
	spec       system.Node // command line and addresses used at the last start
	ports      []*reservation
	state      State
	process    *Process
	expected   bool            // the exit of the process is expected
	joins      bool            // the node was started by Join
	member     bool            // see Cluster.Members
	clock      time.Duration   // offset of the node's wall clock from the machine's
	served     bool            // a process of this node has been ready
	ended      chan struct{}   // closed once the exit of the process has been recorded
	disk       *diskfault.Disk // nil unless Options.Disks or System.Redirect is set
	fault      diskfault.Fault // current disk fault
	diskFailed bool            // a disk fault may have returned an error to the current process
}

// DataDir returns the node's data directory.
func (n *Node) DataDir() string { return n.place.DataDir() }

// EventLog returns the path of the node's event log.
func (n *Node) EventLog() string { return n.spec.Events }

// SettingsError is returned by Start for a node that rejects its command line. The text contains the node's last log line.
type SettingsError struct{ err error }

func (e *SettingsError) Error() string { return e.err.Error() }

func (e *SettingsError) Unwrap() error { return e.err }

// ErrUnknownNode is returned for a name that no node of the cluster has.
var ErrUnknownNode = errors.New("no such node")

func (c *Cluster) find(ids []string) ([]*Node, error) {
	var found []*Node
	for _, id := range ids {
		i := slices.IndexFunc(c.nodes, func(n *Node) bool { return n.ID == id })
		if i < 0 {
			return nil, fmt.Errorf("%q: %w; the cluster has %s", id, ErrUnknownNode, strings.Join(c.Nodes(), ", "))
		}
		found = append(found, c.nodes[i])
	}
	return found, nil
}

// hasProcess reports whether a node runs or is paused.
func (c *Cluster) hasProcess(id string) bool {
	s := c.State(id)
	return s == Running || s == Paused
}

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
		switch files, err := os.ReadDir(n.DataDir()); {
		case err != nil && !errors.Is(err, os.ErrNotExist):
			return err
		case len(files) > 0:
			return fmt.Errorf("cannot start %s to join: it has a data directory; wipe it first", n.ID)
		}
		c.mu.Lock()
		n.joins = true
		c.mu.Unlock()
	}
	return c.launch(ctx, nodes)
}

// launch starts the processes of nodes and waits until they are ready.
func (c *Cluster) launch(ctx context.Context, nodes []*Node) error {
	ctx, cancel := context.WithTimeout(ctx, c.opts.System.Ready.Within.Or(c.opts.ReadyTimeout))
	defer cancel()
	before := c.Snapshot().Views
	for _, n := range nodes {
		if err := c.startNode(ctx, n); err != nil {
			return err
		}
	}
	for _, n := range nodes {
		if err := c.awaitReady(ctx, n, before[n.ID].Starts); err != nil {
			return err
		}
	}
	return nil
}

func (c *Cluster) startNode(ctx context.Context, n *Node) error {
	spec := c.spec(n)
	if err := n.writeFiles(spec.Files); err != nil {
		return err
	}
	if (c.opts.Disks || c.opts.System.Redirect) && n.disk == nil {
		disk, err := diskfault.New(n.DataDir())
		if err != nil {
			return err
		}
		n.disk = disk
	}
	if c.opts.System.Redirect {
		ports, err := c.redirects(n)
		if err != nil {
			return err
		}
		n.disk.Redirect(ports)
	}
	program, err := c.program(spec.Program)
	if err != nil {
		return err
	}
	if c.opts.Clocks {
		variables, err := n.clockVariables()
		if err != nil {
			return err
		}
		spec.Env = append(spec.Env, variables...)
	}
	if err := c.endPrevious(n); err != nil {
		return err
	}
	for _, port := range n.ports {
		if err := port.release(); err != nil {
			return err
		}
	}
	p, err := StartProcess(c.launcher, Command{
		Name: n.ID, Dir: n.Dir, Program: program, Args: spec.Args, Env: spec.Env, Ready: readyLine(spec.Ready),
		Disk: n.disk,
	})
	if err != nil {
		return err
	}
	if c.opts.System.SharesAddress() {
		if err := c.proxy.SetSource(ctx, n.ID, p.Pid()); err != nil {
			return errors.Join(fmt.Errorf("tell the proxy which process %s is: %w", n.ID, err), p.Kill())
		}
	}
	ended := make(chan struct{})
	c.mu.Lock()
	n.process, n.expected, n.diskFailed, n.ended, n.spec = p, false, n.fault.Fails(), ended, spec
	c.mu.Unlock()
	c.watches.Go(func() {
		defer close(ended)
		c.watchExit(n, p)
	})
	return nil
}

// endPrevious waits for the end of the node's last process. It kills the process if it still runs, which happens if it was not ready in
// time.
func (c *Cluster) endPrevious(n *Node) error {
	if n.ended == nil {
		return nil
	}
	if !n.process.hasExited() {
		c.mu.Lock()
		n.expected = true
		c.mu.Unlock()
		if err := n.process.Kill(); err != nil {
			return err
		}
	}
	<-n.ended // wait until watchExit has reserved the ports again
	return nil
}

// spec returns the command line and the addresses of a node.
func (c *Cluster) spec(n *Node) system.Node {
	return c.opts.System.Node(c.described(), slices.Index(c.nodes, n), system.Choice{
		Joins: n.joins, Events: !c.opts.NoEvents, Flags: c.opts.Flags, Mutant: c.opts.Mutant, Clock: c.opts.Clocks, Snapshots: c.opts.Snapshots,
	})
}

// described returns the cluster in the form that the placeholders of a system file need.
func (c *Cluster) described() system.Cluster {
	d := system.Cluster{
		ID: c.opts.ClusterID, First: c.opts.Nodes, Members: c.Members(),
		Address: func(to, port string) string { return c.dial[c.link("", to, port)] },
		Link:    func(from, to, port string) string { return c.dial[c.link(from, to, port)] },
	}
	for _, n := range c.nodes {
		d.Nodes = append(d.Nodes, n.place)
	}
	return d
}

// writeFiles creates the node's folder, its data directory, and the files that the system file defines.
func (n *Node) writeFiles(files map[string]string) error {
	if err := os.MkdirAll(n.DataDir(), 0o755); err != nil {
		return err
	}
	for name, text := range files {
		name = filepath.Join(n.Dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o755), os.WriteFile(name, []byte(text), 0o644)); err != nil {
			return err
		}
	}
	return nil
}

// program returns the path of the node's program.
func (c *Cluster) program(name string) (string, error) {
	path, err := lookUp(name, c.opts.Bin, c.opts.System.Install)
	if err != nil {
		return "", &SettingsError{err}
	}
	return path, nil
}

// Installed returns an error that says how to install the programs of a system, if one is missing.
func Installed(s *system.System, bin string) error {
	_, err := lookUp(s.Here(s.Command[0]), bin, s.Install)
	if err == nil && len(s.Client.Command) > 0 {
		_, err = lookUp(s.Here(s.Client.Command[0]), "", s.Install)
	}
	return err
}

// LookUp returns the path of a program as a cluster with this Options.Bin finds it.
func LookUp(name, bin string) (string, error) { return lookUp(name, bin, "") }

// lookUp returns the path of a program. A name without a slash is looked up in the folder given by "bin", then in PATH. "install" is the
// command that installs the program; "": not known.
func lookUp(name, bin, install string) (string, error) {
	if !strings.ContainsRune(name, '/') {
		own := filepath.Join(bin, name)
		if _, err := os.Stat(own); bin != "" && err == nil {
			return filepath.Abs(own) // nodes have another working directory
		}
	}
	path, err := exec.LookPath(name)
	switch {
	case err == nil:
		return filepath.Abs(path)
	case !errors.Is(err, exec.ErrNotFound):
		return "", err
	case install != "":
		return "", fmt.Errorf("%s is not installed: run %s", name, install)
	}
	return "", fmt.Errorf("%s is not installed: install it, or write its path in the system file", name)
}

// awaitReady waits until a node's new process can serve. "starts" is the number of start events from the node's earlier processes.
func (c *Cluster) awaitReady(ctx context.Context, n *Node, starts int) error {
	if err := n.awaitService(ctx); err != nil {
		if c.rejectsSettings(n) {
			return &SettingsError{err}
		}
		return err
	}
	if n.EventLog() != "" {
		// Wait for the start event. Until it has been read, the node's view still describes the previous process.
		err := c.Await(ctx, "the start event of "+n.ID, func(s Snapshot) bool { return s.Views[n.ID].Starts > starts })
		if err != nil {
			return err
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	n.served = true
	if !n.process.hasExited() { // otherwise watchExit sets the state
		c.setStateLocked(n, Running)
	}
	return nil
}

// rejectsSettings reports whether a node has exited because of its command line. If the system defines no exit code for this case, any
// exit of a node that was never ready counts.
func (c *Cluster) rejectsSettings(n *Node) bool {
	if !n.process.hasExited() {
		return false
	}
	code := c.opts.System.SettingsExit
	return code == 0 && !n.served || code != 0 && n.process.exitCode() == code
}
