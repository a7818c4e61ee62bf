package scenario

import (
	"slices"
	"testing"
)

func TestNeeds_OfSteps(t *testing.T) {
	for step, want := range map[string][]need{
		"clock: {nodes: leader, forward: 1h}": {needLeader},
		"clock: {nodes: all, forward: 1h}":    nil,
		"stop: leader":                        {needLeader, needDisk},
	} {
		s := Scenario{Timeline: []Step{{action: parsed[stepAction](t, step)}}}
		if got := s.needs(); !slices.Equal(got, want) {
			t.Errorf("%s needs %q, want %q", step, got, want)
		}
	}
}
