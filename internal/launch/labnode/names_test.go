package labnode

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"whitewater/internal/plan"
)

// renamed returns what is recognised in the lab in testdata after changes to all files of package raft: patterns and new texts in turn.
func renamed(t *testing.T, changes ...string) recognised {
	t.Helper()
	dir := copyLab(t, nil)
	files, err := filepath.Glob(dir + "/raft/*.go")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for i := 0; i < len(changes); i += 2 {
			text = regexp.MustCompile(changes[i]).ReplaceAll(text, []byte(changes[i+1]))
		}
		write(t, file, string(text))
	}
	l, err := find(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	return l.recognise()
}

// TestRecognise_OtherNames: no name says what it is, so only types and use can tell.
func TestRecognise_OtherNames(t *testing.T) {
	r := renamed(t, `\bAppendEntries\b`, "Push", `\bRequestVote\b`, "Ask", `\bInstallSnapshot\b`, "Ship",
		`\bEntries\b`, "Logs", `\bTerm\b`, "Epoch", `\bSuccess\b`, "Took", `\bVoteGranted\b`, "Yes",
		`type Entry struct \{`, "$0 Index int;", `Entry\{rf.currentTerm`, "Entry{0, rf.era()", `\nfunc Make`, "\nfunc (rf *Raft) era() int { now := rf.currentTerm; return now }$0")
	const want = "[{Ask RequestVote map[Term:Epoch] map[Term:Epoch VoteGranted:Yes] map[]} " +
		"{Push AppendEntries map[Entries:Logs Term:Epoch] map[Success:Took Term:Epoch] map[Term:Epoch]} " +
		"{Ship InstallSnapshot map[Term:Epoch] map[Term:Epoch] map[]}]"
	if got := fmt.Sprint(r.calls); got != want || len(r.missing()) > 0 || !r.snapshots {
		t.Errorf("got  %s\nwant %s\nmissing: %v; snapshots: %v", got, want, r.missing(), r.snapshots)
	}
}

// TestMissingName: a name that cannot be recognised is not guessed, and only the scenarios that use it need it.
func TestMissingName(t *testing.T) {
	for _, c := range []struct {
		changes        []string
		scenario, want string
	}{
		{nil, "2c-figure-8", ""},
		{[]string{`Success +bool`, "Success, Retry bool"}, "2c-figure-8", ""},
		{[]string{`Success +bool`, "Took, Retry bool"}, "2c-figure-8", "a bool called Success"},
		{[]string{`\bSuccess\b`, "Rejected"}, "2c-figure-8", "a bool called Success"},
		{[]string{`\bSuccess\b`, "Rejected"}, "2c-figure-8-unreliable", ""},
		{[]string{`Entries +\[\]Entry`, "Logs string"}, "2a-initial-election", "its list of entries Entries"},
		{[]string{`\) InstallSnapshot\(`, ") install("}, "2d-snapshot-install", "call its handler InstallSnapshot"},
		{[]string{`\) InstallSnapshot\(`, ") install("}, "2d-snapshot-basic", ""},
	} {
		text, err := os.ReadFile("../../../scenarios/lab/" + c.scenario + ".yaml")
		if err != nil {
			t.Fatal(err)
		}
		p, err := plan.Parse(c.scenario, text)
		if err != nil {
			t.Fatal(err)
		}
		l := Lab{missing: renamed(t, c.changes...).missing()}
		if got := l.MissingName(p); !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%s after %q: got %q, want %q", c.scenario, c.changes, got, c.want)
		}
	}
}
