package registry

import (
	"strconv"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/driver"
)

func checkReadConcern(s driver.Spec, v yamlfile.Value) {
	if s.ReadConcern != "" {
		yamlfile.OneOf(v, "read concern", s.ReadConcern, driver.ReadConcerns())
	}
}

func checkWriteConcern(s driver.Spec, v yamlfile.Value) {
	if s.WriteConcern == "" || s.WriteConcern == driver.ConcernMajority {
		return
	}
	nodes, err := strconv.Atoi(s.WriteConcern)
	if err != nil || nodes < 1 || nodes > driver.MaxCopies {
		v.Wrong("%q: write majority, or a number of nodes from 1 to %d", s.WriteConcern, driver.MaxCopies)
	}
}

func checkReplicas(s driver.Spec, v yamlfile.Value) {
	const maxReplicas = 5 // JetStream's limit
	v.Between(max(s.Replicas, 1), 1, maxReplicas)
}

func checkWait(s driver.Spec, v yamlfile.Value) { v.Between(s.Wait, 0, driver.MaxCopies-1) }
