package registry

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"slices"
	"testing"

	"whitewater/internal/base/reference"
	"whitewater/internal/driver"
	"whitewater/internal/workload"
	"whitewater/pkg/harness/load"
)

var update = flag.Bool("update", false, "rewrite docs/reference/drivers.md")

func TestReference_Drivers(t *testing.T) {
	configured := map[string]string{
		"exec": "those under `operations`", "http": "those under `requests`", NameMaelstrom: "those of its workload", NameGo: "those of your driver",
	}
	drivers := reference.Head("driver", "`url`", "operations", "its own keys")
	data := reference.Head("driver", "`key_bytes`", "`value_bytes`", "`alphabet`", "`empty`")
	for _, e := range table() {
		operations := configured[e.Name]
		if operations == "" {
			kinds := e.Kinds(driver.Spec{Driver: e.Name, URL: e.URL})
			kinds = slices.DeleteFunc(kinds, func(kind load.Kind) bool { return kind == workload.Create }) // histories record it as a cas
			operations = reference.Code(kinds...)
		}
		drivers += reference.Row(reference.Code(e.Name), reference.Code(e.URL), operations, reference.Code(slices.Sorted(maps.Keys(e.Keys))...))
		if d := e.Data; d != (load.Data{}) {
			data += reference.Row(reference.Code(e.Name), fmt.Sprint(d.KeyBytes), fmt.Sprint(d.ValueBytes), reference.Code(cmp.Or(d.Alphabet, "plain")), fmt.Sprint(d.Empty))
		}
	}
	if err := reference.Page("../../../docs/reference/drivers.md", map[string]string{"drivers": drivers, "data": data}, *update); err != nil {
		t.Error(err)
	}
}
