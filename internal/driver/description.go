package driver

import (
	"whitewater/internal/base/yamlfile"
	"whitewater/pkg/harness/load"
)

// Description is what the harness knows about a driver without its code: its line in the table of internal/driver/registry.
// Name, URL and Kinds are required.
type Description struct {
	Name string // in system files
	URL  string // an example of Spec.URL
	// Kinds returns the operations of the driver, and "create" if its cas can create a key.
	Kinds func(Spec) []load.Kind
	// Asks says that the driver is an Asker.
	Asks bool
	// Keys has the keys of a Spec that the driver uses, besides those that all use.
	Keys Keys
	// Data is the most that the driver and a usual server can store. Spec.Data replaces it.
	Data load.Data
	// Workloads maps the driver's own names of workloads to those of the harness. Spec.Workload must then be one of them.
	Workloads map[string]string
}

// Keys has a check for each key. It gets the key's place in the file, even if the file leaves the key out.
type Keys map[string]func(Spec, yamlfile.Value)

// CheckReads returns the check of Spec.Reads for a driver with these choices.
func CheckReads(choices ...string) func(Spec, yamlfile.Value) {
	return func(s Spec, v yamlfile.Value) {
		if s.Reads != "" {
			yamlfile.OneOf(v, "kind of read", s.Reads, choices)
		}
	}
}

// CheckIsolation is the check of Spec.Isolation.
func CheckIsolation(s Spec, v yamlfile.Value) {
	if s.Isolation != "" {
		yamlfile.OneOf(v, "isolation level", s.Isolation, Isolations())
	}
}
