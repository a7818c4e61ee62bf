package known_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/trial/known"
)

func read(t *testing.T, text string) (known.List, error) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "known.yaml")
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return known.Read(path)
}

func TestProposal_CanBePasted(t *testing.T) {
	seen := []known.Sighting{{Failed: "check: \"a\" \\ # \x1b[2J {x}: é", Faults: []string{"api → db: SELECT *: lose", "kill:\ndb"}}}
	text := known.Proposal(seen)
	for _, file := range []string{text, "\ufeff" + strings.ReplaceAll(text, "\n", "\r\n")} {
		if list, err := read(t, file); err != nil || !list.Covers(seen) {
			t.Errorf("%q gives %v, %v", file, list, err)
		}
	}
}

func TestProposal_HoldsInAnotherFolder(t *testing.T) {
	seen := func(dir, cause string) []known.Sighting {
		return []known.Sighting{{Failed: "api was not ready in time; its logs are in " + dir + "/api" + cause, Faults: []string{"kill: api"}}}
	}
	list, err := read(t, known.Proposal(seen("runs", "")))
	if err != nil || !list.Covers(seen("ci", "")) || list.Covers(seen("runs", "; it has been restarted")) {
		t.Errorf("got %v, %v", list, err)
	}
}

func TestRead(t *testing.T) {
	for text, want := range map[string]string{
		"": "", "\ufeff# none\r\n\r\n": "", "[]": "",
		"- {fault: a, failed: b}":              "say why",
		"- {fault: a, failed: '*', reason: c}": "name what has failed",
		"- {failed: b, reason: c}":             "name the fault",
		"- {fault: a, fails: b, reason: c}":    "fails",
		"fault: a":                             "list",
	} {
		_, err := read(t, text)
		if (err == nil) != (want == "") || (err != nil && !strings.Contains(err.Error(), want)) {
			t.Errorf("%q gives %v, want %q", text, err, want)
		}
	}
}

func TestList_Covers(t *testing.T) {
	seen := []known.Sighting{{Failed: "count: orders are lost", Faults: []string{"pause: api", "kill: db-copy"}}}
	for e, want := range map[known.Entry]bool{
		{Fault: "kill: db-copy", Failed: "count: orders are lost"}: true,
		{Fault: "*", Failed: "count: * are *"}:                     true,
		{Fault: "kill: db", Failed: "count: orders are lost"}:      false,
		{Fault: "*", Failed: "count: orders"}:                      false,
		{Fault: "*", Failed: "count: *lost*lost"}:                  false,
	} {
		if got := (known.List{e}).Covers(seen); got != want {
			t.Errorf("%v: %v", e, got)
		}
	}
}

func TestList_MatchesTheWordsOfEarlierReleases(t *testing.T) {
	seen := []known.Sighting{{Failed: "suite: TestPay failed", Former: "suite without a report: no money", Faults: []string{"kill: db"}}}
	if !(known.List{{Fault: "*", Failed: seen[0].Former}}).CoversWholeSuite(seen) {
		t.Error("an old entry does not match, or gets no note")
	}
	if (known.List{{Fault: "*", Failed: seen[0].Failed}}).CoversWholeSuite(seen) {
		t.Error("a new entry gets the note")
	}
}

func TestList_AcceptsEachPartByItself(t *testing.T) {
	printed := func(cause string, further ...string) []known.Sighting {
		s := known.Sighting{Failed: "all: " + cause, Faults: []string{"kill: db"}, Parts: []check.Wording{{Text: "all said: " + cause}}}
		for _, line := range further {
			s.Parts = append(s.Parts, check.Wording{Text: "all also said: " + line, AsCause: "all said: " + line})
		}
		return []known.Sighting{s}
	}
	first, both := printed("lost", "checking"), printed("lost", "checking", "doubled")
	list, err := read(t, known.Proposal(first))
	if err != nil || !list.Covers(first) || len(list.Cautions(first)) > 0 {
		t.Fatalf("got %v, %v", list, err)
	}
	if list.Covers(both) || list.Headline("lost", both) != "all also said: doubled" {
		t.Error("a second problem is hidden")
	}
	if list.Covers(printed("checking")) {
		t.Error("a check that ends early is accepted")
	}
	if got := list.Unlisted(printed("doubled", "lost")); len(got) != 1 || len(got[0].Parts) != 1 {
		t.Errorf("with a known line in front of a new one, the news are %v", got)
	}
	old := known.List{{Fault: "kill: db", Failed: "all: lost"}}
	if !old.Covers(both) || !strings.Contains(strings.Join(old.Cautions(both), ""), "doubled") || len(old.Cautions(printed("lost"))) > 0 {
		t.Errorf("an entry of an earlier release does not match, or has the wrong notes: %q", old.Cautions(both))
	}
}

func TestEntry_MatchesWhateverACountIs(t *testing.T) {
	wordings := []string{"metrics: too high (during hold of # links)", "metrics: too high (during hold of # link)"}
	for i, written := range wordings {
		seen := []known.Sighting{{Failed: wordings[1-i], Faults: []string{"hold"}}}
		if !(known.List{{Fault: "hold", Failed: written}}).Covers(seen) {
			t.Errorf("%q does not match %q", written, seen[0].Failed)
		}
	}
}
