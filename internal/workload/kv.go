package workload

import (
	"whitewater/internal/check"
	"whitewater/internal/check/kv"
	"whitewater/internal/check/linear"
	"whitewater/internal/check/session"
	"whitewater/pkg/harness/load"
)

func keyValue() Workload {
	return Workload{
		Name:  "kv",
		Words: "read and write single keys",
		Operations: []Operation{
			{Kind: load.Get, Weight: 40, Optional: true},
			{Kind: load.Put, Weight: 25, Optional: true},
			{Kind: load.Append, Weight: 20, Optional: true},
			{Kind: load.CAS, Weight: 10, Optional: true},
			{Kind: load.Delete, Weight: 5, Optional: true},
		},
		Clients:  func(load.Options) load.Workload { return load.Workload{Generator: load.Mixed, Final: load.KeyReads()} },
		Checks:   []check.Check{linear.Check(), kv.Durability(), kv.ExactlyOnce()},
		AnyData:  true,
		Ordered:  true,
		Promises: []string{session.Linearizable, session.Sequential, session.ReadYourWrites, session.MonotonicReads, session.Eventual},
		Adapt:    weakenKeyValue,
	}
}
