package cluster

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"whitewater/internal/system"
)

// roster holds the nodes of a cluster and their states.
type roster struct {
	nodes    []*Node
	watcher  *watcher
	skipping atomic.Bool

	mu         sync.Mutex // guards the nodes' fields, unexpected, closing
	unexpected []Exit
	closing    bool
}

// place gives every node a folder and a host.
func (s *starter) place() error {
	dir, err := filepath.Abs(s.opts.Dir) // nodes have another working directory
	if err != nil {
		return err
	}
	for i, id := range system.NodeNames(s.opts.System, s.opts.Nodes+s.opts.Spares) {
		n := &Node{ID: id, Dir: filepath.Join(dir, id), state: Down, member: i < s.opts.Nodes}
		n.system, n.role = s.opts.System.Of(i), s.opts.System.Roles.Of(i)
		n.serves, n.votes = s.opts.System.Serves(i), s.opts.System.Votes(i)
		if n.host, err = s.newHost(i, id, n.Dir); err != nil {
			return err
		}
		if n.place = n.host.Place(); !n.member {
			n.state = Absent
		}
		n.addSides()
		s.roster.nodes = append(s.roster.nodes, n)
	}
	return nil
}

// Nodes returns the names of all nodes, spare ones too, in order.
func (r *roster) Nodes() []string {
	var ids []string
	for _, n := range r.nodes {
		ids = append(ids, n.ID)
	}
	return ids
}

func (r *roster) find(ids []string) ([]*Node, error) {
	var found []*Node
	for _, id := range ids {
		i := slices.IndexFunc(r.nodes, func(n *Node) bool { return n.ID == id })
		if i < 0 {
			return nil, fmt.Errorf("%q: %w; the cluster has %s", id, ErrUnknownNode, strings.Join(r.Nodes(), ", "))
		}
		found = append(found, r.nodes[i])
	}
	return found, nil
}

// Members returns the first members with the changes that ChangeMembers has noted, in order. If the nodes write events,
// [Snapshot.Configuration] has their own view.
func (r *roster) Members() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	var ids []string
	for _, n := range r.nodes {
		if n.member {
			ids = append(ids, n.ID)
		}
	}
	return ids
}

// State returns the state of a node.
func (r *roster) State(id string) State {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, n := range r.nodes {
		if n.ID == id {
			return n.state
		}
	}
	return Down
}

// serverRuns reports whether the process of a node that clients call is running.
func (r *roster) serverRuns(n *Node) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return n.server().state == Running
}

// hasProcess reports whether a node runs or is paused.
func (r *roster) hasProcess(id string) bool {
	s := r.State(id)
	return s == Running || s == Paused
}

func (r *roster) setState(n *Node, s State) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.setStateLocked(n, s)
}

func (r *roster) setStateLocked(n *Node, s State) {
	n.state = s
	if !n.helper {
		r.watcher.setRunning(n.ID, s == Running)
	}
}

// endPrevious waits for the end of the node's last process. It kills the process if it still runs, which happens if it was not ready in
// time.
func (r *roster) endPrevious(n *Node) error {
	if n.ended == nil {
		return nil
	}
	if !n.process.HasExited() {
		r.mu.Lock()
		n.expected = true
		r.mu.Unlock()
		if err := n.process.Kill(); err != nil {
			return err
		}
	}
	<-n.ended // wait until watchExit has recorded the exit
	return nil
}
