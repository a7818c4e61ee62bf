package workload

import (
	"whitewater/pkg/harness/load"
)

func echo() Workload {
	return Workload{
		Name:       "echo",
		Words:      "send a text, and expect it back",
		Operations: []Operation{{Kind: load.Echo, Weight: 1}},
		Clients:    func(load.Options) load.Workload { return load.Workload{Generator: load.Mixed} },
	}
}
