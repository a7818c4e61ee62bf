package workload

import (
	"maps"
	"strings"
	"testing"

	"whitewater/pkg/harness/load"
)

type kinds []load.Kind

func (k kinds) Kinds() []load.Kind { return k }
func (kinds) Connect() load.Conn   { return nil }

func TestChoose(t *testing.T) {
	for _, tc := range []struct {
		name, want string
		has        kinds
	}{
		{"", "kv", kinds{load.Echo, load.Get}},
		{"", "set", kinds{load.Add, load.Read}},
		{"echo", "echo", kinds{load.Echo, load.Get}},
		{"set", "does not have read for the workload set", kinds{load.Add, load.Get}},
		{"bank", "under client.operations", kinds{load.Get, load.Put}},
		{"", "no workload can run", kinds{load.Add}},
		{"shop", `unknown workload "shop"`, kinds{load.Get}},
	} {
		w, err := Choose(tc.name, tc.has)
		if err == nil && w.Name != tc.want || err != nil && (len(tc.want) < 5 || !strings.Contains(err.Error(), tc.want)) {
			t.Errorf("%q with %v: %s, %v; want %s", tc.name, tc.has, w.Name, err, tc.want)
		}
	}
}

func TestScenarioOfAnotherWorkload(t *testing.T) {
	o := load.Options{Driver: kinds{load.Get, load.Put, load.Add, load.Read}, Mix: map[load.Kind]int{load.Put: 3, load.CAS: 1}}
	if mix := keyValue().Apply(o).Mix; !maps.Equal(mix, map[load.Kind]int{load.Get: 0, load.Put: 3}) {
		t.Errorf("kv has the mix %v", mix)
	}
	if mix := set().Apply(o).Mix; !maps.Equal(mix, map[load.Kind]int{load.Add: 1, load.Read: 1}) {
		t.Errorf("set has the mix %v", mix)
	}
	least := map[string]int{"get": 50, "append": 20}
	if e := keyValue().Expect(least, o.Driver.Kinds()); e.MinOKTotal != 0 || !maps.Equal(e.MinOK, map[load.Kind]int{load.Get: 50}) {
		t.Errorf("kv expects %+v", e)
	}
	if e := set().Expect(least, o.Driver.Kinds()); e.MinOKTotal != 70 || len(e.MinOK) != 0 {
		t.Errorf("set expects %+v", e)
	}
}

func TestAll_AreComplete(t *testing.T) {
	for _, w := range All() {
		if err := w.Apply(load.Options{Driver: kinds(w.Kinds())}).Validate(); err != nil || w.Words == "" {
			t.Errorf("%s is not complete: %v", w.Name, err)
		}
	}
}
