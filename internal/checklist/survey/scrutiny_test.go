package survey_test

import (
	"slices"
	"testing"

	"whitewater/internal/checklist/checklisttest"
	"whitewater/internal/network/request"
)

func TestList_BeginsWhereATestLooks(t *testing.T) {
	for suite, want := range map[string][]int{
		"o o":        {1, 2},
		"or o":       {1, 2},
		"o or o":     {2, 1, 3},
		"or o o ror": {4, 1, 2, 3},
		"o ro o":     {1, 2, 3},
	} {
		records, runs := checklisttest.SuiteRuns(2, recordsOf(suite)...)
		i := lostCharge(t, checklisttest.Source(checklisttest.Repertoire(t, "lose-reply"), records, runs))
		var got []int
		for nth := range i.Sites[0].Times {
			got = append(got, i.Pick(i.Sites[0], nth+1).Nth)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: the order is %v, want %v", suite, got, want)
		}
	}
}

func TestList_KeepsToACallWithAsManyRequests(t *testing.T) {
	pass := recordsOf("o or")
	pass = slices.Insert(pass, 1, checklisttest.Connection("api", "pay", "POST /charges"))
	records, runs := checklisttest.SuiteRuns(2, pass...)
	i := lostCharge(t, checklisttest.Source(checklisttest.Repertoire(t, "lose-reply"), records, runs))
	if site := i.Sites[0]; site.InCall != 2 || i.Pick(site, 1).Nth != 1 || i.Pick(site, 2).Nth != 2 {
		t.Errorf("%+v has %+v", site, i.Picks)
	}
}

func TestList_PutsTheSiteFirstThatIsReadBack(t *testing.T) {
	renewal := [][]request.Record{
		checklisttest.Connection("clients", "api", "POST /renewals"), checklisttest.Connection("api", "pay", "POST /charges"),
	}
	for want, pass := range map[string][][]request.Record{
		"POST /orders":   slices.Concat(renewal, recordsOf("o")),
		"POST /renewals": slices.Concat(renewal, recordsOf("r o")),
	} {
		records, runs := checklisttest.SuiteRuns(2, pass...)
		i := lostCharge(t, checklisttest.Source(checklisttest.Repertoire(t, "lose-reply"), records, runs))
		if len(i.Sites) != 2 || i.Sites[0].Call != want {
			t.Errorf("the sites are %+v, want %s first", i.Sites, want)
		}
	}
}

func TestList_KeepsTheOrderOfARequestThatIsAlsoBackgroundWork(t *testing.T) {
	pass := slices.Insert(recordsOf("o or"), 0, checklisttest.Connection("api", "pay", "POST /charges"))
	records, runs := checklisttest.SuiteRuns(2, pass...)
	if i := lostCharge(t, checklisttest.Source(checklisttest.Repertoire(t, "lose-reply"), records, runs)); len(i.Sites) != 2 || i.Picks != nil {
		t.Errorf("%+v has %+v", i.Sites, i.Picks)
	}
}
