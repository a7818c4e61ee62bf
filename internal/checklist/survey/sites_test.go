package survey_test

import (
	"slices"
	"testing"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/checklist/checklisttest"
	"whitewater/internal/checklist/survey"
	"whitewater/internal/network/request"
)

func TestList_HasASiteForEachCallOfAnEffect(t *testing.T) {
	const charge, order, renewal = "POST /charges", "POST /orders", "POST /renewals"
	type (
		pass  = [][]request.Record
		sites = []listed.Site
	)
	orders, renews := checklisttest.Connection("clients", "api", order), checklisttest.Connection("clients", "api", renewal)
	pays := checklisttest.Connection("api", "pay", charge)
	inParallel := func(all []request.Record) {
		for i := range all {
			all[i].Call = request.SeveralCalls
		}
	}
	for name, c := range map[string]struct {
		fault  string
		pass   pass
		change func([]request.Record)
		want   sites
	}{
		"two calls":        {"lose-reply", pass{orders, pays, renews, pays, orders, pays}, nil, sites{{Call: order, Times: 2}, {Call: renewal, Times: 1}}},
		"twice in a call":  {"lose-reply", pass{orders, pays, pays}, nil, sites{{Call: order, Times: 2, InCall: 2}}},
		"a crash":          {"kill-caller", pass{orders, pays, renews, pays}, nil, sites{{Call: order, Times: 1}, {Call: renewal, Times: 1, IsSpare: true}}},
		"only a job":       {"lose-reply", pass{pays, orders}, nil, sites{{Times: 1}}},
		"a job and a call": {"lose-reply", pass{pays, orders, pays}, nil, sites{{Call: order, Times: 1}, {Call: "none", Times: 1}}},
		"parallel tests":   {"lose-reply", pass{orders, pays, pays}, inParallel, sites{{Times: 2, IsSample: true}}},
		"a job that once fell within a call": {
			"lose-reply", pass{pays, pays, orders}, func(all []request.Record) { all[0].Call = all[2].Sent }, sites{{Times: 1}},
		},
	} {
		records, runs := checklisttest.SuiteRuns(3, c.pass...)
		if c.change != nil {
			c.change(records)
		}
		for i := range c.want {
			c.want[i].Request = charge
			if c.want[i].IsInCall() && c.fault == "lose-reply" {
				c.want[i].InCall = max(1, c.want[i].InCall)
			}
		}
		items, _ := survey.List(checklisttest.Source(checklisttest.Repertoire(t, c.fault), records, runs))
		at := slices.IndexFunc(items, func(i listed.Fault) bool { return i.Subject == charge })
		if at < 0 || !slices.Equal(items[at].Sites, c.want) {
			t.Errorf("%s: item %d of %#v", name, at, items)
		}
	}
}

func TestList_HasNoAttemptWithoutASuite(t *testing.T) {
	if slices.ContainsFunc(shopList(checklisttest.Repertoire(t)), listed.Fault.IsAttempt) {
		t.Error("an item has a site")
	}
}
