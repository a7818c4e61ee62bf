package checklist_test

import (
	"regexp"
	"strings"
	"testing"

	"whitewater/internal/base/phrase"
	"whitewater/internal/campaign"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial/known"
)

func chargedTwice() known.Entry {
	return known.Entry{Fault: "api → pay: POST /charges: lose-reply", Failed: "books: cart # twice", Reason: "later"}
}

func (w world) accepting(t *testing.T, folder *campaignfolder.Folder, entries ...known.Entry) *campaignfolder.Folder {
	t.Helper()
	for i, b := range w.bugs {
		if b.Gists == nil { // as a test command has them
			w.bugs[i].Gists = []string{"books: " + phrase.WithoutValues(b.Summary)}
		}
	}
	if err := folder.SetAccepted(entries, len(entries) > 0); err != nil {
		t.Fatal(err)
	}
	w.call(t, folder)
	return folder
}

func TestKnown_HidesNothingElse(t *testing.T) {
	old := bugAt("cart 7 twice", charge)
	twoTests := bugAt("cart 7 twice", charge)
	twoTests.Gists = []string{chargedTwice().Failed, "books: unsent"}
	for name, c := range map[string]struct {
		bugs            []bug
		fault, headline string
	}{
		"the same words at another fault": {[]bug{old, bugAt("cart 8 twice", receipt)}, receiptLost, "cart 8 twice"},
		"another failure in the same run": {[]bug{old, bugAt("unsent", charge)}, chargeLost, "unsent"},
		"another test of the same suite":  {[]bug{twoTests}, chargeLost, "unsent"},
	} {
		t.Run(name, func(t *testing.T) {
			w := world{bugs: c.bugs, change: func(o *campaign.Options) {
				o.Report = func(string, string) (string, error) { return "cart 8 twice", nil }
			}}
			h := wantList(t, w.accepting(t, listFolder(t, 1, 1), chargedTwice()), check.Fail, listed.Failed, c.fault)
			if got := strings.TrimPrefix(h.Failures[0].Summary, "books: "); got != c.headline || len(h.Unlisted) != 1 {
				t.Errorf("the headline is %q, and the proposals are %v", got, h.Unlisted)
			}
		})
	}
}

func TestKnown_TheLifeOfAnEntry(t *testing.T) {
	for verdict, b := range map[check.Verdict]bug{check.Fail: bugAt("cart 7 twice", charge), check.Unknown: doubtAt("cart 7 twice", charge)} {
		w := world{bugs: []bug{b}, faults: []string{"lose-reply", "close-reply"}}
		folder := w.accepting(t, listFolder(t, 1, 1))
		var ending strings.Builder
		err := wantList(t, folder, verdict, listed.Known).WriteEnding(&ending)
		if err != nil || !strings.Contains(ending.String(), "\n- fault: \""+chargedTwice().Fault+"\"\n  failed: \"books: cart # twice\"\n") {
			t.Errorf("%v: no entry in %s", err, &ending)
		}

		w.accepting(t, folder, chargedTwice())
		for _, f := range []*campaignfolder.Folder{folder, merged(t, t.TempDir(), folder)} {
			h := wantList(t, f, check.Pass, listed.Known, chargeLost)
			if h.Checklist.Count(listed.LeftOut) > 0 || strings.Contains(strings.Join(h.Notes, ""), "did not show") {
				t.Errorf("the notes are %q, and the list is %+v", h.Notes, h.Checklist)
			}
		}
		wantList(t, w.accepting(t, folder), verdict, listed.Known)
	}
	h := wantList(t, world{}.accepting(t, listFolder(t, 1, 1), chargedTwice()), check.Pass, listed.Known)
	if !strings.Contains(strings.Join(h.Notes, ""), chargedTwice().StaleNote()) {
		t.Errorf("after the fix, the notes are %q", h.Notes)
	}
}

func TestKnown_DoesNotStandInForOtherChecks(t *testing.T) {
	old := bugAt("cart 7 twice", charge)
	blind := doubtAt("nothing was read", charge)
	blind.Excuse = ""
	last := runfolder.Command{Kind: runfolder.Finally, Name: "finally_count"}
	chosen := runfolder.CommandsEntry{Chosen: []runfolder.Command{last}}
	early := []runfolder.CommandsEntry{chosen, {Execution: &runfolder.Execution{Command: last}}, {Execution: &runfolder.Execution{Round: 1}}}
	for name, c := range map[string]struct {
		world
		says      string
		proposals int
	}{
		"a new doubt":                 {world{bugs: []bug{old, doubtAt("slow", charge)}}, "slow", 1},
		"a check that could not look": {world{bugs: []bug{old, blind}}, "nothing was read", 0},
		"no final check":              {world{bugs: []bug{old}, afterFailure: early[:1]}, "finally_count did not run", 0},
		"one in an earlier round":     {world{bugs: []bug{old}, afterFailure: early}, "finally_count did not run", 0},
	} {
		t.Run(name, func(t *testing.T) {
			c.faults = []string{"lose-reply", "close-reply"}
			folder := c.accepting(t, listFolder(t, 1, 1), chargedTwice())
			c.call(t, folder) // a second call changes nothing
			h := wantList(t, folder, check.Unknown, listed.Unjudged, chargeLost)
			var ending strings.Builder
			err := h.WriteEnding(&ending)
			if err != nil || !strings.Contains(ending.String(), c.says) || len(h.Unlisted) != c.proposals || h.Checklist.Count(listed.LeftOut) > 0 {
				t.Errorf("%v: %s", err, &ending)
			}
		})
	}
	slow := known.Entry{Fault: "*", Failed: "books: slow", Reason: "later"}
	both := world{bugs: []bug{old, doubtAt("slow", charge)}}
	wantList(t, both.accepting(t, listFolder(t, 1, 1), chargedTwice(), slow), check.Pass, listed.Known, chargeLost)
}

func TestKnown_AChangedPatternReopensItsFaults(t *testing.T) {
	folder := listFolder(t, 1, 1)
	w := world{bugs: []bug{bugAt("twice", charge)}, faults: []string{"lose-reply"}}
	w.call(t, folder)
	if err := folder.SetKnown([]string{"twice"}); err != nil {
		t.Fatal(err)
	}
	w.change = func(o *campaign.Options) { o.Known = []*regexp.Regexp{regexp.MustCompile("twice")} }
	w.call(t, folder)
	wantList(t, folder, check.Pass, listed.Known, chargeLost)
}

func TestKnown_AcceptingAPartLeavesOneFinding(t *testing.T) {
	unsent := bugAt("unsent", charge)
	unsent.Check = "mails"
	w := world{bugs: []bug{bugAt("cart 7 twice", charge), unsent}, faults: []string{"lose-reply"}}
	folder := listFolder(t, 1, 1)
	for _, entries := range [][]known.Entry{nil, {chargedTwice()}, nil} {
		h := wantList(t, w.accepting(t, folder, entries...), check.Fail, listed.Failed, chargeLost)
		if len(h.Failures) != 1 || strings.Contains(h.Failures[0].Summary, "unsent") != (len(entries) > 0) {
			t.Errorf("with %v, the failures are %+v", entries, h.Failures)
		}
	}
}
