package judge

import (
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

func TestRounds_ARunThatEndsAtACheckpointDoesNotPass(t *testing.T) {
	r := completed(t, &plan.Plan{})
	r.course.Problems = []runfolder.Problem{{Where: plan.FindTimeline, Kind: runfolder.Abandoned, Text: "left out"}}
	findings, _ := judgedProperties(r)
	if check.Worst(findings) != check.Unknown {
		t.Errorf("without a failure: %+v", findings)
	}
	r.course.Problems = append(r.course.Problems, runfolder.Problem{Where: plan.FindRecovery, Kind: runfolder.Violation})
	findings, _ = judgedProperties(r)
	for _, f := range findings {
		if f.Check == plan.FindTimeline {
			t.Errorf("a failure says why the run has ended, but there is also %+v", f)
		}
	}
}
