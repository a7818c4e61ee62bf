package workload

import (
	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

func listAppend() Workload {
	return Workload{
		Name:       "list-append",
		Words:      "read lists and append to them, in transactions",
		Operations: []Operation{{Kind: load.Txn, Weight: 1}},
		Clients:    func(load.Options) load.Workload { return transactions(load.ListPrefix, load.MicroAppend) },
		Promises:   check.IsolationPromises(),
	}
}
