package judge

import (
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

func TestJoin_KeepsTheErrorOfALaterRestart(t *testing.T) {
	r := completed(t, &plan.Plan{})
	restart := runfolder.Problem{Where: plan.FindRestart, Kind: runfolder.Violation, About: check.KindCrash, When: sec, Said: "HINT", Above: "bad log"}
	later := restart
	later.When = 2 * sec
	later.Above = "bad snapshot"
	r.course.Problems = []runfolder.Problem{restart, later}
	all := r.decide(r.problems.findings())
	if len(all) != 1 || all[0].Above != "bad log" || len(all[0].More) != 1 || all[0].More[0].Above != "bad snapshot" {
		t.Errorf("the findings are %+v", all)
	}
}
