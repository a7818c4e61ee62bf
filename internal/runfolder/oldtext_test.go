package runfolder_test

import (
	"errors"
	"os"
	"reflect"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

func TestResult_FillsInOnlyTheFieldsOfReleases(t *testing.T) {
	stored := runfolder.Result{Verdict: check.Fail, Summary: "node-exit: …", Findings: []check.Finding{
		{
			Check: "node-exit", Verdict: check.Fail, Node: "n1", Summary: "n1 exited by itself: exit status 1: gap; on standard output: bye",
			Evidence: []string{"and again after a restart: signal: aborted (core dumped): no term"},
		},
		{Check: "node-output", Summary: "n2/stderr.log:3: panic: a", Evidence: []string{"n2/stderr.log:3: panic: a", "n2/stderr.log:9: panic: b"}},
		{Check: "node-exit", Summary: "n3 exited by itself: exit status 3, without any output"},
		{Check: "witness", Verdict: check.Fail, Summary: "+1.250s one-vote: n1 voted twice (no fault active)"},
	}}
	f := &runfolder.Folder{Dir: t.TempDir(), Manifest: runfolder.Manifest{Format: 1}}
	writeErr := f.WriteResult(stored)
	r, err := f.Result()
	if err := errors.Join(writeErr, err); err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, first := range r.Findings {
		for _, one := range append([]check.Finding{first}, first.More...) {
			got = append(got, one.Kind+"|"+one.Said+one.What)
		}
	}
	want := []string{"crash|gap", "crash|no term", "crash|panic: a", "crash|panic: b", "|", "one-vote|n1 voted twice (no fault active)"}
	if !reflect.DeepEqual(got, want) || !r.Listed {
		t.Errorf("got %q, want %q; listed: %v", got, want, r.Listed)
	}
	f.Manifest.Fields = true
	if r, err := f.Result(); err != nil || !reflect.DeepEqual(r, stored) {
		t.Errorf("the text of a folder with fields was read: %v, %+v", err, r)
	}
}

func TestCourse_FillsInTheFieldsOfReleases(t *testing.T) {
	f := &runfolder.Folder{Dir: t.TempDir(), Manifest: runfolder.Manifest{Format: 1}}
	writeErr := os.WriteFile(f.Path(runfolder.JournalFile), []byte(
		`{"problem":{"where":"node-restart","text":"round 2: step 3 (back): n1 ended before it was ready: exit status 2: gap; but n2 was not running"}}
{"state":{"exits":[{"Node":"n1","How":"exit status 2: panic: a, in main.f (a.go:3)"}]}}
`), 0o644)
	c, err := f.Course()
	if err := errors.Join(writeErr, err); err != nil {
		t.Fatal(err)
	}
	if p := c.Problems[0]; p.Place.Step != "back" || p.About != check.KindCrash || p.Said != "gap" || c.Exits[0].Said != "panic: a, in main.f (a.go:3)" {
		t.Errorf("%+v, %+v", p, c.Exits)
	}
}

func TestCourse_FillsInTheLastWordsOfReleases(t *testing.T) {
	f := &runfolder.Folder{Dir: t.TempDir(), Manifest: runfolder.Manifest{Format: 1, Fields: true}}
	writeErr := os.WriteFile(f.Path(runfolder.JournalFile), []byte(
		`{"state":{"exits":[{"How":"exit status 2: panic: a; then: panic: b"},{"How":"process w: signal: bus error: x; on standard output: y"}]}}
`), 0o644)
	c, err := f.Course()
	if err := errors.Join(writeErr, err); err != nil {
		t.Fatal(err)
	}
	if a, b := c.Exits[0], c.Exits[1]; a.Code != 2 || a.Then != "panic: b" || b.Code != 135 || b.Stdout != "y" {
		t.Errorf("%+v", c.Exits)
	}
	f.Manifest.LastWords = true
	if c, err := f.Course(); err != nil || c.Exits[0].Then != "" {
		t.Errorf("the text of a folder with these fields was read: %v, %+v", err, c.Exits)
	}
}
