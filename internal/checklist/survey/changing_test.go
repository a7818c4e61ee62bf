package survey_test

import (
	"slices"
	"testing"

	"whitewater/internal/checklist/checklisttest"
	"whitewater/internal/network/request"
)

func TestSurvey_NamesOnlyTheChangingCallsWithAnEffect(t *testing.T) {
	call := func(name string) []request.Record { return checklisttest.Connection("clients", "api", name) }
	records, runs := checklisttest.SuiteRuns(2, call("POST /a"), statements("UPDATE jobs"), call("GET /b"), statements("UPDATE jobs?"))
	for i, r := range records {
		if r.From == "clients" && r.Sent >= runs[1].From {
			records[i].Name += "/other"
		}
	}
	got := checklisttest.Source(checklisttest.Repertoire(t), records, runs).Survey.ChangingCalls()
	if want := []string{"POST /a/other"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
