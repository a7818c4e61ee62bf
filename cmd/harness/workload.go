package main

import (
	"fmt"
	"strings"

	"whitewater/internal/workload"
	"whitewater/pkg/harness/driver"
	"whitewater/pkg/harness/system"
)

func workloadHelp() string {
	return fmt.Sprintf("what the clients do: %s; with --maelstrom: %s (default lin-kv)", strings.Join(workload.Names(), ", "), strings.Join(driver.Workloads(), ", "))
}

// chooseWorkload gives the scenarios the workload of --workload.
func (v variant) chooseWorkload(sys *system.System, chosen []named) error {
	if v.workload == "" {
		return nil
	}
	if v.workload == driver.MaelstromWorkload("kv") { // every system has always accepted this name
		v.workload = "kv"
	}
	if _, err := workload.Choose(v.workload, sys.Client.Kinds()); err != nil {
		return usage("--workload with %s: %w", sys.Name, err)
	}
	for i := range chosen {
		s := *chosen[i].Scenario
		s.Load.Workload = v.workload
		chosen[i].Scenario = &s
	}
	return nil
}
