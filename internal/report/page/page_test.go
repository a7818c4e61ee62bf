package page

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/json"
	"html"
	"io"
	"regexp"
	"strings"
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/report/page/assets"
	"whitewater/internal/report/view"
)

// TestBundle_Fresh: the committed bundle was made from the scripts in assets/.
func TestBundle_Fresh(t *testing.T) {
	if !strings.HasPrefix(bundleJS, assets.Header()) {
		t.Error("bundle.js was not made from assets/ as it is now: run go generate ./internal/report/page")
	}
}

func written(t *testing.T, run *view.Run) string {
	t.Helper()
	var b bytes.Buffer
	if err := Write(&b, run); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// TestWrite_Data: the page contains the whole run.
func TestWrite_Data(t *testing.T) {
	run, err := view.Read("../view/testdata/lost-write")
	if err != nil {
		t.Fatal(err)
	}
	text := written(t, run)
	found := regexp.MustCompile(`id="data">([^<]*)</script>`).FindStringSubmatch(text)
	if found == nil {
		t.Fatal("the page has no data")
	}
	unpacked, err := gzip.NewReader(base64.NewDecoder(base64.StdEncoding, strings.NewReader(found[1])))
	if err != nil {
		t.Fatal(err)
	}
	got, err := io.ReadAll(unpacked)
	if err != nil {
		t.Fatal(err)
	}
	want, err := json.Marshal(run)
	if err != nil {
		t.Fatal(err)
	}
	if string(got) != string(want)+"\n" {
		t.Error("the data in the page is not the run")
	}
	for _, want := range []string{run.Story, run.Again, "3 acknowledged, 1 without an answer", "no acknowledged write is lost", "not observed"} {
		if !strings.Contains(strings.ToLower(text), strings.ToLower(want)) {
			t.Errorf("the page does not say %q", want)
		}
	}
}

func TestWrite_WorkloadAndStatements(t *testing.T) {
	run := &view.Run{Workload: "append to lists", Verdict: check.Fail, Operations: []view.Operation{{ID: 1}, {ID: 2}}}
	if strings.Contains(written(t, run), "What the clients sent") {
		t.Error("the page has a section for statements, but no operation has any")
	}
	run.Operations[1].Statements = "SELECT v FROM t WHERE k < 3"
	text := written(t, run)
	for _, want := range []string{"The clients append to lists.", "Operation 2 of", "<pre>SELECT v FROM t WHERE k &lt; 3</pre>"} {
		if !strings.Contains(text, want) {
			t.Errorf("the page does not say %q", want)
		}
	}
}

// TestWrite_Hostile: text that a process has printed cannot become a part of the page.
func TestWrite_Hostile(t *testing.T) {
	const attack = `</script><script>alert(1)</script><img src=x onerror=alert(1)>"'`
	run := &view.Run{
		Scenario: attack, Description: attack, Source: attack, Again: attack, Folder: attack, Story: attack, PlantedBug: attack, CaughtBy: attack, Verdict: check.Fail,
		Course: []view.Moment{{Kind: attack, Text: attack}}, Missing: []string{attack}, Logs: []view.Line{{Text: attack}},
		Checks: []view.Check{
			{Name: attack, Verdict: check.Fail, Summary: attack, Node: attack, At: new(time.Second), Evidence: []string{attack}},
			{Name: attack, Verdict: check.Pass, Summary: attack},
			{Name: attack, Verdict: check.NotObserved, Summary: attack},
		},
	}
	text := written(t, run)
	if strings.Contains(text, "<script>alert") || strings.Contains(text, "<img") {
		t.Error("the text of a run is not escaped")
	}
	if n := strings.Count(text, "</script>"); n != 2 {
		t.Errorf("%d scripts end in the page, want 2", n)
	}
	for _, part := range []struct{ directive, begin, end string }{{"script-src", `<script type="module">`, "</script>"}, {"style-src", "<style>", "</style>"}} {
		_, rest, _ := strings.Cut(text, part.begin)
		content, _, _ := strings.Cut(rest, part.end)
		if want := part.directive + " " + hash(content); !strings.Contains(html.UnescapeString(text), want) {
			t.Errorf("the policy does not allow the page's own %s: it has no %s", part.begin, want)
		}
	}
}

// TestWrite_LostTogether: what became of several lost writes is said once.
func TestWrite_LostTogether(t *testing.T) {
	text := written(t, &view.Run{Lost: []view.LostWrite{
		{Operation: view.Operation{Index: 7}, Seen: "in the log of n1."},
		{Operation: view.Operation{Index: 8}, Seen: "in the log of n2."},
		{Operation: view.Operation{Index: 9}, Seen: "in the log of n1."},
	}})
	rest := text
	for _, want := range []string{"These 2 writes were in the log of n1.", "as entry 7", "as entry 9", "This write was in the log of n2.", "as entry 8"} {
		_, after, found := strings.Cut(rest, want)
		if !found {
			t.Fatalf("the page does not say %q, or not in this order", want)
		}
		rest = after
	}
}

// TestWriteIndex: what did not pass comes first, with the command that repeats it.
func TestWriteIndex(t *testing.T) {
	var b bytes.Buffer
	err := WriteIndex(&b, Index{Seed: 17, Took: 5 * time.Second, Entries: []Entry{
		{Name: "steady", Verdict: check.Pass, Story: "3 nodes served 10 operations.", Seconds: 4.2, Seed: 17, Again: "harness run steady", Link: "steady/report.html"},
		{Name: "<broken>", Verdict: check.Unknown, Summary: "the harness failed", Seed: 18, Again: "harness run broken --seed 18"},
		{Name: "cut", Verdict: check.Fail, Story: "n1 lost a write.", Seed: 17, Again: "harness run cut --seed 17", Link: "cut/report.html"},
	}})
	if err != nil {
		t.Fatal(err)
	}
	rest := b.String()
	for _, want := range []string{
		"1 failed, 1 unknown, 1 passed", `<header class="fail">`, `<a href="cut/report.html">cut</a>`, "n1 lost a write.", "harness run cut --seed 17",
		"&lt;broken&gt;", "The harness failed", "harness run broken --seed 18", `<a href="steady/report.html">steady</a>`, "4.2 s", "3 nodes served",
	} {
		_, after, found := strings.Cut(rest, want)
		if !found {
			t.Fatalf("the list does not contain %q, or not in this order:\n%s", want, b.String())
		}
		rest = after
	}
	if strings.Contains(b.String(), "harness run steady") {
		t.Error("the list shows how to repeat a scenario that passed")
	}
}

func TestWriteIndex_ListsCaughtBugsLast(t *testing.T) {
	var b bytes.Buffer
	err := WriteIndex(&b, Index{Totals: []Total{{"elections", "7 won"}}, Entries: []Entry{
		{Name: "a-planted", Verdict: check.Pass, Planted: true},
		{Name: "b-sound", Verdict: check.Pass},
	}})
	before, after, _ := strings.Cut(b.String(), "<h2>Expected failures, caught")
	if err != nil || !strings.Contains(before, "7 won") || !strings.Contains(before, "b-sound") || !strings.Contains(after, "a-planted") {
		t.Errorf("%v:\n%s", err, &b)
	}
}
