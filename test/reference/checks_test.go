package reference

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/base/reference"
	"whitewater/internal/check"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/judge"
	"whitewater/internal/trial"
	"whitewater/internal/workload/checkers"
	public "whitewater/pkg/harness/check"
)

func TestReference_Checks(t *testing.T) {
	needs := map[string]string{}
	for _, c := range slices.Concat(checkers.All(), []check.Check{check.Availability(1), check.Failover()}, public.All(), public.Keyless()) {
		if check.Rows().Row(c.Name).Promise == "" {
			t.Errorf("the check %s has no row in check.Rows", c.Name)
		}
		switch c.From {
		case 0, check.Clients:
		case check.EventLog:
			needs[c.Name] = "raftnode"
		default:
			needs[c.Name] = reference.Code(c.Judge(t.Context(), &check.Run{Missing: c.From}).Lacks)
		}
	}
	rows, table := check.Rows(), reference.Head("check", "what must hold", "class", "looks at", "needs")
	slices.SortStableFunc(rows, func(a, b check.Row) int { return cmp.Compare(a.Source, b.Source) })
	for _, r := range rows {
		table += reference.Row(reference.Code(r.Name), reference.Sentence(r.Promise), string(r.Class), string(r.Source), needs[r.Name])
	}
	crashes := reference.Head("report", "example", "can survive")
	for _, r := range crash.Reports() {
		crashes += reference.Row(r.Name, reference.Code(r.Example), map[bool]string{true: "yes", false: "no"}[r.CanSurvive])
	}
	compare(t, "checks.md", map[string]string{"checks": table, "crashes": crashes, "excuses": excusesTable(), "follow-ups": followUpsTable()})
}

func listOf[T ~string](items []T) string {
	var words []string
	for _, item := range items {
		words = append(words, string(item))
	}
	return strings.Join(words, ", ")
}

func excusesTable() string {
	excuses := reference.Head("reason", "when it holds", "classes", "checks that look at", "result")
	for _, x := range judge.Excuses() {
		excuses += reference.Row(reference.Code(x.Name), x.When, listOf(x.Classes), cmp.Or(listOf(x.Sources), "anything"), string(x.Result))
	}
	return excuses
}

func followUpsTable() string {
	followUps := reference.Head("follow-up", "when", "what runs", "what follows from it")
	for _, f := range trial.FollowUps() {
		followUps += reference.Row(f.Name, f.When, f.Runs, f.Outcome)
	}
	return followUps
}
