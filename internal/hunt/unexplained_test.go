package hunt_test

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/campaignview"
	"whitewater/internal/check"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/internal/trial"
)

const twoServices = `
name: shop
machines: true
client: {driver: redis, url: "redis://${listen.http}"}
roles:
  api: {command: [api], ports: {http: 80}}
  pay: {command: [pay], ports: {http: 80}}
`

// requestBug is the name of a request whose reply must not be lost, and what the check then says.
type requestBug [2]string

// simulate lets every fault at a request hit. The first bug that is met hides the others.
func simulate(p *plan.Plan, seed uint64, bugs []requestBug) runfolder.Result {
	result := runfolder.Result{Verdict: check.Pass, Seconds: 1}
	plan.Walk(p.Timeline, func(st *plan.Step) {
		var each []fault.Request
		if one, ok := st.Action.(*fault.Request); ok {
			each = append(each, *one)
		} else if list, ok := st.Action.(*fault.Requests); ok {
			each = list.Each
		}
		for i, r := range each {
			if r.Name != "" {
				result.Faults = append(result.Faults, check.Fault{Name: st.Name, Kind: "request", Request: &request.Hit{Aim: r.Aim(), Rule: i}})
			}
		}
	})
	for _, bug := range slices.Backward(bugs) {
		if slices.ContainsFunc(result.Faults, func(f check.Fault) bool { return f.Request.Name == bug[0] && f.Request.Then.AtReply() }) {
			result.Verdict, result.Findings = check.Fail, failing("books", fmt.Sprintf("%s: %d", bug[1], seed))
		}
	}
	return result
}

// huntRequests adds so many runs of the search to a folder.
func huntRequests(t *testing.T, folder *campaignfolder.Folder, runs int, bugs ...requestBug) []campaignfolder.Failure {
	t.Helper()
	sys, err := system.Parse("shop.yaml", []byte(twoServices))
	if err != nil {
		t.Fatal(err)
	}
	calm := campaignfolder.Run{Number: folder.Manifest.Shard, Verdict: check.Pass}
	for _, name := range strings.Fields("a b c d e") {
		for _, then := range []request.Action{request.Lose, request.LoseReply, request.LeaveDead} {
			calm.NewAims = append(calm.NewAims, request.Aim{From: "api", To: "pay", Name: name, Then: then})
		}
	}
	if err := errors.Join(folder.Add(calm), folder.SaveChecklist(campaignfolder.Checklist{})); err != nil { // only drawn plans are left
		t.Fatal(err)
	}
	ctx, runner := scriptedRunner(t)
	o := optionsWith(folder, runner)
	for _, pattern := range folder.Manifest.Known {
		o.Known = append(o.Known, regexp.MustCompile(pattern))
	}
	interrupt := runner.OnRun
	o.Repertoire, o.ShrinkFor = repertoire.Repertoire{System: sys}, time.Hour
	kinds, _ := o.Repertoire.Faults()
	o.Repertoire.Without = slices.DeleteFunc(kinds, func(kind string) bool { return kind == "request" })
	runner.OnRun = func(ctx context.Context, s trial.Spec) (trial.Outcome, error) {
		if filepath.Dir(s.Dir) == folder.WorkDir() {
			if runs--; runs < 0 {
				return interrupt(ctx, s)
			}
		}
		return trial.Outcome{Result: simulate(s.Plan, s.Seed, bugs)}, nil
	}
	_, failures, err := run(ctx, t, o)
	if err != nil {
		t.Fatal(err)
	}
	return failures
}

func wantFailures(t *testing.T, folder *campaignfolder.Folder, want ...string) *campaignview.View {
	t.Helper()
	h, err := campaignview.Read(folder)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, g := range h.Failures {
		said, _, _ := strings.Cut(g.Summary, ":")
		got = append(got, fmt.Sprintf("%d %s", g.Runs, said))
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		t.Errorf("the failures are %q, want %q", got, want)
	}
	return h
}

func TestHunt_TwoBugsOfOneCheck(t *testing.T) {
	twice, unpaid := requestBug{"a", "charged twice"}, requestBug{"b", "not paid"}
	one, other := newFolder(t, 1, 2), newFolder(t, 2, 2)
	huntRequests(t, one, 1, twice)
	failures := huntRequests(t, one, 3, twice, unpaid)
	if len(failures) != 2 || failures[1].Cause != "books, after unanswered b from api to pay" || failures[1].Smallest.Faults != 1 {
		t.Fatalf("the failures are %+v", failures)
	}
	h := wantFailures(t, one, "1 charged twice", "1 not paid")
	var text strings.Builder
	if err := errors.Join(h.WriteEnding(&text), h.WritePage(&text)); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		"note    15 possible faults at requests: 11 survived, 2 failed, 2 undecided, 0 not yet tried",
		`title="failed"><a href="` + campaignfolder.FailurePath(failures[1].Cause) + `/smallest/report.html"`,
	} {
		if !strings.Contains(text.String(), want) {
			t.Errorf("the ending and the page lack %q", want)
		}
	}

	huntRequests(t, other, 1, unpaid) // here it has the plain cause
	for _, shards := range [][]*campaignfolder.Folder{{one, other}, {other, one}} {
		for _, out := range slices.Repeat([]string{t.TempDir()}, 2) {
			merged, err := campaignfolder.Merge(out, shards, "")
			if err != nil {
				t.Fatal(err)
			}
			if h := wantFailures(t, merged, "1 charged twice", "2 not paid"); len(h.Requests) != 15 {
				t.Errorf("the merge has %d aims", len(h.Requests))
			}
		}
	}
	for pattern, left := range map[string][]string{"^books$": nil, "twice": {"1 not paid"}, "unanswered b": {"1 charged twice"}} {
		if err := one.SetKnown([]string{pattern}); err != nil {
			t.Fatal(err)
		}
		wantFailures(t, one, left...)
	}
}

func TestHunt_OneMessageIsOneBug(t *testing.T) {
	folder := newFolder(t, 1, 1)
	failures := huntRequests(t, folder, 6, requestBug{"a", "stuck"}, requestBug{"b", "stuck"}, requestBug{"c", "stuck"}, requestBug{"d", "stuck"})
	if wantFailures(t, folder, "6 stuck"); len(failures) != 1 || len(failures[0].Triggers) != 3 {
		t.Errorf("want one failure that was shrunk three times: %+v", failures)
	}
}

func TestHunt_ShrinksNoNewBugToAKnownOne(t *testing.T) {
	for _, name := range []string{"a", "b"} {
		folder, bugs := newFolder(t, 1, 1), []requestBug{{name, "not paid"}}
		for other := range strings.FieldsSeq("a b c d e") {
			bugs = append(bugs, requestBug{other, "charged twice"})
		}
		if err := folder.SetKnown([]string{"twice"}); err != nil {
			t.Fatal(err)
		}
		if failures := huntRequests(t, folder, 1, bugs...); len(failures) != 1 || failures[0].Triggers[0].Aims[0].Name != name {
			t.Errorf("want one failure at %s: %+v", name, failures)
		}
	}
}
