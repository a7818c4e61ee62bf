package check

import (
	"testing"

	"whitewater/pkg/harness/load"
)

func TestAvailability(t *testing.T) {
	sent, unsent := []load.Attempt{{Node: "n0"}}, []load.Attempt{{Node: "n0", Local: true}}
	run := &Run{History: []load.Operation{
		{Outcome: load.OK, Attempts: sent},
		{Outcome: load.OK, Attempts: sent},
		{Outcome: load.Failed, Attempts: sent},
		{Outcome: load.Unknown, Attempts: sent},
		{Outcome: load.Failed, Attempts: unsent},
	}}
	for least, want := range map[float64]Verdict{0.5: Pass, 0.51: Fail, 1: Fail} {
		if f := Availability(least).Judge(t.Context(), run); f.Verdict != want {
			t.Errorf("%v: %s: %s", least, f.Verdict, f.Summary)
		}
	}
}
