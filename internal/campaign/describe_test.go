package campaign

import (
	"testing"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

func TestDescribe_NamesTheFirstCause(t *testing.T) {
	var run campaignfolder.Run
	describe(&run, runfolder.Result{Verdict: check.Unknown, Findings: []check.Finding{
		{Check: plan.FindCommand, Verdict: check.Unknown}, {Check: plan.FindRestart, Verdict: check.Unknown},
	}})
	if run.Check != plan.FindRestart {
		t.Errorf("it names %s", run.Check)
	}
}
