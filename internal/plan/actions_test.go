package plan

import (
	"slices"
	"strings"
	"testing"

	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

// Each key appears once among the actions of steps, and once among the reactions of triggers.
func TestActions(t *testing.T) {
	distinct(t, step.All())
	distinct(t, fault.Reactions())
}

func distinct[T stage.Keyed](t *testing.T, all []T) {
	t.Helper()
	seen := map[string]bool{}
	for _, a := range all {
		if seen[a.Key()] || a.Does() == "" {
			t.Errorf("%s: seen before %v, does %q", a.Key(), seen[a.Key()], a.Does())
		}
		seen[a.Key()] = true
	}
}

// withSteps returns a scenario with these steps. "keys" are further lines of its file.
func withSteps(t *testing.T, keys string, steps ...string) *Plan {
	t.Helper()
	s, err := Parse("f", []byte("name: x\nexpect: {ok: {get: 1}}\n"+keys+"\ntimeline:\n  - "+strings.Join(steps, "\n  - ")+"\n"))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestNeeds_OfSteps(t *testing.T) {
	for text, want := range map[string][]system.Ability{
		"clock: {nodes: leader, forward: 1h}": {system.Leader},
		"clock: {nodes: all, forward: 1h}":    nil,
		"stop: leader":                        {system.Leader, system.Disk},
	} {
		if got := withSteps(t, "", text).needs(0); !slices.Equal(got, want) {
			t.Errorf("%s needs %q, want %q", text, got, want)
		}
	}
}
