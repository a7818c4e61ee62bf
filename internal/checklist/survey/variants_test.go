package survey_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/checklist/checklisttest"
	"whitewater/internal/checklist/survey"
	"whitewater/internal/network/request"
)

func statements(names string) []request.Record {
	return checklisttest.Connection("api", "db", strings.Split(names, ", ")...)
}

func logged(write string) []request.Record {
	return statements("BEGIN, " + write + ", UPDATE log, COMMIT after UPDATE log")
}

func wantLostReplies(t *testing.T, records []request.Record, runs []survey.Span, want ...string) (rare []string) {
	t.Helper()
	items, rare := survey.List(checklisttest.Source(checklisttest.Repertoire(t), records, runs))
	var got []string
	for _, i := range items {
		if i.Kind != listed.LostReply || i.Aim.To != "db" {
			continue
		}
		text := fmt.Sprintf("%s: %s %q", i.Subject, i.Title, i.Writes.All())
		if i.Finds {
			text += " at a value"
		}
		for _, site := range i.Sites {
			text += fmt.Sprintf(", %d in %q", site.Times, site.Call)
		}
		got = append(got, text)
	}
	if !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	return rare
}

func TestList_TellsTransactionsWithOneNameApart(t *testing.T) {
	a, b := logged("UPDATE a"), logged("UPDATE b")
	rare := wantLostReplies(t, checklisttest.Passes(1, a, b, a, b, logged("UPDATE c")), nil,
		`COMMIT after UPDATE log: reply lost []`,
		`with UPDATE a: COMMIT after UPDATE log: reply lost ["UPDATE a" "UPDATE log"]`,
		`with UPDATE b: COMMIT after UPDATE log: reply lost ["UPDATE b" "UPDATE log"]`)
	if !slices.Equal(rare, []string{"api → db: UPDATE c"}) {
		t.Errorf("too rare: %q", rare)
	}
}

func TestList_AddsNoRowIfCallsTellTransactionsApart(t *testing.T) {
	call := func(name string) []request.Record { return checklisttest.Connection("clients", "api", name) }
	records, runs := checklisttest.SuiteRuns(2, call("POST /a"), logged("UPDATE a"), call("POST /b"), logged("UPDATE b"))
	wantLostReplies(t, records, runs, `COMMIT after UPDATE log: reply lost [], 1 in "POST /a", 1 in "POST /b"`)
}

func TestList_PassesOverTheCommitsOfEmptyPolls(t *testing.T) {
	idle, busy := statements("BEGIN, UPDATE jobs?, COMMIT"), statements("BEGIN, UPDATE jobs, COMMIT")
	wantLostReplies(t, checklisttest.Passes(3, idle), nil)
	wantLostReplies(t, checklisttest.Passes(3, idle, busy), nil, `COMMIT: reply lost ["*"]`)
}

func TestList_TriesAPollThatMayWriteOnce(t *testing.T) {
	idle, busy := statements("SELECT FROM take()?"), statements("SELECT FROM take()")
	records, runs := checklisttest.SuiteRuns(2, idle, idle, idle)
	wantLostReplies(t, records, runs, `SELECT FROM take(): reply lost [], 1 in ""`)
	records, runs = checklisttest.SuiteRuns(2, idle, idle, idle, busy, busy)
	wantLostReplies(t, records, runs, `SELECT FROM take(): reply lost [] at a value, 2 in ""`, `SELECT FROM take(): empty reply lost [], 1 in ""`)
}

func TestList_NamesARareEffectWithoutLostReplies(t *testing.T) {
	records := checklisttest.Passes(1, statements("UPDATE a"))
	_, rare := survey.List(checklisttest.Source(checklisttest.Repertoire(t, "close"), records, nil))
	if !slices.Equal(rare, []string{"api → db: UPDATE a"}) {
		t.Errorf("too rare: %q", rare)
	}
}
