package judge

import (
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/plan"
)

func TestFormerWordsStillMatch(t *testing.T) {
	f := crashFinding(plan.FindExit, "n1", "ERROR: bad", check.Place{})
	f.Summary = "restarted 1 time: exit status 1: ERROR: bad … HINT: wait"
	for saying, want := range map[string]bool{"status 1: HINT": true, "status 1: ERROR": true, "1 times": true, "2 times": false} {
		if got := expected(&plan.ExpectFail{Checks: []string{plan.FindExit}, Saying: saying}, f); got != want {
			t.Errorf("saying %q: %v", saying, got)
		}
	}
}
