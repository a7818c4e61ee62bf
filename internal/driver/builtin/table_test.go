package builtin

import (
	"slices"
	"testing"

	"whitewater/internal/driver"
	"whitewater/internal/driver/drivertest"
	"whitewater/internal/driver/registry"
	"whitewater/internal/workload"
	"whitewater/pkg/harness/load"
)

func TestTable_HasTheNamesOfTheRegistry(t *testing.T) {
	var names []string
	for _, e := range table() {
		names = append(names, e.Name)
	}
	slices.Sort(names)
	if want := registry.Names(); !slices.Equal(names, want) {
		t.Errorf("builtin/table.go has %v, but registry/table.go has %v", names, want)
	}
}

func TestTable_DriversDoWhatTheRegistrySays(t *testing.T) {
	withoutCreate := drivertest.RaftNodeRequests()
	delete(withoutCreate, "create")
	specs := []registry.Spec{
		{Driver: "unknown"},
		{Driver: "exec", Operations: []load.Kind{load.Enqueue, load.Dequeue}},
		{Driver: "http", Requests: drivertest.RaftNodeRequests()},
		{Driver: "http", Requests: withoutCreate},
		{Driver: "http", Requests: map[string]driver.Request{"get": {Send: "GET /", OK: "("}}},
	}
	for _, name := range registry.Names() {
		specs = append(specs, registry.Spec{Driver: name})
	}
	for _, name := range registry.Workloads() {
		specs = append(specs, registry.Spec{Driver: registry.NameMaelstrom, Workload: name})
	}
	for _, s := range specs {
		var offered []load.Kind
		if d, err := entry(s.Driver).New(driver.Spec(s), driver.Options{}); err == nil {
			offered = workload.Offered(d)
		}
		if !slices.Equal(offered, s.Kinds()) {
			t.Errorf("%s has the operations %v, but its description says %v", s.Driver, offered, s.Kinds())
		}
		asker, asks := AskerOf(s)
		if asks {
			asker.Close()
		}
		if asks != registry.CanAsk(s) {
			t.Errorf("the description of %s must say Asks: %t", s.Driver, asks)
		}
	}
}
