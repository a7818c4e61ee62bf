package txn

import (
	"cmp"
	"slices"
)

// moment is the call or the return of a transaction.
type moment struct {
	time int64
	txn  int32
}

// addOrders adds the order of each process and that of real time. Time is a chain of junctions: a transaction leads to the junction
// after its return, and is reached from the one before its call. That takes at most three edges for each.
func (a *analysis) addOrders() {
	calls, returns := make([]moment, 0, len(a.txns)), make([]moment, 0, len(a.txns))
	for i, t := range a.txns {
		if t.Outcome != Failed {
			calls = append(calls, moment{t.Call, int32(i)})
		}
		if t.Outcome == OK {
			returns = append(returns, moment{t.Return, int32(i)})
		}
	}
	byTime := func(x, y moment) int {
		if x.time == y.time {
			return cmp.Compare(x.txn, y.txn)
		}
		return cmp.Compare(x.time, y.time)
	}
	slices.SortFunc(calls, byTime)
	slices.SortFunc(returns, byTime)
	now, latest := int32(none), map[int]int32{}
	for _, call := range calls {
		if len(returns) > 0 && returns[0].time < call.time {
			next := a.graph.junction()
			if now != none {
				a.graph.add(edge{from: now, to: next, kind: onward, order: realTimeOrder})
			}
			for now = next; len(returns) > 0 && returns[0].time < call.time; returns = returns[1:] {
				a.graph.add(edge{from: returns[0].txn, to: now, kind: precedes, order: realTimeOrder})
			}
		}
		if now != none {
			a.graph.add(edge{from: now, to: call.txn, kind: onward, order: realTimeOrder})
		}
		t := a.txns[call.txn]
		if before, known := latest[t.Process]; known && a.txns[before].Return <= t.Call {
			a.graph.add(edge{from: before, to: call.txn, kind: precedes, order: processOrder})
		}
		if t.Outcome == OK {
			latest[t.Process] = call.txn
		}
	}
}
