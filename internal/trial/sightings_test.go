package trial

import (
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial/known"
)

func TestOnlyANewFailureEndsARunEarly(t *testing.T) {
	p := &Processes{Accepted: known.List{{Fault: "kill", Failed: "old"}}}
	for gist, want := range map[string]bool{"old": false, "new": true} {
		failure := check.Finding{Verdict: check.Fail, Gists: []string{gist}}
		result := runfolder.Result{Findings: []check.Finding{failure}, Faults: []check.Fault{{Kind: "kill"}}}
		if got := p.hasUnlisted(result); got != want {
			t.Errorf("%s: %v", gist, got)
		}
	}
}
