package driver

import (
	"context"
	"crypto/tls"
	"log/slog"

	"whitewater/internal/base/yamlfile"
	"whitewater/pkg/harness/load"
)

// Entry is a driver's line in the table of internal/driver/registry. Name, URL and New are required.
type Entry struct {
	Name string // in system files
	URL  string // an example of Spec.URL
	// New returns the driver. It starts no program and opens no connection.
	New func(Spec, Options) (load.Driver, error)
	// Keys has the keys of a Spec that the driver uses, besides those that all use.
	Keys Keys
	// Data is the most that the driver and a usual server can store. Spec.Data replaces it.
	Data load.Data
	// Try returns an error if the driver cannot work on this machine.
	Try func(context.Context, Spec) error
	// Workloads maps the driver's own names of workloads to those of the harness. Spec.Workload must then be one of them.
	Workloads map[string]string
}

// Options are what a driver gets besides its Spec.
type Options struct {
	TLS    *tls.Config // from Spec.TLS; nil: the defaults
	Logger *slog.Logger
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
