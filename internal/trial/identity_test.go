package trial

import (
	"testing"

	"whitewater/internal/evidence/attempt"
)

func TestSameFailure_OfSingleFaults(t *testing.T) {
	mail := []string{"mail"}
	found := attempt.Origin{Failed: "share", Place: "api", Call: "POST", Request: "push", Gist: "two", Doubled: []string{"mail", "push"}}
	for name, c := range map[string]struct {
		attempt.Origin
		want bool
	}{
		"the same call":    {attempt.Origin{Failed: "share", Place: "api", Call: "POST"}, true},
		"the same request": {attempt.Origin{Failed: "share", Place: "api", Request: "push"}, true},
		"another site":     {attempt.Origin{Failed: "share", Place: "api", Gist: "two"}, false},
		"another test":     {attempt.Origin{Failed: "move", Place: "api", Call: "POST"}, false},
		"the same damage":  {attempt.Origin{Failed: "share", Place: "worker", Gist: "two", Doubled: mail}, true},
		"further damage":   {attempt.Origin{Failed: "share", Place: "worker", Gist: "two", Doubled: []string{"mail", "ship"}}, false},
		"in other words":   {attempt.Origin{Failed: "share", Place: "worker", Gist: "none", Doubled: mail}, false},
	} {
		if got := SameFailure(Symptom{Identity: Identity{Origin: c.Origin}}, Identity{Origin: found}); got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestSameFailure_OfExitsInOtherWords(t *testing.T) {
	found := Identity{Origin: attempt.Origin{Failed: "reset", Place: "api → db", EndedBy: "INSERT"}}
	for request, want := range map[string]bool{"INSERT": true, "UPDATE": false, "": false} {
		again := Identity{Origin: attempt.Origin{Failed: "closed", Place: "api → db", EndedBy: request}}
		if got := SameFailure(Symptom{Identity: again}, found); got != want {
			t.Errorf("at %q: got %v", request, got)
		}
	}
}
