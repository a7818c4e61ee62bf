package judge

import (
	"cmp"
	"slices"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// failoverChecks returns the check of the promised failover, if a fault of the run puts the promise to the test. Without groups, the check
// cannot see every breach, so it is listed only if it has found one.
func (r *run) failoverChecks(e *check.Run) []check.Check {
	if r.system.Failover == 0 || !r.system.IsForeign() || r.system.Traits().Generated || !r.system.Has(system.Elections, system.Clients) {
		return nil
	}
	var losses []check.NodeLoss
	for i := range e.Faults {
		l, ok := r.nodeLoss(e.Faults, i)
		if ok && l.Partial {
			stalls, _ := l.Stalls(e.History)
			ok = len(stalls) > 0
		}
		if ok {
			losses = append(losses, l)
		}
	}
	if len(losses) == 0 {
		return nil
	}
	return []check.Check{check.Failover(losses...)}
}

// promisedFailover returns the longest failover that the file names for the settings of this run.
func (r *run) promisedFailover() time.Duration {
	longest := r.system.Failover
	for _, name := range r.plan.Cluster.Vary {
		longest = max(longest, r.system.Vary[name].Failover)
	}
	return time.Duration(longest)
}

// nodeLoss returns the time in which the i-th fault alone kept one node away. It is false if the system need not get over that, or if
// the time is too short to tell.
func (r *run) nodeLoss(faults []check.Fault, i int) (check.NodeLoss, bool) {
	f := faults[i]
	l := check.NodeLoss{From: f.From, To: min(f.End(), r.course.End), Failover: r.promisedFailover(), Partial: !r.system.Has(system.Groups)}
	if len(f.Outages) == 1 && slices.Equal(f.Nodes, []string{f.Outages[0].Node}) {
		o := f.Outages[0]
		l.Node, l.From, l.To = o.Node, o.From, min(l.To, cmp.Or(o.To, l.To))
	} else {
		l.Node = isolated(f, r.course.Nodes)
	}
	if i+1 < len(faults) {
		l.To = min(l.To, faults[i+1].From)
	}
	for _, exit := range r.course.Exits {
		if exit.Back == 0 || exit.Back > f.From {
			l.To = min(l.To, exit.Mono)
		}
	}
	l.Remaining = r.course.Remaining(l.Node)
	long := time.Duration(l.To-l.From) > l.Failover+check.FailoverMargin(l.Failover)
	return l, long && r.isReplaceable(l.Node) && r.hadRecovered(faults[:i], f.From)
}

// isolated returns the node that a fault cuts off from all others in both directions, if it cuts no other link; otherwise "".
func isolated(f check.Fault, nodes []runfolder.Node) string {
	if f.Kind != check.FaultPartition || f.Bypassed || cmp.Or(f.Direction, check.DirectionBoth) != check.DirectionBoth {
		return ""
	}
	for _, n := range nodes {
		elsewhere := slices.ContainsFunc(f.Links, func(link [2]string) bool { return link[0] != n.ID && link[1] != n.ID })
		reaches := slices.ContainsFunc(nodes, func(other runfolder.Node) bool {
			return other.ID != n.ID && (!slices.Contains(f.Links, [2]string{n.ID, other.ID}) || !slices.Contains(f.Links, [2]string{other.ID, n.ID}))
		})
		if !elsewhere && !reaches {
			return n.ID
		}
	}
	return ""
}

// isReplaceable reports whether another node can take the place of this one.
func (r *run) isReplaceable(node string) bool {
	if !r.system.Has(system.Groups) {
		return node != "" && len(r.course.Nodes) > 2
	}
	group := r.course.GroupOf(node)
	return group != "" && slices.ContainsFunc(r.course.Nodes, func(n runfolder.Node) bool { return n.ID != node && n.Group == group })
}

// hadRecovered reports whether the earlier faults were over at a moment, and the system had been found healthy or had had its time for
// recovery. A replica that is still catching up need not be able to take over.
func (r *run) hadRecovered(earlier []check.Fault, at int64) bool {
	var last int64
	for _, f := range earlier {
		last = max(last, f.End())
	}
	healthy := slices.ContainsFunc(r.course.Healthy, func(when int64) bool { return last < when && when < at })
	return len(earlier) == 0 || healthy || last < at-int64(r.system.Patience())
}
