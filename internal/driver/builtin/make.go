package builtin

import (
	"context"
	"fmt"
	"log/slog"

	"whitewater/internal/driver"
	"whitewater/internal/driver/registry"
	"whitewater/pkg/harness/load"
)

// New returns the driver that a spec names. For exec, it starts the client program once, and returns an error if that fails.
func New(ctx context.Context, s registry.Spec, logger *slog.Logger) (load.Driver, error) {
	config, err := s.TLS.Config()
	if err != nil {
		return nil, fmt.Errorf("client tls: %w", err)
	}
	e := entry(s.Driver)
	d, err := e.New(driver.Spec(s), driver.Options{TLS: config, Logger: logger})
	if err == nil && e.Try != nil {
		err = e.Try(ctx, driver.Spec(s))
	}
	return d, err
}

// AskerOf returns the driver that a spec names if it is an Asker. It starts no program and opens no connection.
func AskerOf(s registry.Spec) (driver.Asker, bool) {
	asker, ok := untried(s).(driver.Asker)
	return asker, ok
}

// InspectorOf returns the driver that a spec names if it is an Inspector, and otherwise nil.
func InspectorOf(s registry.Spec) driver.Inspector {
	inspector, _ := untried(s).(driver.Inspector)
	return inspector
}

// untried returns the driver, or nil. It hides errors, because the clients report a driver that does not work.
func untried(s registry.Spec) load.Driver {
	config, _ := s.TLS.Config()
	d, _ := entry(s.Driver).New(driver.Spec(s), driver.Options{TLS: config, Logger: slog.New(slog.DiscardHandler)})
	return d
}
