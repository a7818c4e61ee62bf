package trial_test

import (
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/trial"
)

func TestSameFailure(t *testing.T) {
	crash := func(said, place string) check.Finding {
		return check.Finding{Check: "node-exit", Kind: check.KindCrash, Said: said, Place: check.Place{Code: place}}
	}
	property := func(said string) check.Finding {
		return check.Finding{Check: plan.FindAssertions, Kind: check.KindProperty, Said: said}
	}
	command := func(name string) check.Finding {
		return check.Finding{Check: "test-command", Kind: check.KindCommand, Place: check.Place{Code: name}}
	}
	stale := check.Finding{Check: "linearizability", Kind: check.KindStaleRead}
	for name, c := range map[string]struct {
		first, again check.Finding
		want         bool
	}{
		"a crash with other numbers": {crash("panic: gap at 7", ""), crash("panic: gap at 9", ""), true},
		"a crash at the same place":  {crash("panic: gap", "main.apply (node.go:31)"), crash("panic: hole", "main.apply (node.go:31)"), true},
		"another crash":              {crash("panic: gap", "main.apply (node.go:31)"), crash("panic: nil", "main.vote (node.go:90)"), false},
		"another kind of answer":     {stale, check.Finding{Check: "linearizability"}, true},
		"a check of the same family": {stale, check.Finding{Check: "durability", Kind: check.KindLostWrite}, true},
		"a timeout":                  {stale, check.Finding{Check: "recovery"}, false},
		"the same property":          {property("a"), property("a"), true},
		"another property":           {property("a"), property("b"), false},
		"another command":            {command("finally_a"), command("finally_b"), false},
	} {
		if got := trial.SameFailure(trial.SymptomOf(c.again), trial.SymptomOf(c.first).Identity); got != c.want {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}

func TestSymptomOf_KeepsTheRemedyOfALongExcusedFinding(t *testing.T) {
	f := check.Finding{Check: "recovery", Excuse: "no-promised-time", Summary: strings.Repeat("late ", 500) + "; state `recovery`"}
	if got := trial.SymptomOf(f).Summary; !strings.HasSuffix(got, "…; state `recovery`") {
		t.Error(got)
	}
}
