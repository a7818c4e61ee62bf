package registry

import (
	"errors"
	"fmt"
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
	yamlfile.OneOf(v.At("driver"), "driver", s.Driver, Names())
	d := s.description()
	if s.URL == "" {
		v.At("url").Wrong("missing: say where clients reach a node, such as %s", d.URL)
	}
	s.validateOwners(v)
	if err := s.MostData().Validate(); err != nil {
		v.At("data").Wrong("%v", err)
	}
	driver.ValidateTLS(s.TLS, v.At("tls"))
	for _, key := range slices.Sorted(maps.Keys(d.Keys)) {
		d.Keys[key](driver.Spec(s), v.At(key))
	}
	if d.Workloads != nil {
		yamlfile.OneOf(v.At("workload"), "workload", s.Workload, slices.Sorted(maps.Keys(d.Workloads)))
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
	for _, d := range table() {
		for key := range d.Keys {
			owners[key] = append(owners[key], d.Name)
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
		if check := s.description().Keys[key]; check != nil {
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
	if own := s.description().Workloads; own != nil {
		return own[s.Workload]
	}
	return s.Workload
}

// MostData returns the limits of keys and values.
func (s Spec) MostData() load.Data {
	if s.Data != nil {
		return *s.Data
	}
	return s.description().Data
}

// IsSerializable reports whether clients ask for serializable transactions.
func (s Spec) IsSerializable() bool {
	return s.Isolation == "" || s.Isolation == driver.Isolations()[0]
}

// Kinds returns the operations that the driver has, and "create" if its cas can create a key. It starts no program.
func (s Spec) Kinds() []load.Kind { return s.description().Kinds(driver.Spec(s)) }

// CanAsk reports whether the driver that a spec names is an Asker.
func CanAsk(s Spec) bool { return s.description().Asks }
