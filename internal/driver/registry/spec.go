package registry

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/driver"
	"whitewater/internal/workload"
	"whitewater/pkg/harness/load"
)

// Spec is the part of a system file about its clients.
type Spec driver.Spec

// Validate reports mistakes in a file.
func (s Spec) Validate(v yamlfile.Value) {
	var names []string
	for _, e := range table() {
		names = append(names, e.Name)
	}
	slices.Sort(names)
	yamlfile.OneOf(v.At("driver"), "driver", s.Driver, names)
	e := s.entry()
	if s.URL == "" {
		v.At("url").Wrong("missing: say where clients reach a node, such as %s", e.URL)
	}
	s.validateOwners(v)
	if err := s.MostData().Validate(); err != nil {
		v.At("data").Wrong("%v", err)
	}
	driver.ValidateTLS(s.TLS, v.At("tls"))
	for _, key := range slices.Sorted(maps.Keys(e.Keys)) {
		e.Keys[key](driver.Spec(s), v.At(key))
	}
	if e.Workloads != nil {
		yamlfile.OneOf(v.At("workload"), "workload", s.Workload, slices.Sorted(maps.Keys(e.Workloads)))
	}
	if name := s.DefaultWorkload(); name != "" {
		if _, err := workload.Choose(name, s.Kinds()); err != nil {
			v.At("workload").Wrong("%v", err)
		}
	}
}

// validateOwners reports keys that belong to other drivers. A key of several drivers may be there if it is empty.
func (s Spec) validateOwners(v yamlfile.Value) {
	owners := map[string][]string{}
	for _, e := range table() {
		for key := range e.Keys {
			owners[key] = append(owners[key], e.Name)
		}
	}
	for key, names := range owners {
		switch at := v.At(key); {
		case !at.Given() || slices.Contains(names, s.Driver):
		case len(names) == 1:
			at.Wrong("only the driver %s uses it: remove it, or choose that driver", names[0])
		case slices.Contains(yamlfile.Fields(s), any(key)):
			at.Wrong("the driver %s does not use it: remove it", s.Driver)
		}
	}
}

// With returns the spec with one key changed, as in "write_concern=1".
func (s Spec) With(setting string) (Spec, error) {
	keys := []string{"isolation", "read_concern", "reads", "replicas", "wait", "write_concern"}
	key, value, _ := strings.Cut(setting, "=")
	if !slices.Contains(keys, key) || value == "" {
		return s, fmt.Errorf("write KEY=VALUE, with one of the keys %s", yamlfile.Join(keys))
	}
	text, err := yamlfile.Write(map[string]string{key: value})
	if err != nil {
		return s, err
	}
	err = yamlfile.Parse(setting, text, &s, func(v yamlfile.Value) {
		s.validateOwners(v)
		if check := s.entry().Keys[key]; check != nil {
			check(driver.Spec(s), v.At(key))
		}
	})
	if e, ok := errors.AsType[*yamlfile.Error](err); ok {
		err = errors.New(e.Problems[0].Text) // without a line and a column
	}
	return s, err
}

// DefaultWorkload returns the workload of scenarios that name none; "": the first that the driver supports.
func (s Spec) DefaultWorkload() string {
	if own := s.entry().Workloads; own != nil {
		return own[s.Workload]
	}
	return s.Workload
}

// MostData returns the limits of keys and values.
func (s Spec) MostData() load.Data {
	if s.Data != nil {
		return *s.Data
	}
	return s.entry().Data
}

// IsSerializable reports whether clients ask for serializable transactions.
func (s Spec) IsSerializable() bool {
	return s.Isolation == "" || s.Isolation == driver.Isolations()[0]
}

// Kinds returns the operations that the driver has, and "create" if its cas can create a key. It starts no program.
func (s Spec) Kinds() []load.Kind {
	d, err := s.entry().New(driver.Spec(s), driver.Options{})
	if err != nil {
		return nil
	}
	return workload.Offered(d)
}

// Asker returns the driver that the spec names if it is an Asker. It starts no program and opens no connection.
func (s Spec) Asker() (Asker, bool) {
	asker, ok := s.untried().(Asker)
	return asker, ok
}

// InspectorOf returns the driver that a spec names if it is an Inspector, and otherwise nil.
func InspectorOf(s Spec) Inspector {
	inspector, _ := s.untried().(Inspector)
	return inspector
}

// untried returns the driver, or nil. It hides errors, because the clients report a driver that does not work.
func (s Spec) untried() load.Driver {
	config, _ := s.TLS.Config()
	d, _ := s.entry().New(driver.Spec(s), driver.Options{TLS: config, Logger: slog.New(slog.DiscardHandler)})
	return d
}

// New returns the driver that a spec names. For exec, it starts the client program once, and returns an error if that fails.
func New(ctx context.Context, s Spec, logger *slog.Logger) (load.Driver, error) {
	config, err := s.TLS.Config()
	if err != nil {
		return nil, fmt.Errorf("client tls: %w", err)
	}
	e := s.entry()
	d, err := e.New(driver.Spec(s), driver.Options{TLS: config, Logger: logger})
	if err == nil && e.Try != nil {
		err = e.Try(ctx, driver.Spec(s))
	}
	return d, err
}
