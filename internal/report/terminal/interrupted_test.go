package terminal

import (
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

func TestBrief_SaysThatAFailedRunWasInterrupted(t *testing.T) {
	for _, interrupted := range []bool{false, true} {
		r := runfolder.Result{Verdict: check.Fail, Interrupted: interrupted, Findings: []check.Finding{{Check: "linearizability", Verdict: check.Fail}}}
		if text := strings.Join(brief(r), "\n"); strings.Contains(text, "interrupted") != interrupted {
			t.Errorf("interrupted %v: %s", interrupted, text)
		}
	}
}
