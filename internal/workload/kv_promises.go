package workload

import (
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/check/ledger"
	"whitewater/pkg/harness/load"
)

// weakenKeyValue returns the workload kv for a system that may promise less than linearizability.
func weakenKeyValue(w Workload, promises []string) Workload {
	if slices.Contains(promises, check.PromiseLinearizable) {
		return w
	}
	w.Ordered = false
	sessions := slices.ContainsFunc(promises, isAboutSessions)
	// An absent key does not tell which delete it shows, and these promises say nothing about what a cas compares with.
	w.Operations = slices.DeleteFunc(slices.Clone(w.Operations), func(op Operation) bool { return op.Kind == load.CAS || op.Kind == load.Delete })
	w.Clients = func(load.Options) load.Workload {
		return load.Workload{Generator: load.Mixed, Final: load.ReplicaReads(&ledger.Ledger{}), Sessions: sessions}
	}
	return w
}

func isAboutSessions(promise string) bool {
	return promise == check.PromiseSequential || promise == check.PromiseReadYourWrites || promise == check.PromiseMonotonicReads
}
