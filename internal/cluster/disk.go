package cluster

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"whitewater/internal/instrument/disk"
	"whitewater/internal/instrument/procmaps"
)

// errNoDisks is returned for nodes that run without Options.Disks.
var errNoDisks = errors.New("the cluster was started without Options.Disks")

// SetDisk replaces the fault of the nodes' disks. The zero fault is a healthy disk.
func (c *Cluster) SetDisk(ids []string, fault disk.Fault) error {
	nodes, err := c.withDisks(ids)
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, n := range nodes {
		n.fault, n.diskFailed = fault, n.diskFailed || fault.Fails()
		n.disk.Set(fault)
	}
	return err
}

// SyncDisks writes all data of the nodes to disk.
func (r *roster) SyncDisks(ids []string) error {
	nodes, err := r.withDisks(ids)
	for _, n := range nodes {
		n.disk.Sync()
	}
	return err
}

// DiskHits returns how many of the nodes' file operations were delayed, lost or rejected by a disk fault.
func (r *roster) DiskHits(ids []string) (hits int64, err error) {
	nodes, err := r.withDisks(ids)
	for _, n := range nodes {
		hits += n.disk.Hits()
	}
	return hits, err
}

// Power kills nodes and undoes every change of their data directories that was not durable. Their machines boot anew at the next
// start. It returns what each node lost. If they share volumes, include [Cluster.SharingPower].
func (c *Cluster) Power(ctx context.Context, ids []string) (map[string]disk.Loss, error) {
	return c.PowerKeeping(ctx, ids, func() (disk.Outcome, uint64) { return disk.KeepNothing, 0 })
}

// PowerKeeping is like Power, but some unsynced changes survive. It calls draw for each node in turn, for the arguments of
// [disk.Disk.LoseSome].
func (c *Cluster) PowerKeeping(ctx context.Context, ids []string, draw func() (disk.Outcome, uint64)) (map[string]disk.Loss, error) {
	nodes, err := c.withDisks(ids)
	if err != nil {
		return nil, err
	}
	mapped := map[string][]string{}
	if slices.ContainsFunc(nodes, mayBeUnused) { // the look delays the fault
		for id, processes := range c.processIDs() {
			mapped[id] = slices.DeleteFunc(mappedForWriting(processes), func(path string) bool { return strings.HasSuffix(path, "/"+id+"/"+clockFile) })
		}
	}
	if err := c.network.setPower(nodes, false); err != nil {
		return nil, err
	}
	if err := c.Kill(ids); err != nil {
		return nil, err
	}
	losses, err := c.starter.losePower(ctx, nodes, draw)
	for id, loss := range losses {
		if loss.Unused && len(loss.Outside) == 0 {
			loss.Outside = mapped[id]
			losses[id] = loss
		}
	}
	return losses, err
}

// mayBeUnused reports whether a node should have data, and has made no call that writes some.
func mayBeUnused(n *Node) bool {
	for point := range n.disk.Points() {
		if point.Call == "write" {
			return false
		}
	}
	return n.role.HasData()
}

// mappedForWriting returns the files that processes can change without a call. The disk model sees that only in the data directory.
func mappedForWriting(processes []int) (paths []string) {
	for _, id := range processes {
		all, _ := procmaps.Read(id) // the process may have ended
		for _, m := range all {
			if m.Shared && m.Writable && !m.Deleted && !slices.Contains(paths, m.Path) {
				paths = append(paths, m.Path)
			}
		}
	}
	return paths
}

// HoldSyncs waits until each of the nodes is in a sync, or until ctx ends. Those syncs do not end before release is called.
func (r *roster) HoldSyncs(ctx context.Context, ids []string) (release func(), err error) {
	nodes, err := r.withDisks(ids)
	releases := make([]func(), len(nodes))
	var all sync.WaitGroup
	for i, n := range nodes {
		if releases[i] = func() {}; n.role.HasData() {
			all.Go(func() { releases[i] = n.disk.HoldSync(ctx) })
		}
	}
	all.Wait()
	return func() {
		for _, release := range releases {
			release()
		}
	}, err
}

func (r *roster) withDisks(ids []string) ([]*Node, error) {
	nodes, err := r.find(ids)
	if err != nil {
		return nil, err
	}
	for _, n := range nodes {
		if n.disk == nil {
			return nil, fmt.Errorf("the disk of %s: %w", n.ID, errNoDisks)
		}
	}
	return nodes, nil
}
