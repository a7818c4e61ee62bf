package validate

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/load"
)

const rowFailover = "failover"

// failover compares the time from the loss of the leader to the next acknowledged write with the stated one.
func (r *run) failover() Row {
	row, stated := Row{Name: rowFailover, Result: Fails}, time.Duration(r.sys.Failover)
	const promise = "without it, a system that never recovers is unknown instead of failed"
	if r.sys.FixedLeader != "" {
		return Row{Name: row.Name, Result: Untried, Seen: "the leader is fixed"}
	}
	if r.sys.Has(system.Services) && !failsOver(r.sys) {
		if !r.sys.PromisesTime() {
			return Row{Name: "recovery", Result: Undescribed, Advice: "write `recovery`, such as 10s; " + promise}
		}
		return Row{Name: row.Name, Result: Untried, Seen: "no service has three nodes and `status: leader`"}
	}
	if !failsOver(r.sys) {
		if stated == 0 {
			return Row{Name: row.Name, Result: Undescribed, Advice: "write `failover`; " + promise}
		}
		return Row{Name: row.Name, Result: Untried, Seen: fmt.Sprintf("stated %v; measuring it needs three nodes and `status: leader`", stated)}
	}
	f, _ := r.fault(stepLeader)
	if f.From == 0 || r.began[stepElected] == 0 || !r.course.Served || f.To == 0 && r.failure(stepElected) == "" {
		return r.unseen(row.Name, stepLeader)
	}
	took, stalls := r.outage(f), r.stalls(f)
	enough := (took * 3 / 2).Truncate(time.Second) + time.Second
	switch {
	case took == 0 || r.failure(stepElected) != "":
		row.Seen = "after the leader was lost: " + cmp.Or(r.failure(stepElected), "no write succeeded")
		row.Advice = "check `status: leader`, and that the system elects a new leader by itself"
	case len(stalls) > 0 && took <= stated+requestTimeout:
		row.Seen = fmt.Sprintf("after the leader was lost, %s while other keys were served; stated %v", stalls[0], stated)
		row.Advice = "see that each shard elects a new leader by itself, or raise `failover`"
	case !r.leadersShown():
		row.Result, row.Seen = Unknown, "only a working `status: leader` can show it"
	case stated == 0:
		row.Result, row.Seen, row.Advice = Undescribed, fmt.Sprintf("measured %v", took), fmt.Sprintf("write `failover: %v`; %s", enough, promise)
	case took > stated+requestTimeout:
		row.Seen, row.Advice = fmt.Sprintf("measured %v, stated %v", took, stated), fmt.Sprintf("write `failover: %v`", enough)
		if r.course.Machine.Waited > r.sys.ElectionTimeout(nil)/2 {
			row.Result, row.Advice = Unknown, "the machine was too busy to judge that"
		}
		row.isLate = row.Result == Fails
	default:
		row.Result, row.Seen = Works, fmt.Sprintf("measured %v, stated %v", took, stated)
	}
	return row
}

// outage returns the time from the start of a fault until another node of the group has acknowledged a write that was sent after it; 0 if none has.
// Without clients, it is the time until another node was elected.
func (r *run) outage(f check.Fault) time.Duration {
	var first int64
	for _, l := range r.course.Leaders {
		if l.Mono > f.From && first == 0 && !r.sys.Has(system.Clients) && r.sharesGroup(f, l.Node) {
			first = l.Mono
		}
	}
	elected := r.successorAt(f)
	for _, op := range r.history {
		for _, a := range op.Attempts {
			if !r.sharesGroup(f, a.Node) || r.course.GroupOf(a.Node) == "" && a.Return < elected { // a router serves all groups
				continue
			}
			if op.Kind.Write() && a.Outcome == load.OK && a.Call > r.began[stepElected] && (f.To == 0 || a.Return < f.To) && !slices.Contains(f.Nodes, a.Node) {
				first = min(cmp.Or(first, a.Return), a.Return)
			}
		}
	}
	if first == 0 {
		return 0
	}
	return rounded(first - f.From)
}

// stalls returns the keys that were not served in the stated time after the loss of the leader, although others were.
func (r *run) stalls(f check.Fault) []check.Stall {
	if r.sys.Failover == 0 || len(f.Nodes) != 1 {
		return nil
	}
	stalls, _ := check.NodeLoss{
		Node: f.Nodes[0], From: f.From, To: min(f.End(), r.course.End), Remaining: r.course.Remaining(f.Nodes[0]),
		Failover: time.Duration(r.sys.Failover), Partial: true,
	}.Stalls(r.history)
	return stalls
}

// leadersShown reports whether the status showed one leader, or one in each group, before the first fault.
func (r *run) leadersShown() bool {
	calm := r.calm()
	if len(calm) < 2 {
		return true // nothing speaks against it
	}
	_, works := r.oneLeader(calm)
	return works
}

// successorAt returns when the group of a fault's node had its next leader; 0 if it had none, or if there are no groups.
func (r *run) successorAt(f check.Fault) int64 {
	i := slices.IndexFunc(r.course.Leaders, func(l runfolder.Leader) bool {
		return l.Mono > f.From && l.Group != "" && r.sharesGroup(f, l.Node)
	})
	if i < 0 {
		return 0
	}
	return r.course.Leaders[i].Mono
}

// sharesGroup reports whether a node is not known to be in another group than a fault's node.
func (r *run) sharesGroup(f check.Fault, node string) bool {
	group := r.course.GroupOf(node)
	return group == "" || slices.ContainsFunc(f.Nodes, func(n string) bool { return r.course.GroupOf(n) == group })
}

// healthy returns the row of the key `healthy`, if the file has it.
func (r *run) healthy() Table {
	if len(r.sys.Healthy) == 0 {
		return nil
	}
	row := Row{Name: "healthy", Result: Works, Seen: fmt.Sprintf("its calls succeeded %s, before faults and after them",
		plural.Count(len(r.course.Healthy), "time"))}
	if late := r.take(func(f check.Finding) bool { return f.Check == plan.FindHealthy }); late != "" {
		row.Result, row.Seen, row.Advice = Fails, late, "correct `healthy`, or raise `recovery`"
	} else if len(r.course.Healthy) == 0 {
		row.Result, row.Seen = Unknown, notReached
	}
	return Table{row}
}
