package runner

import (
	"testing"

	"whitewater/internal/workload"
	"whitewater/internal/workload/checkers"
	"whitewater/pkg/harness/load"
)

func TestLateAnswers_ASessionMustReadItsOwnWrite(t *testing.T) {
	w, err := workload.Named("kv")
	if err != nil {
		t.Fatal(err)
	}
	a := lateAnswers{checks: checkers.NeedingLoad(w, []string{"read-your-writes"}, load.Workload{Final: load.KeyReads()})}
	a.collect(2)
	for i, kind := range []load.Kind{load.Put, load.Get, load.Get, load.Put, load.Get} {
		a.add(load.Operation{Kind: kind, Input: "a", Output: "a", Found: true, Outcome: load.OK, Call: int64(i)})
		if got := a.suffice(t.Context()); got != (i == 4) {
			t.Errorf("after operation %d: %t", i, got)
		}
	}
}
