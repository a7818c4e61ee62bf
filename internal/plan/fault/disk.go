package fault

import (
	"context"
	"fmt"
	"slices"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/instrument/disk"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// Disk makes the disks of nodes fail.
type Disk struct {
	Of        selector.Selector `yaml:"of"`
	Slow      yamlfile.Duration `yaml:"slow"`       // each sync takes this much longer
	Hang      bool              `yaml:"hang"`       // syncs do not return
	Error     string            `yaml:"error"`      // the operations that fail with EIO: "sync", "write", "both" or "write-back"
	Space     *int64            `yaml:"space"`      // free bytes; once they are used up, writes fail with ENOSPC
	LostSyncs bool              `yaml:"lost_syncs"` // syncs report success but save nothing, so a later power loss removes the data
}

func (*Disk) Key() string                { return check.FaultDisk }
func (*Disk) Does() string               { return "makes the disks of nodes slow, faulty or full" }
func (d *Disk) Needs() []system.Ability  { return append(d.Of.Needs(), system.Disk, system.Data) }
func (*Disk) Prepare(o *cluster.Options) { o.Disks = true }

// OnlySlows implements [stage.Slowing].
func (d *Disk) OnlySlows() bool { return !d.Hang && d.Error == "" && d.Space == nil }

// Harms implements [stage.Harming].
func (d *Disk) Harms() (fails, loses bool) { return d.fault().Fails(), d.LostSyncs }

func (*Disk) Words() stage.Words {
	return stage.Words{Began: "the disk of % became faulty", During: "the disk of % was faulty", Ended: "the disk of % worked again", Harm: 30}
}

// Possible reports whether the node runs on a disk that has no fault yet.
func (*Disk) Possible(s *stage.Stage, node cluster.Endpoint) bool {
	return stage.IsRunning(node) && node.Role.HasData() && diskFaultOn(s, node.ID) == nil
}

func diskFaultOn(s *stage.Stage, node string) *stage.Entry {
	for _, e := range s.Ledger.Open() {
		if e.Kind == check.FaultDisk && slices.Contains(e.Nodes, node) {
			return e
		}
	}
	return nil
}

// The values of Disk.Error.
const (
	errorSync  = "sync"
	errorWrite = "write"
	errorBoth  = "both"
	// errorWriteBack fails only the syncs that have pages to write.
	errorWriteBack = "write-back"
)

func (d *Disk) Validate(v stage.Value) {
	v.At("of").Nodes(d.Of)
	if d.Slow < 0 || d.Space != nil && *d.Space < 0 {
		v.Wrong("slow and space must not be negative")
	}
	if d.Error != "" {
		yamlfile.OneOf(v.At("error").Value, "operation that can fail", d.Error, []string{errorSync, errorWrite, errorBoth, errorWriteBack})
	}
	if d.Error == "" && d.fault() == (disk.Fault{}) {
		v.Wrong("names no fault: add slow, hang, error, space or lost_syncs")
	}
}

func (d *Disk) fault() disk.Fault {
	f := disk.Fault{
		SyncDelay: time.Duration(d.Slow), SyncLost: d.LostSyncs, WriteBackError: d.Error == errorWriteBack,
		SyncError: d.Error == errorSync || d.Error == errorBoth, WriteError: d.Error == errorWrite || d.Error == errorBoth,
	}
	if d.Hang {
		f.SyncDelay = disk.Forever
	}
	if d.Space != nil {
		f.Full, f.Space = true, *d.Space
	}
	return f
}

func (*Disk) Binds() bool           { return true }
func (*Disk) EndedBy() stage.Ending { return stage.ByHeal }
func (*Disk) Proof() []string       { return []string{stage.EffectHits} }

func (d *Disk) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	nodes, err := s.PickFor(ctx, d, st, d.Of)
	if err != nil {
		return nil, err
	}
	for _, n := range nodes {
		if other := diskFaultOn(s, n); other != nil {
			return nil, fmt.Errorf("the disk of %s already has a fault: heal %s first", n, other.Name)
		}
	}
	hits, err := s.Cluster.DiskHits(nodes)
	if err != nil {
		return nil, err
	}
	e, err := s.Begin(ctx, d, st, stage.Target{Text: d.Of.String(), Nodes: nodes})
	if err != nil {
		return nil, err
	}
	e.Baseline = float64(hits)
	e.Erred = map[string]int64{}
	return nodes, s.Cluster.SetDisk(nodes, d.fault())
}

// Measure implements [stage.Measuring]. It dates only the errors that have happened, because others may still come.
func (*Disk) Measure(s *stage.Stage, e *stage.Entry) {
	if e.Erred == nil { // the fault has not acted yet
		return
	}
	hits, _ := s.Cluster.DiskHits(e.Nodes) // Do has seen that the nodes have disks
	e.Effect[stage.EffectHits] = float64(hits) - e.Baseline
	for _, n := range e.Nodes {
		if first := s.Cluster.SeenBy(n).DiskError; first != 0 {
			e.Erred[n] = first
		}
	}
}

// End makes the disks healthy, and restarts the processes that have exited. One that runs on must get over its errors by itself.
func (d *Disk) End(ctx context.Context, s *stage.Stage, e *stage.Entry) error {
	d.Measure(s, e)
	if s.Load != nil && d.fault().Fails() && len(e.Erred) > 0 { // a later write would mend one that the disk has lost
		s.Load.RenewKeys()
	}
	if err := s.Cluster.SetDisk(e.Nodes, disk.Fault{}); err != nil {
		return err
	}
	e.Spent = true
	var erred []string
	for _, n := range e.Nodes {
		if _, has := e.Erred[n]; has {
			erred = append(erred, n)
		} else {
			e.Erred[n] = 0
		}
	}
	if !d.fault().Fails() {
		return nil
	}
	awaitExits(ctx, s, erred, time.Now())
	return s.RestartExited(ctx, e.Nodes)
}

// awaitExits gives nodes the system's failover time to exit after an error. It leaves half of the context's time for their restart.
func awaitExits(ctx context.Context, s *stage.Stage, nodes []string, lastError time.Time) {
	limit := time.Until(lastError.Add(s.System.Failover.Or(system.UsualFailover)))
	if deadline, limited := ctx.Deadline(); limited {
		limit = min(limit, time.Until(deadline)/2)
	}
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	_ = s.Cluster.Await(ctx, "an exit", func(now cluster.Snapshot) bool { // they need not exit
		return !slices.ContainsFunc(nodes, func(n string) bool { return now.Views[n].Running })
	})
}

func (*Disk) Moves() []stage.Move {
	disk := []system.Ability{system.Disk, system.Data}
	return []stage.Move{
		{Weight: 3, Draw: slowDisk, Needs: disk, OnDisk: true, BreaksDisk: true},
		{Weight: 1, Draw: brokenDisk, Needs: disk, OnDisk: true, BreaksDisk: true},
		{Weight: 3, Draw: failedSyncs, Needs: append(slices.Clone(disk), system.SurvivesFailedSync), OnDisk: true, BreaksDisk: true},
	}
}

func slowDisk(e *stage.Episode) {
	f := &Disk{Of: selector.Of(e.Aim()), Slow: yamlfile.Duration(e.Between(0.02, 0.5))}
	if e.Target != selector.All && e.Chance(0.25) {
		f.Slow, f.Hang = 0, true
	}
	e.Start(f)
	e.Pause(0.05, 0.3)
}

// brokenDisk makes writes of a minority fail.
func brokenDisk(e *stage.Episode) {
	f := &Disk{Of: selector.Of(e.Aim("all", "majority")), Error: stage.OneOf(e.Dice, "write", "")}
	if e.Errs = true; f.Error == "" {
		f.Space = new(int64(0))
	}
	e.Start(f)
	e.Pause(0.1, 0.5)
}

// failedSyncs makes syncs of a minority fail.
func failedSyncs(e *stage.Episode) {
	e.Errs, e.FailsCalls = true, true
	e.Start(&Disk{Of: selector.Of(e.Aim("all", "majority")), Error: stage.OneOf(e.Dice, "sync", "write-back", "write-back")})
	e.Await(stage.OneOf(e.Dice, 20, 200), 3)
}
