package plan

import (
	"slices"
	"testing"
	"time"

	"whitewater/internal/plan/fault"
	"whitewater/internal/system"
	"whitewater/scenarios"
)

func TestCatalogue_LongJumpsNeedAPromiseOrAWorkload(t *testing.T) {
	all, err := Catalogue(scenarios.Files)
	if err != nil {
		t.Fatal(err)
	}
	scenario := all[slices.IndexFunc(all, func(p *Plan) bool { return p.Name == "clock-jump" })]
	const application = "tests: tests, roles: {db: {command: [db]}}"
	long := []time.Duration{2 * time.Hour, -24 * time.Hour, 72 * time.Hour}
	for keys, want := range map[string][]time.Duration{
		application:                              {10 * time.Second, -30 * time.Second, 10 * time.Second},
		application + ", survives: [long_jumps]": long,
		"command: [db], ports: [client], client: {driver: redis, url: 'redis://${listen.client}'}": long,
	} {
		sys, err := system.Parse("x.yaml", []byte("{name: x, "+keys+"}"))
		if err != nil {
			t.Fatal(err)
		}
		var got []time.Duration
		Walk(scenario.Fit(sys).Timeline, func(st *Step) {
			if jump, ok := st.Action.(*fault.Clock); ok {
				got = append(got, time.Duration(jump.Forward-jump.Back))
			}
		})
		if !slices.Equal(got, want) {
			t.Errorf("%s: %v, want %v", keys, got, want)
		}
	}
}
