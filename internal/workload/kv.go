package workload

import (
	"whitewater/internal/check"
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
		Clients: func(load.Options) load.Workload { return load.Workload{Generator: load.Mixed, Final: load.KeyReads()} },
		AnyData: true,
		Ordered: true,
		Promises: []string{
			check.PromiseLinearizable, check.PromiseSequential, check.PromiseReadYourWrites, check.PromiseMonotonicReads, check.PromiseEventual,
		},
		Adapt: weakenKeyValue,
	}
}
