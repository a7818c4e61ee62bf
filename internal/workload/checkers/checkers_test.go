package checkers

import (
	"slices"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/check/txn"
	"whitewater/internal/workload"
	"whitewater/pkg/harness/load"
)

func TestFor_EveryWorkloadHasChecks(t *testing.T) {
	for _, w := range workload.All() {
		if len(For(w, nil)) == 0 {
			t.Errorf("%s has no checks", w.Name)
		}
		for _, promise := range w.Promises {
			if len(For(w, []string{promise})) == 0 {
				t.Errorf("%s has no checks for %s", w.Name, promise)
			}
		}
	}
}

func TestIsolationPromises_AreTheModels(t *testing.T) {
	if promises, models := check.IsolationPromises(), txn.Models(); !slices.Equal(promises, models) {
		t.Errorf("the promises are %v, but the models %v", promises, models)
	}
}

func TestChecks_WritesAreNoEvidence(t *testing.T) {
	run := &check.Run{}
	for _, kind := range []load.Kind{load.Put, load.Append, load.Add, load.Increment, load.Enqueue, load.Send, load.Release} {
		run.History = append(run.History, load.Operation{Kind: kind, Key: string(kind), Input: "1", Outcome: load.OK, Call: 1, Return: 2})
	}
	for _, c := range All() {
		if f := c.Judge(t.Context(), run); f.Observed.To != 0 {
			t.Errorf("%s has observed %+v", c.Name, f.Observed)
		}
	}
}
