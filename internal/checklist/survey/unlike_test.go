package survey_test

import (
	"slices"
	"testing"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/checklist/checklisttest"
	"whitewater/internal/checklist/survey"
	"whitewater/internal/network/request"
)

func lostCharge(t *testing.T, source survey.Source) listed.Fault {
	t.Helper()
	items, _ := survey.List(source)
	return items[slices.IndexFunc(items, func(i listed.Fault) bool { return i.Subject == "POST /charges" })]
}

func TestList_PassesOverARejectedRequest(t *testing.T) {
	pass := recordsOf("oo")
	pass[1][0].Outcome = request.Error
	records, runs := checklisttest.SuiteRuns(2, pass...)
	i := lostCharge(t, checklisttest.Source(checklisttest.Repertoire(t, "lose-reply"), records, runs))
	if p := i.Pick(i.Sites[0], 1); p.Nth != 2 || i.Sites[0].Times != 1 {
		t.Errorf("the first of %+v is %+v", i.Sites, p)
	}
}

func TestList_TellsTheVariantsOfACallApart(t *testing.T) {
	const generated, refunds, declined = 99, 98, 97
	for name, c := range map[string]struct {
		orders  [][]int // the words of each
		want    []int   // the orders beside the first that are always tried
		further int
	}{
		"equal calls":             {orders: [][]int{{1}, {1}, {1}}},
		"generated values":        {orders: [][]int{{1, generated}, {1, generated}}},
		"another word":            {orders: [][]int{{1}, {1}, {2}, {2}}, want: []int{3}},
		"a word that is lacking":  {orders: [][]int{{1, 2}, {1}}, want: []int{2}},
		"another request":         {orders: [][]int{{1}, {1, refunds}}, want: []int{2}},
		"behind a rejected one":   {orders: [][]int{{declined}, {1}, {2}}, want: []int{3}},
		"words before numbers":    {orders: [][]int{{1, -5}, {1, -6}, {1, -7}, {1, -8}, {1, -9}, {2, -5}}, want: []int{6, 2, 3}},
		"the others are declared": {orders: [][]int{{1}, {2}, {3}, {4}, {5}, {6}}, want: []int{2, 3, 4}, further: 2},
	} {
		var pass [][]request.Record
		for _, words := range c.orders {
			order := recordsOf("o")
			order[0][0].Words = slices.DeleteFunc(slices.Clone(words), func(word int) bool { return word == refunds })
			if slices.Contains(words, refunds) {
				order = append(order, checklisttest.Connection("api", "pay", "POST /refunds"))
			}
			if slices.Contains(words, declined) {
				order[1][0].Outcome = request.Error
			}
			pass = append(pass, order...)
		}
		records, runs := checklisttest.SuiteRuns(2, pass...)
		for n, r := range records {
			if slices.Contains(r.Words, generated) {
				records[n].Words = []int{r.Words[0], 1000 + n}
			}
		}
		i := lostCharge(t, checklisttest.Source(checklisttest.Repertoire(t, "lose-reply"), records, runs))
		var got []int
		for nth := range i.Sites[0].Times {
			if p := i.Pick(i.Sites[0], nth+1); p.IsVariant {
				got = append(got, p.Nth)
			}
		}
		if !slices.Equal(got, c.want) || i.Sites[0].Unlike != c.further {
			t.Errorf("%s: %v at %+v, want %v", name, got, i.Sites, c.want)
		}
	}
}
