package judge

import (
	"cmp"
	"slices"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// failover finds the faults that put the promised failover to the test.
type failover struct {
	*facts
}

// checks returns the check of the promised failover, if a fault of the run puts the promise to the test. Without groups, the check
// cannot see every breach, so it is listed only if it has found one.
func (fo *failover) checks(e *check.Run) []check.Check {
	if fo.system.Failover == 0 || !fo.system.IsForeign() || fo.system.Traits().Generated || !fo.system.Has(system.Elections, system.Clients) {
		return nil
	}
	var losses []check.NodeLoss
	for i := range e.Faults {
		l, ok := fo.nodeLoss(e.Faults, i)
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

// nodeLoss returns the time in which the i-th fault alone kept one node away. It is false if the system need not get over that, or if
// the time is too short to tell.
func (fo *failover) nodeLoss(faults []check.Fault, i int) (check.NodeLoss, bool) {
	f := faults[i]
	l := check.NodeLoss{From: f.From, To: min(f.End(), fo.course.End), Failover: fo.promisedFailover(), Partial: !fo.system.Has(system.Groups)}
	if len(f.Outages) == 1 && slices.Equal(f.Nodes, []string{f.Outages[0].Node}) {
		o := f.Outages[0]
		l.Node, l.From, l.To = o.Node, o.From, min(l.To, cmp.Or(o.To, l.To))
	} else {
		l.Node = isolated(f, fo.course.Nodes)
	}
	if i+1 < len(faults) {
		l.To = min(l.To, faults[i+1].From)
	}
	for _, exit := range fo.course.Exits {
		if exit.Back == 0 || exit.Back > f.From {
			l.To = min(l.To, exit.Mono)
		}
	}
	l.Remaining = fo.course.Remaining(l.Node)
	long := time.Duration(l.To-l.From) > l.Failover+check.FailoverMargin(l.Failover)
	return l, long && fo.isReplaceable(l.Node) && fo.hadRecovered(faults[:i], f.From)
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
func (fo *failover) isReplaceable(node string) bool {
	if !fo.system.Has(system.Groups) {
		return node != "" && len(fo.course.Nodes) > 2
	}
	group := fo.course.GroupOf(node)
	return group != "" && slices.ContainsFunc(fo.course.Nodes, func(n runfolder.Node) bool { return n.ID != node && n.Group == group })
}

// hadRecovered reports whether the earlier faults were over at a moment, and the system had been found healthy or had had its time for
// recovery. A replica that is still catching up need not be able to take over.
func (fo *failover) hadRecovered(earlier []check.Fault, at int64) bool {
	var last int64
	for _, f := range earlier {
		last = max(last, f.End())
	}
	healthy := slices.ContainsFunc(fo.course.Healthy, func(when int64) bool { return last < when && when < at })
	return len(earlier) == 0 || healthy || last < at-int64(fo.system.Patience())
}
