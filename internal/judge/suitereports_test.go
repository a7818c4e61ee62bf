package judge

import (
	"fmt"
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/runfolder"
)

func TestSuite_SaysWhatItsReportLacks(t *testing.T) {
	pay := []string{"pay"}
	for says, c := range map[string]struct {
		seen suite.Try
		want check.Verdict
	}{
		"because the suite skipped pay and 2 more":     {suite.Try{IsEmpty: true, Skipped: pay, SkippedCount: 3}, check.Unknown},
		"no test of the suite passed: pay":             {suite.Try{IsEmpty: true, Ignored: pay}, check.Unknown},
		"reported none":                                {suite.Try{IsEmpty: true}, check.Unknown},
		"only after the faults, the suite skipped pay": {suite.Try{Skipped: pay, SkippedCount: 1}, check.Pass},
		"pay failed without any fault":                 {suite.Try{Ignored: pay}, check.Pass},
		"could not be read (a.xml: it is empty)":       {suite.Try{Unread: []string{"a.xml: it is empty"}}, check.Pass},
	} {
		during := runfolder.Execution{Outcome: runfolder.Succeeded, Answers: runfolder.Answers{Served: 1}}
		after := during
		after.Seen = c.seen
		r := suiteRun(t, during, after)
		got := r.tests.findings(nil)[0]
		if said := fmt.Sprint(got.Summary, r.suite.warnings()); got.Verdict != c.want || !strings.Contains(said, says) {
			t.Errorf("%s: %s; want %s: %s", got.Verdict, said, c.want, says)
		}
	}
}
