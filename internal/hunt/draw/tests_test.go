package draw_test

import (
	"testing"

	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/check/checktest"
	"whitewater/internal/hunt/draw"
	"whitewater/internal/plan"
)

func TestPlan_SuitsTestCommandsAlone(t *testing.T) {
	sys := example(t, "etcd.yaml")
	sys.UseTests("/tests")
	sys.Tests.Alone = true
	d, drawn := draw.Drawer{Repertoire: repertoire.Repertoire{System: sys, Templates: []string{".", "orders"}}}, map[string]int{}
	for seed := range checktest.Seeds(40) {
		p, err := d.Plan(seed, known())
		if err != nil {
			t.Fatal(err)
		}
		if missing := p.Missing(sys); len(missing) > 0 || p.Load.Clients < 1 || p.Load.Clients > sys.Tests.Drivers() {
			t.Errorf("seed %d: %d drivers, lacks %v", seed, p.Load.Clients, missing)
		}
		drawn[p.Load.Template]++
		plan.Walk(p.Timeline, func(st *plan.Step) { drawn[st.Key()]++ })
	}
	if drawn["."] == 0 || drawn["orders"] == 0 || drawn[""]+drawn["pin"] > 0 {
		t.Errorf("drawn: %v", drawn)
	}
}
