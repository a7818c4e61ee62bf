package console

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/driver/builtin"
	"whitewater/internal/driver/registry"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/system"
)

// abilities lists the status fields and the actions that a system supports.
type abilities struct {
	inspector registry.Inspector // nil: the state of a node comes from the system file
	details   registry.Inspector // for nodes that know their role and heartbeats, but not their log, as those of a lab; else nil
	faults    []Offer            // State.Faults
	facts     []string           // State.Facts
	hidden    string             // State.Hidden
	actions   []string           // State.Actions
}

func abilitiesOf(s *system.System, c *cluster.Cluster) abilities {
	a := abilities{faults: faultsOf(s, c)}
	for _, f := range a.faults {
		a.actions = append(a.actions, f.Name)
	}
	a.actions = append(slices.Insert(a.actions, 1, Restart), Resume, StartLoad, StopLoad)
	if s.Has(system.Peers) {
		a.actions = append(a.actions, Isolate, Cut, Delay, Heal)
	}
	if s.Has(system.Messages) || s.Has(system.Peers) && c.LAN() != nil {
		a.actions = append(a.actions, Drop)
	}
	for _, action := range []string{Transfer, Remove, Add, Snapshot} {
		if s.Has(system.Can(action)) {
			a.actions = append(a.actions, action)
		}
	}
	if s.Has(system.EventLog) { // without Raft's events, a program may have only the part of a driver's API that clients use
		a.inspector = builtin.InspectorOf(s.Client)
	} else if s.LogsRoles() {
		a.details = builtin.InspectorOf(s.Client)
	}
	if a.inspector != nil {
		a.facts = []string{"leader", "term", "committed", "applied"}
		return a
	}
	var hidden []string
	see := func(shown bool, fact, words string) {
		if shown {
			a.facts = append(a.facts, fact)
		} else {
			hidden = append(hidden, words)
		}
	}
	if len(s.Peer) > 0 {
		see(s.ShowsLeader(), "leader", "which node leads")
		see(s.ShowsTerm(), "term", "the term")
	}
	see(s.ShowsCommit(), "committed", "what is committed")
	if len(hidden) > 0 && !s.Compose {
		a.hidden = fmt.Sprintf("Not observed: %s. The system file of %s does not say where to read it.", list(hidden), s.Name)
	}
	return a
}

// allows returns an error unless the page offers the action for this system.
func (c *Console) allows(do string) error {
	if slices.Contains(c.can.actions, do) {
		return nil
	}
	remedy := ""
	if do == check.FaultPower && c.system.Has(system.Disk) {
		remedy = "; for power, start the cluster with up --disks"
	}
	return refuse(http.StatusBadRequest, "do %q: for %s it must be %s%s", do, c.system.Name, strings.Join(c.can.actions, ", "), remedy)
}

// newReaders returns a reader for each node that has status pages.
func newReaders(c *cluster.Cluster) (map[string]*observe.StatusReader, error) {
	readers := map[string]*observe.StatusReader{}
	for _, e := range c.Endpoints() {
		if len(e.Status) == 0 {
			continue
		}
		r, err := observe.NewStatusReader(e.Status)
		if err != nil {
			return nil, err
		}
		readers[e.ID] = r
	}
	return readers, nil
}

// readPages fills n from the node's status pages. A node without status pages gets the role Runs.
func (o *observer) readPages(ctx context.Context, n *Node) error {
	reader := o.readers[n.ID]
	if reader == nil {
		n.Role = Runs
		return nil
	}
	s, err := reader.Read(ctx)
	if err != nil {
		return err
	}
	switch {
	case s.Leads == nil:
		n.Role = Runs
	case *s.Leads:
		n.Role = Leader
	default:
		n.Role = Follower
	}
	n.Term, n.Commit = valueOf(s.Term), valueOf(s.Commit)
	return nil
}

func valueOf(n *uint64) uint64 {
	if n == nil {
		return 0
	}
	return *n
}
