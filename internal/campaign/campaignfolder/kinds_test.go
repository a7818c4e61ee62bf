package campaignfolder

import "testing"

func TestDifference_IgnoresNewerKindsOfFaults(t *testing.T) {
	old := Manifest{Faults: []string{"kill"}, Without: []string{"pause"}, Unavailable: map[string]string{"pause": "left out"}}
	if got := old.Difference(Manifest{Without: []string{"dns", "pause"}}); got != "" {
		t.Errorf("the same --faults: %s", got)
	}
	if old.Difference(Manifest{Without: []string{"kill", "pause"}}) == "" {
		t.Error("other --faults make no difference")
	}
}
