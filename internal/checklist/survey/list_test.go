package survey_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/check"
	"whitewater/internal/checklist/checklisttest"
	"whitewater/internal/checklist/survey"
	"whitewater/internal/network/request"
)

func surveyOf(records []request.Record) *survey.Survey {
	return checklisttest.Source(repertoire.Repertoire{}, records, nil).Survey
}

// listOf takes all requests for those of the last pass.
func listOf(d repertoire.Repertoire, records []request.Record) (items []listed.Fault, rare []string) {
	return survey.List(checklisttest.Source(d, records, nil))
}

func shopList(d repertoire.Repertoire) []listed.Fault {
	items, _ := listOf(d, checklisttest.Passes(3, checklisttest.Shop()...))
	return items
}

func subjectsOf(items []listed.Fault, kind listed.Kind) (all []string) {
	for _, i := range items {
		if i.Kind == kind {
			all = append(all, i.Subject)
		}
	}
	return slices.Compact(all)
}

func TestSurvey_FindsTheEffects(t *testing.T) {
	const commit = "COMMIT after INSERT INTO a"
	d := checklisttest.Repertoire(t)
	for _, c := range []struct{ name, to, requests, want string }{
		{"a transaction that wrote", "db", "BEGIN, INSERT INTO a, UPDATE b, " + commit, commit},
		{"one that has only read", "db", "BEGIN, SELECT FROM a, COMMIT", ""},
		{"one that is rolled back", "db", "BEGIN, INSERT INTO a, ROLLBACK", ""},
		{"one that never ends", "db", "BEGIN, INSERT INTO a", ""},
		{"writes outside of one", "db", "INSERT INTO a, UPDATE b", "INSERT INTO a, UPDATE b"},
		{"a write before one", "db", "UPDATE b, BEGIN, INSERT INTO a, " + commit, commit + ", UPDATE b"},
		{"a write that finds nothing", "db", "UPDATE b?", ""},
		{"calls", "pay", "GET /a, POST /b, DELETE /c", "DELETE /c, POST /b"},
	} {
		items, _ := listOf(d, checklisttest.Passes(3, checklisttest.Connection("api", c.to, strings.Split(c.requests, ", ")...)))
		if got := strings.Join(subjectsOf(items, listed.LostReply), ", "); got != c.want {
			t.Errorf("%s: the effects are %q, want %q", c.name, got, c.want)
		}
	}
}

func TestList_NamesAnEffectThatIsTooRare(t *testing.T) {
	items, rare := listOf(checklisttest.Repertoire(t), checklisttest.Passes(1, checklisttest.Connection("api", "pay", "POST /refunds")))
	if !slices.Equal(rare, []string{"api → pay: POST /refunds"}) || len(subjectsOf(items, listed.LostReply)) > 0 {
		t.Errorf("rare: %q; items: %v", rare, items)
	}
}

func TestList_HasThreeCrashesForAMigrationOfAnyLength(t *testing.T) {
	var names []string
	for n := range 50 {
		names = append(names, fmt.Sprint("CREATE TABLE t", n))
	}
	records := checklisttest.Passes(1, checklisttest.Connection("api", "db", names...))
	for n := range records {
		records[n].Phase = request.Starting
	}
	items, _ := listOf(checklisttest.Repertoire(t), records)
	var got []string
	for _, i := range items {
		if i.Aim.Name != "" {
			got = append(got, i.Aim.Name)
		}
	}
	if slices.Sort(got); !slices.Equal(got, []string{names[0], names[25], names[49]}) {
		t.Errorf("the list aims at %q", got)
	}
}

// drawConnections draws the connections of one pass. Only transactions write to the tables "inner".
func drawConnections(t *rapid.T) [][]request.Record {
	parts := []string{
		"SELECT FROM t#", "SELECT FROM t#?", "INSERT INTO t#", "UPDATE t#", "UPDATE t#?",
		"BEGIN, SELECT FROM t#, INSERT INTO inner#, COMMIT after INSERT INTO inner#", "BEGIN, UPDATE inner#, ROLLBACK",
	}
	one := rapid.Custom(func(t *rapid.T) []request.Record {
		link := rapid.SampledFrom([][2]string{{"clients", "api"}, {"api", "pay"}, {"pay", "api"}, {"api", "db"}, {"pay", "db"}}).Draw(t, "link")
		choices := []string{"GET /t#", "POST /t#"}
		if link[1] == "db" {
			choices = parts
		}
		text := strings.Join(rapid.SliceOfN(rapid.SampledFrom(choices), 1, 4).Draw(t, "requests"), ", ")
		text = strings.ReplaceAll(text, "#", fmt.Sprint(rapid.IntRange(0, 2).Draw(t, "table")))
		return checklisttest.Connection(link[0], link[1], strings.Split(text, ", ")...)
	})
	return rapid.SliceOfN(one, 1, 6).Draw(t, "connections")
}

func TestList_IsTheSameForAnyOrderOfConnections(t *testing.T) {
	d := checklisttest.Repertoire(t)
	rapid.Check(t, func(t *rapid.T) {
		connections := drawConnections(t)
		want, _ := listOf(d, checklisttest.Passes(3, connections...))
		got, _ := listOf(d, checklisttest.Passes(3, rapid.Permutation(connections).Draw(t, "order")...))
		if !reflect.DeepEqual(got, want) {
			t.Fatalf("got %v, want %v", got, want)
		}
	})
}

func TestList_HasDistinctNamesAndOneFaultInsideATransaction(t *testing.T) {
	d := checklisttest.Repertoire(t)
	rapid.Check(t, func(t *rapid.T) {
		items, _ := listOf(d, checklisttest.Passes(3, drawConnections(t)...))
		names := map[string]bool{}
		for _, i := range items {
			isInside := strings.Contains(i.Aim.Name, "inner") && !strings.HasPrefix(i.Aim.Name, "COMMIT") && i.Title != "closed inside"
			if names[i.Name()] || isInside {
				t.Fatalf("the list has %s", i.Name())
			}
			names[i.Name()] = true
		}
	})
}

func TestList_ObeysTheChoiceOfFaults(t *testing.T) {
	for _, then := range request.Actions() {
		for _, i := range shopList(checklisttest.Repertoire(t, "-"+string(then))) {
			if i.Aim.Then == then || (i.After != nil && i.After.Then == then) {
				t.Errorf("without %s, the list has %s", then, i.Name())
			}
		}
	}
	for _, i := range shopList(checklisttest.Repertoire(t, "lose-reply")) {
		if i.Aim.Then != request.LoseReply {
			t.Errorf("with only lose-reply, the list has %s", i.Name())
		}
	}
	for _, i := range shopList(checklisttest.Repertoire(t, "-kill")) {
		if i.Aim.Then.Kills() || i.Kind == listed.Kill || i.Kind == listed.StartAlone {
			t.Errorf("without kill, the list has %s", i.Name())
		}
	}
}

func TestList_SparesAService(t *testing.T) {
	d := checklisttest.Repertoire(t)
	for n := range d.System.Roles {
		d.System.Roles[n].Spared = d.System.Roles[n].Name == "pay"
	}
	for _, i := range shopList(d) {
		losesRequest := i.Aim.From == "pay" && !i.Aim.Then.Is(request.LoseReply, request.KillCallee)
		if i.Service == "pay" || i.Away == "pay" || losesRequest {
			t.Errorf("the list has %s", i.Name())
		}
	}
}

// BenchmarkChecklist makes a list.
func BenchmarkChecklist(b *testing.B) {
	d := checklisttest.Repertoire(b)
	for _, effects := range []int{100, 1000} {
		var connections [][]request.Record
		for n := range effects {
			connections = append(connections, checklisttest.Connection("api", "db", fmt.Sprint("SELECT FROM t", n), fmt.Sprint("INSERT INTO t", n)))
		}
		records := checklisttest.Passes(3, connections...)
		measure := func(part string, work func()) {
			b.Run(fmt.Sprintf("%s/%d", part, effects), func(b *testing.B) {
				b.ReportAllocs()
				for b.Loop() {
					work()
				}
			})
		}
		var s *survey.Survey
		takeSurvey := func() {
			s = survey.NewSurvey(func(node string) string { return node })
			for _, r := range records {
				s.Add(r)
			}
			s.End()
		}
		takeSurvey()
		measure("survey", takeSurvey)
		source := survey.Source{Repertoire: d, Survey: s, Totals: checklisttest.Totals(records), Since: 1}
		measure("list", func() { survey.List(source) })
	}
}

func TestList_ClosesEachTransactionAtAWriteOfItsOwn(t *testing.T) {
	transaction := func(writes ...string) []request.Record {
		return checklisttest.Connection("api", "db", slices.Concat([]string{"BEGIN"}, writes, []string{"COMMIT after " + writes[len(writes)-1]})...)
	}
	records := checklisttest.Passes(3, transaction("UPDATE a", "UPDATE log"), transaction("UPDATE b", "UPDATE c", "UPDATE log"), transaction("UPDATE d"))
	items, _ := listOf(checklisttest.Repertoire(t), records)
	got := map[string]string{}
	for _, i := range items {
		if i.Kind == listed.NotDone && strings.HasPrefix(i.Aim.Name, "UPDATE") {
			got[i.Subject] += i.Aim.Name
		}
	}
	want := map[string]string{"UPDATE a": "UPDATE a", "UPDATE c": "UPDATE c", "COMMIT after UPDATE d": "UPDATE d"}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestFollowUps_BringTheirEffectOutWithAFaultThatOutlastsRetries(t *testing.T) {
	calls := checklisttest.Connection("api", "pay", "GET /rates", "GET /rates", "POST /refunds")
	calls[1].Outcome = request.Closed
	records := checklisttest.Passes(1, calls)
	source := survey.Source{Repertoire: checklisttest.Repertoire(t), Survey: surveyOf(records), Totals: checklisttest.Totals(records)}
	for hit, want := range map[request.Action]request.Action{request.Close: request.Lose, request.CutReply: request.Lose, request.Refuse: request.Refuse} {
		faults := []check.Fault{{Request: &request.Hit{Aim: request.Aim{From: "api", To: "pay", Name: "GET /rates", Then: hit}}}}
		items := survey.FollowUps(source, nil, faults)
		if len(items) != 1 || items[0].Subject != "POST /refunds" || items[0].After.Then != want {
			t.Errorf("after %s: %v", hit, items)
		}
	}
}

func TestRetargeted_MovesOnlyTheFaultsOfALink(t *testing.T) {
	d := checklisttest.Repertoire(t, "lose")
	items, _ := listOf(d, checklisttest.Passes(3, checklisttest.Connection("api", "pay", "GET /old", "POST /old")))
	later := checklisttest.Passes(3, checklisttest.Connection("api", "pay", "GET /new", "POST /new"))
	if len(items) < 2 {
		t.Fatalf("the list is %v", items)
	}
	for _, before := range items {
		i := survey.Retargeted(checklisttest.Source(d, later, nil), before)
		if strings.HasSuffix(i.Aim.Name, "/new") != (i.Subject == listed.OfConnections) {
			t.Errorf("%s aims at %s", i.Name(), i.Aim.Name)
		}
	}
}

func TestList_TakesARandomWordForAValue(t *testing.T) {
	usual := checklisttest.Connection("api", "pay", "PUT /links/{}", "PUT /links/all", "PUT /links/{}", "PUT /links/{}")
	records := checklisttest.Passes(3, usual)
	records[6].Name, records[7].Name = "PUT /links/ZrXbUt", "PUT /links/ZrXbUt"
	source := survey.Source{Repertoire: checklisttest.Repertoire(t), Survey: surveyOf(records), Totals: checklisttest.Totals(records), Since: records[4].Sent}
	items, _ := survey.List(source)
	if got := subjectsOf(items, listed.LostReply); !slices.Equal(got, []string{"PUT /links/all", "PUT /links/{}"}) {
		t.Error(got)
	}
}

func TestList_AbortsEachWriteOfATransactionWithoutASuite(t *testing.T) {
	transaction := func(write string) []request.Record {
		return checklisttest.Connection("api", "db", "BEGIN", write, "UPDATE log", "COMMIT after UPDATE log")
	}
	records := checklisttest.Passes(3, transaction("UPDATE a"), transaction("UPDATE b"), checklisttest.Connection("api", "db", "UPDATE c"))
	source := checklisttest.Source(checklisttest.Repertoire(t), records, nil)
	for n := range source.Totals.Totals {
		source.Totals.Totals[n].Allows = []request.Action{request.Abort}
	}
	items, _ := survey.List(source)
	hits := map[string]int{}
	for _, i := range items {
		if i.Aim.Then == request.Abort && i.Subject != listed.OfConnections {
			hits[i.Subject] = i.Tries
		}
	}
	if want := map[string]int{"UPDATE a": 1, "UPDATE b": 1, "UPDATE log": 2}; !reflect.DeepEqual(hits, want) {
		t.Errorf("got %v, want %v", hits, want)
	}
}

func TestChoices_NameAllThatAListTries(t *testing.T) {
	names := strings.Split(strings.Replace(survey.Choices, "; at requests: ", ", ", 1), ", ")
	if _, err := repertoire.Choose(names); err != nil {
		t.Error(err)
	}
	for _, f := range shopList(checklisttest.Repertoire(t)) {
		if f.Aim.Then != "" && !slices.Contains(names, string(f.Aim.Then)) {
			t.Errorf("%s is not offered", f.Aim.Then)
		}
	}
}
