package survey_test

import (
	"fmt"
	"strings"
	"testing"

	"whitewater/internal/campaign/memory"
	"whitewater/internal/checklist/checklisttest"
	"whitewater/internal/checklist/survey"
)

func TestReach_TakesOverWhatOldTestsDo(t *testing.T) {
	complete := func(suite, alone string, earlier memory.Suite) (survey.Source, memory.Suite, bool) {
		records, runs := checklisttest.SuiteRuns(2, recordsOf(suite)...)
		source := checklisttest.Source(checklisttest.Repertoire(t, "lose-reply"), records, runs)
		source.Reach = reachOf(t, alone)
		now, isWhole := source.Reach.Complete(source.Survey, earlier)
		return source, now, isWhole
	}
	_, earlier, _ := complete("r o oor", "r o oor", memory.Suite{})
	for name, c := range map[string]struct{ suite, alone, want string }{
		"nothing has changed":             {"r o oor", "- - -", "c2 b1 c1"},
		"a new test comes first":          {"r o oor or", "- - - or", "d1* b1 c1 c2"},
		"a test is gone":                  {"r o", "- -", "b1"},
		"an old test makes another call":  {"r or oor", "- - -", "all must run"},
		"also beside a new test":          {"r or oor r", "- - - r", "all must run"},
		"which shows when all have run":   {"r o oorr", "r o oorr", "c2* b1 c1*"},
		"an old test has dropped a write": {"r o or", "- - -", "all must run"},
	} {
		source, _, isWhole := complete(c.suite, c.alone, earlier)
		got := []string{"all must run"}
		if isWhole {
			got = nil
			for _, p := range lostCharge(t, source).Picks[0] {
				got = append(got, fmt.Sprint(p.Test, p.Nth, map[bool]string{true: "*"}[p.IsNew]))
			}
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: %v, want %s", name, got, c.want)
		}
	}
}
