package scenario

import (
	"testing"
	"time"

	"whitewater/pkg/harness/check"
)

// On a busy machine, a late step counts as the expected failure only if the scenario names its text.
func TestExpectFail_Saying(t *testing.T) {
	for _, c := range []struct {
		saying     string
		starvedFor time.Duration
		want       check.Verdict
	}{
		{"did not transfer", time.Second, check.Pass},
		{"", time.Second, check.Unknown},
		{"another failure", time.Second, check.Unknown},
		{"another failure", 0, check.Unknown},
	} {
		s := &Scenario{ExpectFail: &ExpectFail{Checks: []string{findTimeline}, Saying: c.saying}}
		r := &run{s: s, starvedFor: c.starvedFor, late: map[string]bool{findTimeline: true}}
		result := Result{Findings: []check.Finding{{Check: findTimeline, Verdict: check.Fail, Summary: "n1 did not transfer"}}}
		r.excuse(result.Findings)
		r.concludePlantedBug(&result)
		if result.Verdict != c.want {
			t.Errorf("saying %q, starved for %v: %s (%s), want %s", c.saying, c.starvedFor, result.Verdict, result.Summary, c.want)
		}
	}
}
