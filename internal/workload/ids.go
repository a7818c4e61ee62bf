package workload

import (
	"whitewater/pkg/harness/load"
)

func ids() Workload {
	return Workload{
		Name:       "ids",
		Words:      "ask for new ids",
		Operations: []Operation{{Kind: load.Generate, Weight: 1}},
		Clients:    func(load.Options) load.Workload { return load.Workload{Generator: load.Mixed} },
	}
}
