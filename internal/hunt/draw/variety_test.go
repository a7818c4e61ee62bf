package draw_test

import (
	"regexp"
	"slices"
	"testing"

	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/check/checktest"
	"whitewater/internal/hunt/draw"
)

// drawn returns the text of a plan.
func drawn(t *testing.T, d draw.Drawer, seed uint64) []byte {
	t.Helper()
	p, err := d.Plan(seed, known())
	if err != nil {
		t.Fatalf("seed %d: %v", seed, err)
	}
	return p.Source()
}

func TestPlan_VariesDataLoadAndCluster(t *testing.T) {
	needManySeeds(t)
	left := []string{
		"key_bytes", "value_bytes", "alphabet: binary", "empty: true", "skew", "preload", "ops_per_key", "ops_per_client", "readers", "bursts",
		"load: pause", "load: trickle", "nodes: 4", "add: n5", "restart:", "grow:", "one_connection", `transfer: \{to: N`,
	}
	d := draw.Drawer{Repertoire: repertoire.Repertoire{System: example(t, "etcd.yaml")}}
	for seed := uint64(1); seed <= 1000 && len(left) > 0; seed++ {
		text := drawn(t, d, seed)
		left = slices.DeleteFunc(left, func(pattern string) bool { return regexp.MustCompile(pattern).Match(text) })
	}
	if len(left) > 0 {
		t.Errorf("no plan has %q", left)
	}
}

func TestPlan_NeverAsksForAnotherFixedLeader(t *testing.T) {
	d := draw.Drawer{Repertoire: repertoire.Repertoire{System: example(t, "postgres.yaml")}}
	for seed := range checktest.Seeds(30) {
		text := drawn(t, d, seed)
		for _, named := range regexp.MustCompile(`: leader\s+as: (N\d+)`).FindAllSubmatch(text, -1) {
			if regexp.MustCompile(`leader not ` + string(named[1]) + `\b`).Match(text) {
				t.Fatalf("seed %d:\n%s", seed, text)
			}
		}
	}
}

func TestPlan_WithoutFaultsLastsForSeconds(t *testing.T) {
	d := draw.Drawer{Repertoire: repertoire.Repertoire{System: example(t, "redis.yaml")}}
	for seed := range uint64(100) {
		if p, err := d.Plan(seed, known()); err == nil && len(p.Timeline) == 2 {
			if p.Timeline[1].After.Or(0).Seconds() < 4 {
				t.Errorf("seed %d:\n%s", seed, p.Source())
			}
			return
		}
	}
	t.Error("every plan has faults")
}

func TestPlan_NeverRestsOnAFaultWithoutEffect(t *testing.T) {
	d := draw.Drawer{Repertoire: repertoire.Repertoire{System: example(t, "redis.yaml")}}
	d.Without, _ = repertoire.Choose([]string{"clock", "pause", "kill"})
	for seed := range checktest.Seeds(30) {
		p, err := d.Plan(seed, repertoire.Known{Effects: map[string]bool{"pause": false}})
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		if kinds := faultsOf(p); len(kinds) > 0 && !slices.Contains(kinds, "kill") {
			t.Errorf("seed %d has only %v", seed, kinds)
		}
	}
}
