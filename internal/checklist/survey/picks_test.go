package survey_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/campaign/memory"
	"whitewater/internal/checklist/checklisttest"
	"whitewater/internal/checklist/survey"
	"whitewater/internal/network/request"
	"whitewater/internal/runfolder"
)

// recordsOf has an order with its charge for each letter o, and a read for each r.
func recordsOf(letters string) (all [][]request.Record) {
	for _, letter := range letters {
		switch letter {
		case 'o':
			all = append(all, checklisttest.Connection("clients", "api", "POST /orders"), checklisttest.Connection("api", "pay", "POST /charges"))
		case 'r':
			all = append(all, checklisttest.Connection("clients", "api", "GET /orders"))
		}
	}
	return all
}

// reachOf takes the letters of the tests a, b, c… One that ends with ! has failed alone, and - is skipped.
func reachOf(t *testing.T, tests string) *survey.Reach {
	const later = int64(1) << 50
	records, _ := checklisttest.SuiteRuns(1, recordsOf(tests)...)
	for n := range records {
		records[n].Sent += later
		records[n].Call += later
	}
	var singles []runfolder.SingleTest
	rest := records
	for n, letters := range strings.Fields(tests) {
		if letters == "-" {
			singles = append(singles, runfolder.SingleTest{Name: string(rune('a' + n))})
			continue
		}
		own := rest[:len(recordsOf(letters))]
		rest = rest[len(own):]
		singles = append(singles, runfolder.SingleTest{
			Name: string(rune('a' + n)), From: own[0].Sent, To: own[len(own)-1].Sent + 1, RunsAlone: !strings.HasSuffix(letters, "!"),
		})
	}
	reach, err := survey.NewReach(func(node string) string { return node }, singles, func(visit func(request.Record)) error {
		for _, r := range records {
			visit(r)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return reach
}

func TestList_PicksTheTestsThatReachASite(t *testing.T) {
	for name, c := range map[string]struct {
		suite, alone, want string
		isParallel         bool
	}{
		"one test":                  {suite: "r o r", alone: "r o r", want: "b1"},
		"twins come last":           {suite: "o o oor", alone: "o o oor", want: "c2 a1 c1 b1"},
		"a shared fixture":          {suite: "o r rr or", alone: "or orr oor", want: "a1 c2 b1 c1"},
		"the next test needs it":    {suite: "o r", alone: "o r!", want: "1"},
		"a later test may need it":  {suite: "o r r", alone: "o r r!", want: "a1 1"},
		"only a dependent test":     {suite: "r ro", alone: "r r!", want: "1"},
		"a fixture hides its order": {suite: "o r rr ro", alone: "or orr or!", want: "a1 2 1"},
		"parallel tests":            {suite: "o or", alone: "o or", want: "b1 a1", isParallel: true},
	} {
		records, runs := checklisttest.SuiteRuns(3, recordsOf(c.suite)...)
		for n := range records {
			if c.isParallel {
				records[n].Call = request.SeveralCalls
			}
		}
		source := checklisttest.Source(checklisttest.Repertoire(t, "lose-reply"), records, runs)
		source.Reach = reachOf(t, c.alone)
		source.Reach.Complete(source.Survey, memory.Suite{})
		items, _ := survey.List(source)
		i := items[slices.IndexFunc(items, func(i listed.Fault) bool { return i.Subject == "POST /charges" })]
		var got []string
		for nth := range i.Sites[0].Times {
			p := i.Pick(i.Sites[0], nth+1)
			got = append(got, fmt.Sprint(p.Test, p.Nth))
		}
		if strings.Join(got, " ") != c.want || len(i.Sites) != 1 || i.Sites[0].IsSample || i.Sites[0].InCall != 1 {
			t.Errorf("%s: %v at %+v, want %s", name, got, i.Sites, c.want)
		}
	}
}
