package cluster

import (
	"fmt"
	"strings"
	"sync"
	"time"

	"whitewater/internal/cluster/host/container"
	"whitewater/internal/network/sidechannel"
	"whitewater/pkg/harness/record"
)

// Bypass is a way between nodes on which no fault of links acts.
type Bypass = record.Bypass

// Bypasses returns the ways past the network that the nodes' processes show now. It adds those that were used since the given
// time and have left a trace, such as direct calls with `redirect`. It may be called from any goroutine.
func Bypasses(c *Cluster, since time.Time) ([]Bypass, error) {
	if len(c.nodes) < 2 {
		return nil, nil
	}
	processes := c.processIDs()
	found, err := c.network.Bypasses(processes, since)
	return append(found, c.network.local.find(&c.roster, processes, since)...), err
}

// processIDs returns the ids of all processes of each node.
func (r *roster) processIDs() map[string][]int {
	ids := map[string][]int{}
	for _, n := range r.withSides(r.nodes) {
		r.mu.Lock()
		p := n.process
		r.mu.Unlock()
		if p != nil && !p.HasExited() {
			ids[n.ID] = append(ids[n.ID], p.Members()...)
		}
	}
	return ids
}

// localWays finds the bypasses that are no network, such as socket files. The zero value is usable.
type localWays struct {
	mu     sync.Mutex // guards finder
	finder sidechannel.Finder
}

// find looks at the nodes. "processes" has the ids of their processes.
func (w *localWays) find(r *roster, processes map[string][]int, since time.Time) (found []Bypass) {
	var nodes []sidechannel.Node
	var clients strings.Builder
	for _, n := range r.nodes {
		if len(processes[n.ID]) == 0 {
			continue
		}
		r.mu.Lock()
		spec := n.spec
		r.mu.Unlock()
		fmt.Fprintln(&clients, spec.URL, spec.Status, spec.Ready)
		nodes = append(nodes, sidechannel.Node{
			Name: n.ID, Dir: n.Dir, Processes: processes[n.ID], InNetwork: n.host.OwnNetwork(),
			Settings: fmt.Sprintln(spec.Args, spec.Env, spec.Files, spec.FilesOnce, spec.Processes),
		})
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, way := range w.finder.Look(nodes, clients.String(), since) {
		if !r.isDeclared(way) {
			found = append(found, Bypass{Kind: way.Kind, Path: way.Path, From: way.From, To: way.To})
		}
	}
	return found
}

// isDeclared reports whether a way leads through a volume that a compose file gives to both nodes. Under Docker, that outlasts a fault of
// the network too.
func (r *roster) isDeclared(way sidechannel.Way) bool {
	var ends []*container.Host
	for _, n := range r.nodes {
		if h, ok := n.host.(*container.Host); ok && n.system.Compose && (n.ID == way.From || n.ID == way.To) {
			ends = append(ends, h)
		}
	}
	return len(ends) == 2 && (ends[0].SharesFile(way.Path, ends[1]) || ends[1].SharesFile(way.Path, ends[0]))
}
