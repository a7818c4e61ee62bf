package survey_test

import (
	"slices"
	"testing"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/checklist/checklisttest"
	"whitewater/internal/checklist/survey"
	"whitewater/internal/network/request"
)

func TestList_FailsEachReadOnce(t *testing.T) {
	const ping, login, invoices = "SELECT", "SELECT FROM sessions", "SELECT FROM invoices"
	pass := slices.Concat(slices.Repeat([]string{ping}, 30), slices.Repeat([]string{login}, 6), []string{invoices})
	records := checklisttest.Passes(3, checklisttest.Connection("api", "db", pass...))
	for then, faults := range map[request.Action][]string{request.Refuse: nil, request.Close: {"close"}} {
		items, _ := listOf(checklisttest.Repertoire(t, faults...), records)
		var failed []string
		for _, i := range items {
			if i.Aim.Then == then && i.Subject == i.Aim.Name {
				failed = append(failed, i.Aim.Name)
			}
			if i.Subject == listed.OfConnections && i.Aim.Name == ping {
				t.Errorf("%s aims at the ping", i.Name())
			}
		}
		if want := []string{login, invoices, ping}; !slices.Equal(failed, want) {
			t.Errorf("%s hits %q, want %q", then, failed, want)
		}
	}
}

func TestList_DemandsTheErrorOfAReadThatEachPassMakes(t *testing.T) {
	records := checklisttest.Passes(3, checklisttest.Connection("api", "pay", "GET /rates"))
	source := survey.Source{Repertoire: checklisttest.Repertoire(t), Survey: surveyOf(records), Totals: checklisttest.Totals(records), Since: 1}
	for passes, isOptional := range map[int]bool{3: false, 9: true} {
		source.Passes = passes
		items, _ := survey.List(source)
		at := slices.IndexFunc(items, func(i listed.Fault) bool { return i.Name() == "api → pay: GET /rates: error" })
		if at < 0 || items[at].IsOptional != isOptional {
			t.Errorf("3 reads in %d passes: %+v", passes, items)
		}
	}
}
