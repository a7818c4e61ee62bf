package campaignview

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"whitewater/internal/campaign"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
	"whitewater/internal/evidence/attempt"
	"whitewater/internal/network/request"
	"whitewater/internal/plan/stage"
	"whitewater/internal/report/terminal"
)

// shopEntries returns a row with one bug, a row with hidden faults, and a row with one warning. Texts of the system end with suffix.
func shopEntries(suffix string) (all []listed.Result) {
	faults := map[request.Action]string{
		request.Lose: "not done", request.Close: "closed", request.LoseReply: "reply lost", request.LateReply: "late reply", request.CutReply: "reply cut",
		request.KillCaller: "api killed",
	}
	var to, name, call string
	add := func(then request.Action, done int, s listed.Standing, cause, text string) *listed.Result {
		if text != "" {
			text += suffix
		}
		aim := request.Aim{From: "api", To: to, Name: name + suffix, Then: then}
		evidence := attempt.Evidence{Call: call + suffix, Answer: "200" + suffix, Done: done, Usual: 1, IsWrite: true, IsMasked: true}
		all = append(all, listed.Result{
			Fault:    listed.Fault{Place: "api → " + to, Subject: aim.Name, Title: faults[then], Aim: aim},
			Standing: s, Cause: cause, Text: text,
			Attempts: []listed.Attempt{{Site: listed.Site{Request: aim.Name}, Nth: 1, Standing: s, Evidence: evidence, Tests: text}},
		})
		return &all[len(all)-1]
	}
	to, name, call = "pay", "POST /charges", "POST /orders"
	add(request.LateReply, 2, listed.Failed, "twice", "test_total: 2400 == 1200")
	owner := add(request.LoseReply, 2, listed.Failed, "twice", "test_total: 2400 == 1200")
	unnoticed := owner.Attempts[0]
	unnoticed.Standing = listed.Survived
	unnoticed.Tests = ""
	unnoticed.Evidence.Call = "POST /gifts"
	owner.Attempts = []listed.Attempt{unnoticed, owner.Attempts[0]}
	add(request.KillCaller, 2, listed.Warned, "twice", "a charge was repeated")
	add(request.CutReply, 0, listed.LeftOut, "twice", "it would only repeat the finding").Attempts = nil

	to, name, call = "db", "DELETE FROM tokens", "POST /logout"
	add(request.Lose, 0, listed.Survived, "", "").Skipped = 39
	add(request.Close, 0, listed.Survived, "", "").Sites = []listed.Site{{IsSample: true}}

	to, name, call = "queue", "LPUSH mails", "POST /users"
	add(request.Close, 0, listed.Warned, "", "job 17 is lost")
	kept := add(request.Lose, 0, listed.Warned, "", "job 23 is lost")
	kept.Folder = "warnings/job"
	kept.Scenario = "alone.yaml"
	kept.Command = "harness test shop.yaml"
	return all
}

func shopList(t *testing.T, suffix string) *View {
	t.Helper()
	f := must(campaignfolder.Create(t.TempDir(), campaignfolder.Manifest{System: "shop", Shard: 1, Shards: 1, IsChecklist: true}))
	entries := shopEntries(suffix)
	found := campaignfolder.Example{Scenario: "found.yaml", Command: "harness test shop.yaml", Faults: 1}
	err := errors.Join(
		f.SaveChecklist(campaignfolder.Checklist{Entries: entries, Seconds: 90}),
		f.SaveFailure(campaignfolder.Failure{Cause: "twice", Item: entries[1].Name(), Summary: entries[1].Text, Found: found}),
		os.WriteFile(filepath.Join(f.FailureDir("twice"), found.Scenario), []byte("steps: []"), 0o644),
		f.Add(campaignfolder.Run{Number: 1, Verdict: check.Pass, Warnings: []campaignfolder.Warning{{Check: "leaks", Text: "`api` keeps sockets" + suffix}}}),
	)
	if err != nil {
		t.Fatal(err)
	}
	return must(Read(f))
}

func wantCounts(t *testing.T, text string, counts map[string]int) {
	t.Helper()
	for part, want := range counts {
		if got := strings.Count(text, part); got != want {
			t.Errorf("%q occurs %d times, want %d, in:\n%s", part, got, want, text)
		}
	}
}

func TestList_OneBugIsOneFinding(t *testing.T) {
	h := shopList(t, "")
	page, ending := render(t, h)
	wantInOrder(t, ending, "✓ not done (1 of 40)   ✓ closed",
		"\n✗ the reply to `POST /charges` from api to pay was lost\n  call: `POST /orders`; answer: 200; write done: twice (usually once)\n  test_total",
		"also:   ✗", "came late", " ! api was killed", "a charge was repeated", " ↷ ", "(left out)", "found.yaml",
		"\n! `LPUSH mails` from api to queue was lost", "job 23", "also:   ! the connection", "warnings/job/alone.yaml",
		"\nhidden faults", `never (usually once) after "not done", "closed"`, "ticks are samples", "; 1 finding, 2 warnings, 1 blind spot; ")
	wantCounts(t, ending, map[string]int{"\n✗ ": 1, "\n! ": 1, "\nfail ": 0, "\nwarning": 1, "test_total": 1, "POST /logout": 1, "POST /gifts": 0})
	wantInOrder(t, page, "2 warnings", "1 min 30 s", `id="failures"`, "<code>POST /charges</code> from api to pay was lost", "came late", `id="checklist"`,
		"reply lost</summary>", "<td><code>POST /orders</code></td><td>200</td><td>twice", "POST /gifts", "none noticed",
		`id="warnings"`, "alone.yaml", "keeps sockets", `id="hidden"`, "POST /logout")
	wantCounts(t, page, map[string]int{"<article>": 2, "`": 0})
	results := h.Results()
	for i, e := range h.Checklist.Entries {
		if r := results[i]; r.Scenario != e.Name() || (r.Verdict == check.Fail) != (e.Standing == listed.Failed) {
			t.Errorf("%s has the result %+v", e.Name(), r)
		}
	}
}

func TestList_OtherEndings(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*View, *listed.Result)
		want   map[string]int
	}{
		"in a hunt": {
			func(h *View, _ *listed.Result) { h.Manifest.IsChecklist = false },
			map[string]int{"\nfail ": 1, "\n✗ ": 0, "came late": 1, "done: twice": 1, "; 2 warnings": 1},
		},
		"without attempts": {
			func(_ *View, e *listed.Result) { e.Attempts, e.Sites = nil, nil },
			map[string]int{"\n✗ ": 1, "call:": 0, "hidden faults": 0, "samples": 0},
		},
		"with a cause for each fault": {
			func(_ *View, e *listed.Result) { e.Cause = e.Name() },
			map[string]int{"\n✗ ": 2, "\n! ": 2},
		},
	} {
		t.Run(name, func(t *testing.T) {
			h := shopList(t, "")
			for i := range h.Checklist.Entries {
				c.change(h, &h.Checklist.Entries[i])
			}
			_, ending := render(t, h)
			wantCounts(t, ending, c.want)
		})
	}
}

func TestList_TextStaysText(t *testing.T) {
	page, ending := render(t, shopList(t, " `<i>` <i>\x1b[2J\nfail "))
	wantCounts(t, page, map[string]int{"<i>": 0})
	wantCounts(t, ending, map[string]int{"\x1b": 0, "\nfail ": 0})
}

func TestWithCode(t *testing.T) {
	for text, want := range map[string]string{
		"`a<b` and `$1`.": "<code>a&lt;b</code> and <code>$1</code>.",
		"`a` and `b…":     "<code>a</code> and `b…",
		"`a' in `b'":      "`a&#39; in `b&#39;",
	} {
		if got := string(withCode(text)); got != want {
			t.Errorf("%q becomes %q, want %q", text, got, want)
		}
	}
}

func TestLine_PrintsARowAgainOnlyIfItChanges(t *testing.T) {
	h := shopList(t, "")
	entries := h.Checklist.Entries
	var out strings.Builder
	live := NewLine(&out, terminal.Style{}, false)
	live.Judged(entries[:4])
	live.Judged(entries[4:6])
	wantCounts(t, out.String(), map[string]int{"✗ late reply   ✗ reply lost": 1, "\n": 1})
	live.isChecklist = true
	live.Judged(entries[:4])
	live.Judged(entries[4:5])
	if err := h.WriteEnding(live); err != nil {
		t.Fatal(err)
	}
	wantCounts(t, out.String(), map[string]int{"api → pay  ": 1, "api → db  ": 2, "api → queue  ": 1})
}

func TestLine_AChecklistHasOneLineWithoutSteps(t *testing.T) {
	for want, c := range map[string]struct {
		faults int
		run    stage.Progress
	}{
		"learning what the system does; waiting for db\n": {0, stage.Progress{Waiting: "db"}},
		"learning what the system does\n":                 {0, stage.Progress{Phase: "await-27"}},
		"5 of 9 faults tried\n":                           {9, stage.Progress{Outlook: "at the step await-27", Waiting: "db"}},
		"5 of 9 faults tried; calibration\n":              {9, stage.Progress{Phase: "await-27", Purpose: "calibration"}},
	} {
		var out strings.Builder
		p := campaign.Progress{Left: 1, List: listed.Progress{Faults: c.faults, Begun: 5, Tried: 5}, Doing: []campaign.Activity{{Progress: c.run}}}
		NewLine(&out, terminal.Style{}, true).showProgress(p)
		if out.String() != want {
			t.Errorf("got %q, want %q", &out, want)
		}
	}
}

func TestEnding_OfAnInterruptedHuntAgreesWithItsList(t *testing.T) {
	lost := request.Aim{From: "api", To: "pay", Name: "POST /charges", Then: request.LoseReply}
	held := request.Aim{From: "api", To: "pay", Name: "POST /charges", Then: request.Hold}
	f := must(campaignfolder.Create(t.TempDir(), campaignfolder.Manifest{System: "shop", Shard: 1, Shards: 1}))
	survived := listed.Result{Fault: listed.Fault{Aim: lost}, Standing: listed.Survived}
	err := errors.Join(
		f.Add(campaignfolder.Run{Number: 1, Verdict: check.Pass, NewAims: []request.Aim{lost, held}}),
		f.SaveChecklist(campaignfolder.Checklist{Entries: []listed.Result{survived}}),
	)
	var ending strings.Builder
	if err := errors.Join(err, must(Read(f)).WriteEnding(&ending)); err != nil {
		t.Fatal(err)
	}
	wantCounts(t, ending.String(), map[string]int{
		"1 survived, 0 failed, 0 undecided, 1 left to the search after the checklist": 1, "1 of the checklist's 1 fault tried": 1, "not yet tried": 0,
	})
}

func TestPage_OffersToContinueOnlyAnOpenList(t *testing.T) {
	h := shopList(t, "")
	h.Manifest.Again = "harness checklist shop.yaml"
	for standing, want := range map[listed.Standing]int{listed.Survived: 0, listed.Failed: 0, listed.Untried: 1, listed.Unjudged: 1} {
		h.Checklist.Entries = []listed.Result{{Standing: standing}}
		var page strings.Builder
		if err := h.WritePage(&page); err != nil {
			t.Fatal(err)
		}
		if got := strings.Count(page.String(), "Continue the list"); got != want {
			t.Errorf("with a fault that is %q, the page offers that %d times", standing, got)
		}
	}
}
