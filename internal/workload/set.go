package workload

import (
	"whitewater/pkg/harness/load"
)

func set() Workload {
	return Workload{
		Name:       "set",
		Words:      "add numbers to one set, and read it",
		Operations: []Operation{{Kind: load.Add, Weight: 1}, {Kind: load.Read, Weight: 1}},
		Clients:    func(load.Options) load.Workload { return load.Workload{Generator: load.Mixed, Final: load.SetReads()} },
	}
}
