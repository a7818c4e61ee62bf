package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"whitewater/internal/instrument/disk"
	"whitewater/internal/system"
)

// The values of [disk.Point.During] for a node that is not ready yet.
const (
	DuringFirstStart = "first-start"
	DuringRestart    = "restart"
)

// Failpoints acts on single system calls of a cluster's nodes, which needs Options.Disks, and on their functions (functions.go).
type Failpoints struct{ starter *starter }

// Failpoints returns what acts on single system calls.
func (c *Cluster) Failpoints() Failpoints { return Failpoints{&c.starter} }

// Points returns how often the nodes have passed each point. Any goroutine may call it.
func (f Failpoints) Points() map[disk.Point]int { return f.PointsOf("") }

// PointsOf is like Points for the nodes of one role; "": of all.
func (f Failpoints) PointsOf(role string) map[disk.Point]int {
	all, r := map[disk.Point]int{}, f.starter.roster
	for _, n := range r.nodes {
		r.mu.Lock()
		nodeDisk := n.disk
		r.mu.Unlock()
		if nodeDisk == nil || !f.starter.opts.Disks || role != "" && n.role.Name != role {
			continue
		}
		for point, count := range nodeDisk.Points() {
			all[point] += count
		}
	}
	return all
}

// Acting notes for Points that an action is under way on a node; "": none is.
func (f Failpoints) Acting(id, action string) {
	if nodes, err := f.starter.roster.withDisks([]string{id}); err == nil {
		nodes[0].acting = action
		nodes[0].label()
	}
}

// label tells the node's disk what the node is doing.
func (n *Node) label() {
	if n.disk != nil {
		n.disk.Label(cmp.Or(n.starting, n.acting))
	}
}

// Arm sets a failpoint on nodes. [disk.Hit.Disk] is a position in ids.
func (f Failpoints) Arm(ids []string, point disk.Failpoint) (*disk.Trap, error) {
	nodes, err := f.starter.roster.withDisks(ids)
	if err != nil {
		return nil, err
	}
	var disks []*disk.Disk
	for _, n := range nodes {
		disks = append(disks, n.disk)
	}
	return disk.Arm(point, disks...), nil
}

// Crash kills nodes that a failpoint has frozen, whether they were ready or not. They cannot answer, so Options.BeforeKill is not called.
// Unless draw is nil, they also lose power, as in [Cluster.PowerKeeping].
func (f Failpoints) Crash(ctx context.Context, ids []string, draw func() (disk.Outcome, uint64)) (map[string]disk.Loss, error) {
	r := f.starter.roster
	find := r.withDisks
	if draw == nil {
		find = r.find
	}
	nodes, err := find(ids)
	if err == nil && draw != nil {
		err = f.starter.network.setPower(nodes, false)
	}
	if err != nil {
		return nil, err
	}
	alive := slices.DeleteFunc(r.withSides(nodes), func(n *Node) bool { return n.process == nil || n.process.HasExited() })
	r.mu.Lock()
	for _, n := range alive {
		n.expected = true
	}
	r.mu.Unlock()
	if err := r.kill(alive); err != nil || draw == nil {
		return nil, err
	}
	return f.starter.losePower(ctx, nodes, draw)
}

// FirstCrash asks for a crash in the first start of nodes. They are started again at once. If they start role by role, only those of one
// role crash.
type FirstCrash struct {
	Nodes []string
	At    disk.Failpoint                // its effect must be Freeze
	Draw  func() (disk.Outcome, uint64) // see [Failpoints.Crash]

	Function string // if set, it takes the place of the call and the file of At
}

// Crashed is what a [FirstCrash] has done.
type Crashed struct {
	Nodes  []string
	Hit    disk.Hit // its Disk is a position in Nodes
	Losses map[string]disk.Loss
	Ready  time.Time // the nodes were ready
}

// First returns what Options.FirstCrash has done; nil if no node has reached its point.
func (f Failpoints) First() *Crashed { return f.starter.crashed.Load() }

// CrashedError is returned by Start if nodes did not become ready after a [FirstCrash].
type CrashedError struct {
	Crashed
	NotReady *NotReadyError
}

func (e *CrashedError) Error() string {
	return fmt.Sprintf("after a crash in the first start, at %s of %s: %v", e.Hit.File, e.Nodes[e.Hit.Disk], e.NotReady)
}

// startGroup is startAll with Options.FirstCrash.
func (f Failpoints) startGroup(ctx context.Context, group []*Node) error {
	s, crash := f.starter, f.starter.opts.FirstCrash
	var victims, others []*Node
	var ids []string
	for _, n := range group {
		if crash == nil || s.crashed.Load() != nil || n.process != nil || n.joins || !f.mayCrashFirst(n) {
			others = append(others, n)
			continue
		}
		if err := errors.Join(s.giveDisk(n), s.traceFunctions(n)); err != nil {
			return err
		}
		victims, ids = append(victims, n), append(ids, n.ID)
	}
	if len(victims) == 0 || crash.Function != "" && s.untraced.Load() != nil {
		return s.startAll(ctx, group)
	}
	trap, err := f.ArmAt(ids, crash.Function, crash.At)
	if err != nil {
		return err
	}
	defer trap.Release()
	first, err := s.spawn(ctx, group)
	if err != nil {
		return err
	}
	untilHit, cancel := trap.Until(ctx)
	defer cancel()
	err = s.awaitAll(untilHit, victims, first)
	if hit := trap.Disarm(); hit != nil {
		s.crashed.Store(&Crashed{Nodes: ids, Hit: *hit})
		err = f.crashAndStart(ctx, victims, trap)
		first.began = time.Now() // the others may have waited for these
	}
	if err != nil {
		return err
	}
	return s.awaitAll(ctx, others, first)
}

// mayCrashFirst reports whether Options.FirstCrash names a node. Services start side by side, so only the first with data that it names counts.
func (f Failpoints) mayCrashFirst(n *Node) bool {
	s := f.starter
	named := func(n *Node) bool {
		return slices.Contains(s.opts.FirstCrash.Nodes, n.ID) && n.role.HasData() && !n.role.Once
	}
	return named(n) && (s.opts.System.Has(system.Copies) || s.roster.nodes[slices.IndexFunc(s.roster.nodes, named)].role.Name == n.role.Name)
}

func (f Failpoints) crashAndStart(ctx context.Context, nodes []*Node, trap *disk.Trap) (err error) {
	s, crashed := f.starter, f.starter.crashed.Load()
	if crashed.Losses, err = f.Crash(ctx, crashed.Nodes, s.opts.FirstCrash.Draw); err != nil {
		return err
	}
	trap.Release()
	if err := s.network.setPower(nodes, true); err != nil {
		return err
	}
	err = s.startAll(ctx, nodes)
	crashed.Ready = time.Now()
	if notReady, ok := errors.AsType[*NotReadyError](err); ok {
		return &CrashedError{*crashed, notReady}
	}
	return err
}
