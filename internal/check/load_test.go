package check

import "testing"

func TestLoad_WithoutClientsCountsNoOperations(t *testing.T) {
	f := Load().Judge(t.Context(), &Run{Nodes: []string{"n1"}, Missing: Clients})
	if f.Verdict != Pass || f.Summary != "0 faults had an effect" {
		t.Errorf("finding: %+v", f)
	}
}
