package check

import (
	"strings"
	"testing"
)

func TestLoad_WithoutClientsCountsNoOperations(t *testing.T) {
	f := Load().Judge(t.Context(), &Run{Nodes: []string{"n1"}, Missing: Clients})
	if f.Verdict != Pass || f.Summary != "0 faults had an effect" {
		t.Errorf("finding: %+v", f)
	}
}

// TestLoad_NoHits: on machines, the address at which nodes call each other makes no difference.
func TestLoad_NoHits(t *testing.T) {
	for _, machines := range []bool{false, true} {
		cut := Fault{Name: "cut", MinEffect: map[string]float64{"hits": 1}}
		f := Load().Judge(t.Context(), &Run{Nodes: []string{"n1"}, Missing: Clients, Machines: machines, Faults: []Fault{cut}})
		if f.Verdict != Unknown || strings.Contains(f.Summary, "${addr.PORT}") == machines {
			t.Errorf("machines %t: %s: %s", machines, f.Verdict, f.Summary)
		}
	}
}

func TestLoad_AnIdleSystemNeedsALoad(t *testing.T) {
	cut := Fault{Name: "cut", MinEffect: map[string]float64{"hits": 1}}
	f := Load().Judge(t.Context(), &Run{Nodes: []string{"n1"}, Missing: Clients, Machines: true, NoLoad: true, Faults: []Fault{cut}})
	if f.Verdict != Unknown || !strings.HasSuffix(f.Summary, "add a load with --suite or --tests") {
		t.Errorf("%s: %s", f.Verdict, f.Summary)
	}
}
