package driver

import (
	"context"
	"crypto/tls"
	"log/slog"

	"whitewater/pkg/harness/load"
)

// Entry is the code of a driver: its line in the table of internal/driver/builtin. Name and New are required.
type Entry struct {
	Name string // as in the driver's Description
	// New returns the driver. It starts no program and opens no connection.
	New func(Spec, Options) (load.Driver, error)
	// Try returns an error if the driver cannot work on this machine.
	Try func(context.Context, Spec) error
}

// Options are what a driver gets besides its Spec.
type Options struct {
	TLS    *tls.Config // from Spec.TLS; nil: the defaults
	Logger *slog.Logger
}
