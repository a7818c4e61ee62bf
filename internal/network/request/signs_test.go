package request

import (
	"slices"
	"testing"
	"time"
)

// series returns equal requests that begin at a second, with so many milliseconds between them.
func series(n int, second, apart int64, r Record) (all []Record) {
	for i := range int64(n) {
		r.Sent = (second*1000 + i*apart) * int64(time.Millisecond)
		r.Ended = r.Sent + 1
		all = append(all, r)
	}
	return all
}

func TestTally_Signs(t *testing.T) {
	post := func(target string, hasKey bool, outcome Outcome, status string) Record {
		r := Record{Kind: Kind{From: "worker", Name: "POST /charges"}, Arrived: true, Outcome: outcome, Status: status}
		r.Content.Targets(target, hasKey)
		return r
	}
	poll := func(from, status string) Record {
		return Record{Kind: Kind{From: from, Name: "LPOP"}, Outcome: OK, Status: status}
	}
	lost, served, refused := post("/c?a", false, Closed, "200"), post("/c?a", false, OK, "200"), post("/c?a", false, Error, "503")
	query := func(r Record) Record {
		r.Name = "POST /graphql query Price"
		return r
	}
	for name, c := range map[string]struct {
		records []Record
		want    Pattern
	}{
		"repeated after a lost reply": {[]Record{lost, served}, Twice},
		"with a key":                  {[]Record{post("/c", true, Closed, "200"), post("/c", true, OK, "200")}, ""},
		"a query of GraphQL":          {[]Record{query(lost), query(served)}, ""},
		"another one":                 {[]Record{lost, post("/c?b", false, OK, "200")}, ""},
		"twice on purpose":            {[]Record{served, served}, ""},
		"repeated after an error":     {[]Record{refused, served}, ""},
		"given up":                    {[]Record{refused, refused}, GivenUp},
		"no time to repeat it":        {series(1, 19, 0, refused), ""},
		"behind":                      {[]Record{{Behind: time.Second}}, Reused},
		"polls to the end":            {series(190, 1, 100, poll("a", Empty)), ""},
		"stops":                       {series(30, 1, 100, poll("a", Empty)), Stopped},
		"moves":                       {slices.Concat(series(30, 1, 100, poll("a", Empty)), series(150, 5, 100, poll("b", Empty))), ""},
		"spins":                       {series(300, 1, 2, poll("a", Empty)), Spins},
		"has much work":               {series(300, 1, 2, poll("a", "")), ""},
	} {
		tally, got := NewTally(), Pattern("")
		for _, r := range slices.Concat(c.records, series(1, 20, 0, Record{})) {
			tally.Add(r)
		}
		for _, s := range tally.Summary().Signs {
			got += s.Pattern
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
