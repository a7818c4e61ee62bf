package checkers

import (
	"context"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/check/bank"
	"whitewater/internal/check/counter"
	"whitewater/internal/check/kept"
	"whitewater/internal/check/keyless"
	"whitewater/internal/check/kv"
	"whitewater/internal/check/linear"
	"whitewater/internal/check/lock"
	"whitewater/internal/check/logs"
	"whitewater/internal/check/queue"
	"whitewater/internal/check/session"
	"whitewater/internal/check/set"
	"whitewater/internal/check/txn"
	"whitewater/internal/workload"
	"whitewater/pkg/harness/load"
)

// For returns the checks of a workload for a system that makes these promises, in the order of the report. It leaves out "responses" and
// "load", which every workload has.
func For(w workload.Workload, promises []string) []check.Check {
	switch w.Name {
	case "kv", "lin-kv":
		return ofKeys(w.Concerning(promises))
	case "set":
		return []check.Check{set.Shared()}
	case "ids":
		return []check.Check{keyless.UniqueIDs()}
	case "echo":
		return []check.Check{keyless.Echo()}
	case "counter":
		readsAreFresh := func(run *check.Run) bool { return isLinearizable(w.Concerning(run.Promises)) }
		return []check.Check{counter.Bounds(readsAreFresh)}
	case "g-counter", "pn-counter":
		readsAreFresh := func(*check.Run) bool { return false }
		return []check.Check{counter.Bounds(readsAreFresh)}
	case "lock":
		return []check.Check{lock.Fencing()}
	case "queue":
		return []check.Check{queue.Delivery()}
	case "list-append", "rw-register":
		return []check.Check{txn.Isolation(txn.Serializable), kept.Commits()}
	case "txn-list-append", "txn-rw-register":
		return []check.Check{txn.Isolation(txn.StrictSerializable)}
	case "bank":
		return ofBank(w.Concerning(promises))
	case "kafka":
		return []check.Check{logs.Check()}
	}
	return nil
}

// isLinearizable reports whether promises about keys demand linearizability, which is also the default.
func isLinearizable(promises []string) bool {
	return len(promises) == 0 || slices.Contains(promises, check.PromiseLinearizable)
}

func ofKeys(promises []string) (checks []check.Check) {
	if isLinearizable(promises) {
		return []check.Check{linear.Check(), kv.Durability(), kv.ExactlyOnce()}
	}
	for _, c := range []check.Check{session.OneOrder(), session.OwnWrites(), session.Monotonic()} {
		if slices.Contains(promises, c.Name) {
			checks = append(checks, c)
		}
	}
	return append(checks, session.Values(), session.Durability(), session.Convergence())
}

// ofBank judges nothing if the promises allow lost updates.
func ofBank(promises []string) []check.Check {
	total := bank.Total()
	if !workload.AllowLostUpdates(promises) {
		return []check.Check{total, kept.Commits()}
	}
	total.Examine = func(_ context.Context, r *check.Result) string {
		r.Unknown("%s allows a wrong total: choose the workload list-append", promises[0])
		return ""
	}
	return []check.Check{total}
}

// All returns the checks of all workloads, each once.
func All() (checks []check.Check) {
	for _, w := range workload.All() {
		all := For(w, nil)
		for _, promise := range w.Promises {
			all = append(all, For(w, []string{promise})...)
		}
		for _, c := range all {
			if !slices.ContainsFunc(checks, func(known check.Check) bool { return known.Name == c.Name }) {
				checks = append(checks, c)
			}
		}
	}
	return checks
}

// NeedingLoad returns the checks that final reads cannot serve. The clients must go on after the last fault until these have seen something.
func NeedingLoad(w workload.Workload, promises []string, clients load.Workload) []check.Check {
	return slices.DeleteFunc(For(w, promises), func(c check.Check) bool {
		return clients.Final != nil && c.Name != check.PromiseReadYourWrites && c.Name != check.PromiseMonotonicReads
	})
}
