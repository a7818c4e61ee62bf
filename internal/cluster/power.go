package cluster

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"whitewater/internal/cluster/host/container"
	"whitewater/internal/instrument/disk"
)

// SharingPower returns the other running nodes that must lose power with some nodes, because they use the same page cache: those that
// write to a volume to which one of these writes, and those that have such a changed file open. Spared nodes are never among them.
func (c *Cluster) SharingPower(ids []string) (others []string) {
	nodes, err := c.withDisks(ids)
	if err != nil { // the power loss reports it
		return nil
	}
	processes := sync.OnceValue(c.processIDs)
	shares := func(victim, n *Node) bool {
		return !n.role.Spared && !c.hasCompleted(n) && victim.role.IsWatched() &&
			(victim.disk.WritesWith(n.disk) || victim.disk.IsReadBy(processes()[n.ID]))
	}
	for _, n := range c.reach(nodes, shares)[len(nodes):] {
		if c.hasProcess(n.ID) {
			others = append(others, n.ID)
		}
	}
	return others
}

// reach returns some nodes, and then all to which a relation between nodes with shared disks leads from them.
func (r *roster) reach(nodes []*Node, leads func(from, to *Node) bool) []*Node {
	all, sharing := slices.Clone(nodes), slices.DeleteFunc(slices.Clone(r.nodes), func(n *Node) bool { return !r.hasDisk(n) || !n.sharesDisk() })
	for i := 0; i < len(all); i++ {
		for _, n := range sharing {
			if slices.Contains(sharing, all[i]) && !slices.Contains(all, n) && leads(all[i], n) {
				all = append(all, n)
			}
		}
	}
	return all
}

// sharesDisk reports whether a node shares a volume that can change.
func (n *Node) sharesDisk() bool {
	h, inImage := n.host.(*container.Host)
	return inImage && h.SharesDisk()
}

func (r *roster) hasDisk(n *Node) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return n.disk != nil
}

// hasEnded reports whether a node has had a process, and has none now. Its state is also Down while it starts.
func (r *roster) hasEnded(n *Node) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return n.process != nil && n.process.HasExited()
}

// losePower makes nodes that were killed forget what was only in their memory. So do the other writers of their volumes that are down.
func (s *starter) losePower(ctx context.Context, nodes []*Node, draw func() (disk.Outcome, uint64)) (map[string]disk.Loss, error) {
	if err := s.network.shutDown(nodes); err != nil {
		return nil, err
	}
	r, losses := s.roster, map[string]disk.Loss{}
	keepsAll := func(n *Node) bool { return !n.role.IsWatched() || r.hasCompleted(n) } // a job is a part of the installation
	for _, n := range r.nodes {
		if r.hasDisk(n) && keepsAll(n) {
			n.disk.Sync()
		}
	}
	joins := func(victim, n *Node) bool {
		return (slices.Contains(nodes, n) || r.hasEnded(n) && !n.role.Spared) && !keepsAll(n) && victim.disk.WritesWith(n.disk)
	}
	for _, n := range nodes {
		outcome, seed := draw()
		if _, done := losses[n.ID]; done {
			continue
		}
		if losses[n.ID] = (disk.Loss{}); keepsAll(n) {
			continue
		}
		if err := loseTogether(ctx, r.reach([]*Node{n}, joins), outcome, seed, losses); err != nil {
			return losses, fmt.Errorf("power loss of %s: %w", n.ID, err)
		}
	}
	return losses, nil
}

// loseTogether undoes the unsynced changes of nodes with one file system, and enters what each has lost.
func loseTogether(ctx context.Context, nodes []*Node, outcome disk.Outcome, seed uint64, losses map[string]disk.Loss) error {
	var others []*disk.Disk
	for _, n := range nodes[1:] {
		others = append(others, n.disk)
	}
	ctx, cancel := context.WithTimeout(ctx, time.Minute) // a command that began while its node was down can outlive the kill
	defer cancel()
	all, err := nodes[0].disk.LoseWith(ctx, others, outcome, seed)
	for i, n := range nodes {
		all[i].Unused = all[i].Unused && n.role.HasData() && (!n.system.Compose || n.role.Data != nil) // many volumes hold only settings
		losses[n.ID] = all[i]
	}
	return err
}
