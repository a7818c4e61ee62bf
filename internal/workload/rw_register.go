package workload

import (
	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

func rwRegister() Workload {
	return Workload{
		Name:       "rw-register",
		Words:      "read and write registers, in transactions",
		Operations: []Operation{{Kind: load.Txn, Weight: 1}},
		Clients:    func(load.Options) load.Workload { return transactions("r.", load.MicroWrite) },
		Promises:   check.IsolationPromises(),
	}
}
