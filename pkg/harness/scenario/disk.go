package scenario

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/pkg/harness/diskfault"
	"whitewater/pkg/harness/yamlfile"
)

// disk makes the disks of nodes fail.
type disk struct {
	Of        Selector `yaml:"of"`
	Slow      Duration `yaml:"slow"`       // each sync takes this much longer
	Hang      bool     `yaml:"hang"`       // syncs do not return
	Error     string   `yaml:"error"`      // the operations that fail with EIO: "sync", "write" or "both"
	Space     *int64   `yaml:"space"`      // free bytes; once they are used up, writes fail with ENOSPC
	LostSyncs bool     `yaml:"lost_syncs"` // syncs report success but save nothing, so a later power loss removes the data
}

// The values of disk.Error.
const (
	errorSync  = "sync"
	errorWrite = "write"
	errorBoth  = "both"
)

func (d *disk) validate(v value, _ *Step) {
	v.at("of").nodes(d.Of)
	if d.Slow < 0 || d.Space != nil && *d.Space < 0 {
		v.Wrong("slow and space must not be negative")
	}
	if d.Error != "" {
		yamlfile.OneOf(v.at("error").Value, "operation that can fail", d.Error, []string{errorSync, errorWrite, errorBoth})
	}
	if d.Error == "" && d.fault() == (diskfault.Fault{}) {
		v.Wrong("names no fault: add slow, hang, error, space or lost_syncs")
	}
}

func (d *disk) fault() diskfault.Fault {
	f := diskfault.Fault{
		SyncDelay: time.Duration(d.Slow), SyncLost: d.LostSyncs,
		SyncError: d.Error == errorSync || d.Error == errorBoth, WriteError: d.Error == errorWrite || d.Error == errorBoth,
	}
	if d.Hang {
		f.SyncDelay = diskfault.Forever
	}
	if d.Space != nil {
		f.Full, f.Space = true, *d.Space
	}
	return f
}

func (*disk) binds() bool       { return true }
func (*disk) endedBy() ending   { return byHeal }
func (*disk) effects() []string { return []string{effectHits} }

func (d *disk) do(ctx context.Context, r *run, st *Step) ([]string, error) {
	nodes, err := r.pick(ctx, st, d.Of, isRunning)
	if err != nil {
		return nil, err
	}
	for _, other := range r.ledger.open() {
		if _, ok := other.action.(*disk); ok && slices.ContainsFunc(other.Nodes, func(n string) bool { return slices.Contains(nodes, n) }) {
			return nil, fmt.Errorf("the disk of %s already has a fault: heal %s first", strings.Join(other.Nodes, ", "), other.Name)
		}
	}
	hits, err := r.cluster.DiskHits(nodes)
	if err != nil {
		return nil, err
	}
	e, err := r.begin(ctx, st, d.Of.String(), nodes, proxyFault{})
	if err != nil {
		return nil, err
	}
	e.hits = float64(hits)
	return nodes, r.cluster.SetDisk(nodes, d.fault())
}

// end makes the disks healthy. It restarts nodes whose disk may have returned an error, because a program may stop serving after a disk
// error.
func (d *disk) end(ctx context.Context, r *run, e *entry) error {
	hits, err := r.cluster.DiskHits(e.Nodes)
	if err != nil {
		return err
	}
	e.Effect[effectHits] = float64(hits) - e.hits
	if err := r.cluster.SetDisk(e.Nodes, diskfault.Fault{}); err != nil {
		return err
	}
	if !d.fault().Fails() || e.Effect[effectHits] == 0 {
		return nil
	}
	stopped := func(n string) bool {
		return slices.ContainsFunc(r.ledger.endedBy(byRestart), func(other *entry) bool { return slices.Contains(other.down, n) })
	}
	nodes := slices.DeleteFunc(slices.Clone(e.Nodes), stopped)
	if err := r.cluster.Restart(ctx, nodes); err != nil {
		return err
	}
	return r.end(ctx, r.ledger.back(byRestart, nodes))
}

// syncDisks writes all data of nodes to disk. Linux does this by itself within half a minute, but the simulated disk does not. Without
// this step, a power loss would also remove files that a node wrote at its start and never synced.
type syncDisks struct{ targeted }

func (s *syncDisks) do(ctx context.Context, r *run, st *Step) ([]string, error) {
	nodes, err := r.pick(ctx, st, s.Selector, hasRun)
	if err != nil {
		return nil, err
	}
	return nodes, r.cluster.SyncDisks(nodes)
}

// usesDisks reports whether a step needs disks that can fail.
func (s *Scenario) usesDisks() bool {
	return slices.ContainsFunc(s.Timeline, func(st Step) bool { return slices.Contains([]string{"disk", "power", "sync"}, st.key) })
}
