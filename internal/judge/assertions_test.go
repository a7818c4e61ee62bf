package judge

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

func asserted(message, kind string, hit, mustHit, condition bool) string {
	return fmt.Sprintf(`{"antithesis_assert":{"id":%q,"assert_type":%q,"hit":%t,"must_hit":%t,"condition":%t,`+
		`"location":{"file":"a.sh","begin_line":2},"details":{"sum":3}}}`+"\n", message, kind, hit, mustHit, condition)
}

// asserting returns a run of two nodes with files of assertions. "files" has their folders and their texts in turn.
func asserting(t *testing.T, files ...string) *judgment {
	t.Helper()
	r := completed(t, &plan.Plan{})
	r.course.Nodes = []runfolder.Node{{ID: "n1"}, {ID: "n2"}}
	for file := range slices.Chunk(files, 2) {
		dir := r.folder.Path(strings.Replace(file[0], "/", "/assertions/", 1))
		if err := errors.Join(os.MkdirAll(dir, 0o755), os.WriteFile(filepath.Join(dir, "local.jsonl"), []byte(file[1]), 0o644)); err != nil {
			t.Fatal(err)
		}
	}
	return r
}

func judgedProperties(r *judgment) ([]check.Finding, []runfolder.Property) {
	result, _ := r.judge(context.Background(), &check.Run{}, nil)
	return result.Findings, result.Properties
}

func TestAssertions_Verdicts(t *testing.T) {
	holds, breaks := asserted("paid", "always", true, true, true), asserted("paid", "always", true, true, false)
	for _, c := range []struct {
		name, folder, text, fault string
		verdict                   check.Verdict
		summary                   string
		standing                  runfolder.Standing
	}{
		{"true", "n1/main", holds + holds[:40], check.FaultKill, check.Pass, "1 of 1 property held; torn lines: 1", runfolder.Held},
		{"false", "n1/main", holds + breaks + holds, check.FaultKill, check.Fail, `the assertion "paid" was false on n1, at a.sh:2: {"sum":3}`, runfolder.Broken},
		{"own bad disk", "n1/main", breaks, check.FaultDamage, check.Allowed, "that is allowed", runfolder.Excused},
		{"other bad disk", "n2/main", breaks, check.FaultDamage, check.Fail, "was false on n2", runfolder.Broken},
		{"command", "tests/finally_sum", breaks, check.FaultDamage, check.Fail, "was false in finally_sum", runfolder.Broken},
		{"reached", "n1/main", asserted("gap", "reachability", true, false, false), "", check.Fail, `the unreachable assertion "gap" was reached on n1`, runfolder.Broken},
		{"not reached", "n1/main", asserted("gap", "reachability", false, false, false), "", check.Pass, "1 of 1", runfolder.Held},
		{"declared", "n1/main", asserted("paid", "always", false, true, false), "", check.NotObserved, "never reached: 1", runfolder.NotReached},
		{"sometimes", "n1/main", asserted("retry", "sometimes", true, true, false), "", check.NotObserved, "never reached: 1", runfolder.NeverTrue},
		{"wrong", "n1/main", holds + `{"antithesis_assert":{"assert_type":"always"}}`, "", check.Unknown, "local.jsonl cannot be read: line 2: hit is missing", runfolder.Held},
	} {
		r := asserting(t, c.folder, c.text)
		r.course.Faults = []check.Fault{{Kind: c.fault, Nodes: []string{"n1"}}}
		got, properties := judgedProperties(r)
		if len(got) != 1 || got[0].Verdict != c.verdict || !strings.Contains(got[0].Summary, c.summary) || len(properties) != 1 || properties[0].Outcome != c.standing {
			t.Errorf("%s: %+v, %+v", c.name, got, properties)
		}
	}
	if got, _ := judgedProperties(asserting(t, "n1/main", "")); got != nil {
		t.Errorf("a system without an SDK has %+v", got)
	}
}

func TestAssertions_TheEarliestFailureComesFirst(t *testing.T) {
	paid, sent := asserted("paid", "always", true, true, false), asserted("sent", "always", true, true, false)
	r := asserting(t, "n1/main", sent+paid, "n2/main.2", paid)
	first, second := "n1/assertions/main/local.jsonl", "n2/assertions/main.2/local.jsonl"
	r.course.Written = []runfolder.Written{{File: second, Bytes: int64(len(paid)), When: 5}, {File: first, Bytes: int64(len(sent)), When: 7}}
	got, properties := judgedProperties(r)
	if len(got) != 2 || got[1].Said != "sent" || got[1].When != 7 {
		t.Fatalf("%+v", got)
	}
	if f := got[0]; f.Said != "paid" || f.When != 5 || f.Count != 2 || f.Node != "n2" || len(f.Nodes) != 2 || f.Place != (check.Place{Code: "a.sh:2", File: second, Line: 1}) {
		t.Errorf("%+v", f)
	}
	got[1].Verdict = check.Unknown
	excuseProperties(&runfolder.Result{Findings: got, Properties: properties})
	if properties[0].Outcome != runfolder.Excused || properties[1].Outcome != runfolder.Broken {
		t.Errorf("after the machine has excused one: %+v", properties)
	}
}

func TestAssertions_ManyHideNoFailure(t *testing.T) {
	var text strings.Builder
	for i := range mostProperties + 1 {
		fmt.Fprintf(&text, `{"antithesis_assert":{"id":"%d","assert_type":"always","hit":false}}`, i)
	}
	if got, _ := judgedProperties(asserting(t, "n1/main", text.String())); len(got) != 1 || got[0].Verdict != check.Unknown {
		t.Errorf("too many properties: %+v", got)
	}
	for i := range mostBrokenShown + 2 {
		text.WriteString(asserted(fmt.Sprint("broken ", i), "always", true, true, false))
	}
	if got, _ := judgedProperties(asserting(t, "n1/main", text.String())); len(got) != mostBrokenShown+1 || got[0].Verdict != check.Fail || len(got[mostBrokenShown-1].More) != 2 {
		t.Errorf("%d findings", len(got))
	}
}

func TestAssertions_AnOverwrittenOneCountsAtItsTime(t *testing.T) {
	const saved = `{"File":{"Path":"n1/assertions/main/local.jsonl","Home":"n1"},"Record":{"Kind":"always","ID":"paid","Hit":true},"When":5000000000}`
	for lost, want := range map[int64]check.Verdict{4: check.Allowed, 6: check.Fail} {
		r := printing(t, nil)
		power := check.Fault{Kind: check.FaultPower, Nodes: []string{"n1"}, From: lost * sec, To: 9 * sec}
		r.course.Faults = []check.Fault{diskFault("lies", 1, 2, 9), power}
		if err := os.WriteFile(r.folder.Path("overwritten.jsonl"), []byte(saved+"\n"), 0o644); err != nil {
			t.Fatal(err)
		}
		if got, _ := judgedProperties(r); len(got) != 1 || got[0].Verdict != want {
			t.Errorf("a power loss at %d s: %+v", lost, got)
		}
		r.course.Ending, r.course.At = "", 3*sec
		if got, _ := judgedProperties(r); len(got) != 0 {
			t.Errorf("ahead of the journal: %+v", got)
		}
	}
}

func TestAssertions_ADiskErrorExcusesOnlyOneBeforeAnExit(t *testing.T) {
	failpoint := check.Fault{Kind: check.FaultFailpoint, Then: check.ThenError, Nodes: []string{"n1"}, From: sec}
	for _, fault := range []check.Fault{diskFault("errs", 1, 2, 9), failpoint} {
		r := printing(t, nil)
		r.course.Faults = []check.Fault{fault}
		broken := check.Finding{Check: "assertions", Verdict: check.Fail, Kind: check.KindProperty, Node: "n1", When: 3 * sec}
		if got := r.decide([]check.Finding{broken})[0]; got.Verdict != check.Fail {
			t.Errorf("%s: %+v", fault, got)
		}
		for exit, want := range map[int64]check.Verdict{3: check.Allowed, 8: check.Fail} {
			r.course.Exits = []record.Exit{{Node: "n1", Mono: exit*sec + 1, DiskFailed: true}}
			if got := r.decide([]check.Finding{broken})[0]; got.Verdict != want {
				t.Errorf("%s, and an exit at %d s: %+v", fault, exit, got)
			}
		}
	}
}
