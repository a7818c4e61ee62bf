package hunt_test

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/check"
)

func wrong(name, kind string) []check.Finding {
	return []check.Finding{{Check: name, Verdict: check.Fail, Kind: kind, Summary: "wrong"}}
}

func TestHunt_GroupsByKindAndPlace(t *testing.T) {
	const lin, panicked = "linearizability", "thread 'main' panicked at "
	script := [][]check.Finding{
		wrong(lin, check.KindStaleRead), wrong(lin, ""), wrong(lin, check.KindAppliedTwice), wrong("exactly-once", check.KindAppliedTwice),
		crashed("node-exit", panicked+"src/a.rs:1:1: none"), crashed("node-exit", panicked+"src/a.rs:2:1: none"), crashed("node-exit", panicked+"src/a.rs:1:1: other"),
	}
	for name, c := range map[string]struct {
		known, older string
		want         []int // the failure of each run; -1: it is known
	}{
		"new":             {"^-$", "", []int{0, 0, 1, 1, 2, 3, 2}},
		"an older folder": {"^-$", lin, []int{0, 0, 0, 1, 2, 3, 2}},
		"older patterns":  {"^linearizability$|^crash: .*none$", "", []int{-1, -1, -1, 0, -1, -1, 1}},
		"one kind":        {"stale read", "", []int{-1, 0, 1, 1, 2, 3, 2}},
	} {
		ctx, o := scripted(t, newFolder(t, 1, 1), script...)
		o.Known = []*regexp.Regexp{regexp.MustCompile(c.known)}
		if c.older != "" {
			if err := o.Folder.SaveFailure(campaignfolder.Failure{Cause: c.older}); err != nil {
				t.Fatal(err)
			}
		}
		runs, failures, err := run(ctx, t, o)
		var got []int
		for _, r := range runs {
			got = append(got, slices.IndexFunc(failures, func(f campaignfolder.Failure) bool { return !r.Known && f.Cause == r.Cause }))
		}
		if err != nil || !slices.Equal(got, c.want) {
			t.Errorf("%s: the runs belong to %v, want %v: %v", name, got, c.want, err)
		}
		if err := o.Folder.SetKnown([]string{"^(linearizability|exactly-once)$", "^crash: .*(none|other)$"}); err != nil {
			t.Fatal(err)
		}
		if s, err := o.Folder.Summary(); err != nil || len(s.Failures) != 0 {
			t.Errorf("%s: older patterns that are listed later leave %+v: %v", name, s, err)
		}
	}
}

func TestHunt_ShrinksAFailureThatChangesItsKind(t *testing.T) {
	others := slices.Repeat([][]check.Finding{wrong("linearizability", ""), wrong("linearizability", check.KindLostWrite)}, 500)
	ctx, o := scripted(t, newFolder(t, 1, 1), slices.Insert(others, 0, wrong("linearizability", check.KindStaleRead))...)
	o.First, o.ShrinkFor = true, time.Hour
	_, failures, err := run(ctx, t, o)
	if err != nil || len(failures) != 1 {
		t.Fatalf("%+v: %v", failures, err)
	}
	if f := failures[0]; f.Smallest == nil || f.Smallest.Faults >= f.Found.Faults || f.Smallest.Otherwise != 0 {
		t.Errorf("%+v was shrunk to %+v", f.Found, f.Smallest)
	}
}

func TestSummary_JoinsWhatShardsFoundAtOnePlace(t *testing.T) {
	folder := newFolder(t, 1, 1)
	for i, cause := range []string{"crash: a", "crash: b"} {
		saved := folder.SaveFailure(campaignfolder.Failure{Cause: cause, Key: "crash: a.c:1", Run: i + 1})
		if err := errors.Join(saved, folder.Add(campaignfolder.Run{Number: i + 1, Verdict: check.Fail, Cause: cause})); err != nil {
			t.Fatal(err)
		}
	}
	if s, err := folder.Summary(); err != nil || len(s.Failures) != 1 || s.Failures[0].Runs != 2 {
		t.Errorf("%+v: %v", s, err)
	}
}

func TestHunt_KnowsACrashByTheLastOfItsPanics(t *testing.T) {
	twice := crashed("node-exit", "panic: bad record 7")
	twice[0].Then = "panic: lock poisoned"
	ctx, o := scripted(t, newFolder(t, 1, 1), twice, crashed("node-exit", "panic: bad record 7"))
	o.Known = []*regexp.Regexp{regexp.MustCompile("^crash: panic: lock poisoned$")}
	if runs, _, err := run(ctx, t, o); err != nil || !runs[0].Known || runs[1].Known {
		t.Errorf("only the first run is known: %+v, %v", runs, err)
	}
}

func TestHunt_APlanThatDoesNotShrinkNamesItsCauseOnce(t *testing.T) {
	folder, script := newFolder(t, 1, 1), make([][]check.Finding, 100)
	script[0] = failing("durability", "lost")
	ctx, o := scripted(t, folder, script...)
	o.First, o.ShrinkFor = true, time.Nanosecond
	_, _, huntErr := run(ctx, t, o)
	text, err := os.ReadFile(filepath.Join(folder.FailureDir("durability"), "smallest.yaml"))
	if err := errors.Join(huntErr, err); err != nil || strings.Count(string(text), "It fails with:") != 1 {
		t.Errorf("%v:\n%s", err, text)
	}
}
