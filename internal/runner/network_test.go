package runner

import (
	"strings"
	"testing"

	"whitewater/internal/plan"
	"whitewater/internal/system"
)

func TestFallback_SaysWhy(t *testing.T) {
	watch := func(Live) (Observer, error) { return nil, nil }
	for _, c := range []struct {
		step string
		o    Options
		want string
	}{
		{"{kill: n1}", Options{}, "does not call scenario.Main"},
		{"{kill: n1}", Options{Watch: watch}, "from outside"},
		{"{kill: n1}", Options{NoMachines: "as told"}, "as told"},
		{"{toxic: {of: n1, type: corrupt}}", Options{}, stepNeedsProxy},
	} {
		p, err := plan.Parse("f", []byte("name: s\ndescription: d\nexpect: {ok: {get: 1}}\ntimeline: ["+c.step+"]"))
		if err != nil {
			t.Fatal(err)
		}
		c.o.System, err = system.Parse("f", []byte("name: s\nmachines: true\nports: [a]\npeer: a\ncommand: [s]\nclient: {driver: redis, url: x}"))
		if err != nil {
			t.Fatal(err)
		}
		if got := FallBack(c.o, p); got.System.Machines || !strings.Contains(got.NoMachines, c.want) || !c.o.System.Machines || p.Missing(c.o.System) != nil {
			t.Errorf("%s: machines %v because %q, want %q; missing %q", c.step, got.System.Machines, got.NoMachines, c.want, p.Missing(c.o.System))
		}
	}
}
