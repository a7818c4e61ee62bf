package plan

import (
	"testing"

	"whitewater/internal/plan/step"
	"whitewater/scenarios"
)

// Setting a trigger restarts the count of elections. If an earlier trigger has already deposed the leader, the election can be over by
// then, and a scenario that waits for it would blame a correct system.
func TestCatalogue_NoLabAwaitsAnElectionThatATriggerCanHide(t *testing.T) {
	all, err := Catalogue(scenarios.Files)
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range all {
		if s.Part == "" {
			continue
		}
		isJustArmed := false
		for _, st := range s.Timeline {
			await, isAwait := st.Action.(*step.Await)
			if !isAwait {
				isJustArmed = st.Action.Key() == "trigger"
				continue
			}
			if isJustArmed && await.Elected.Given() {
				t.Errorf("%s: step %s misses an election from before the last trigger was set", s.Name, st.Name)
			}
		}
	}
}
