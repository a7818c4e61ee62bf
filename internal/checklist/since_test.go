package checklist_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/campaign"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/campaign/memory"
	"whitewater/internal/campaignview"
	"whitewater/internal/check"
	"whitewater/internal/checklist/checklisttest"
	"whitewater/internal/network/request"
	"whitewater/internal/report/terminal"
)

// onDay makes a list that begins on a day of January, and concludes it as the command does.
func (w world) onDay(t *testing.T, day int) *campaignfolder.Folder {
	t.Helper()
	if w.says == nil {
		w.says = map[string]string{}
	}
	folder := listFolder(t, 1, 1)
	folder.Manifest.Started = time.Date(2030, 1, day, 12, 0, 0, 0, time.Local)
	w.call(t, folder)
	s, err := folder.Summary()
	if err := errors.Join(err, folder.SaveSummary(s)); err != nil {
		t.Fatal(err)
	}
	return folder
}

// forFaults leaves time for about so many.
func forFaults(n time.Duration) func(*campaign.Options) {
	return func(o *campaign.Options) {
		o.Parallel = 1
		o.For = startTime + n*stepTime + stepTime/2
	}
}

func survivors(h *campaignview.View) (names []string) {
	for _, e := range h.Checklist.Entries {
		if e.Standing == listed.Survived {
			names = append(names, e.Name())
		}
	}
	return names
}

func TestSince_AnOldTickIsNeverShownAsNew(t *testing.T) {
	night := world{}.onDay(t, 3)
	h := wantList(t, world{since: night, change: forFaults(2)}.onDay(t, 4), check.Pass, listed.Failed)
	now := len(survivors(h))
	old := h.Checklist.Size() - now
	var ending, page, junit strings.Builder
	if err := errors.Join(h.WriteEnding(&ending), h.WritePage(&page), terminal.WriteJUnit(&junit, h.Results())); err != nil || now == 0 || old == 0 {
		t.Fatalf("%d new ticks and %d old ones: %v", now, old, err)
	}
	for got, wanted := range map[string]map[string]int{
		ending.String(): {"(✓) ": old, " on 3 Jan": old, fmt.Sprintf(": %d survived, %d survived earlier;", now, old): 1},
		page.String():   {"<b>(✓)</b>": old, "<b>✓</b>": now, "survived earlier, on 3 January 2030": old},
		junit.String():  {`<skipped message="survived earlier, on 3 January 2030`: old, "<error": 0},
	} {
		for text, times := range wanted {
			if n := strings.Count(got, text); n != times {
				t.Errorf("%q stands %d times, not %d, in:\n%.2000s", text, n, times, got)
			}
		}
	}
}

func TestSince_ShortListsCoverAllInTurn(t *testing.T) {
	last := world{}.onDay(t, 1)
	size := wantList(t, last, check.Pass, listed.Failed).Checklist.Size()
	var tried []string
	for day := 2; len(tried) < size && day < 2+size; day++ {
		last = world{since: last, change: forFaults(2)}.onDay(t, day)
		tried = append(tried, survivors(wantList(t, last, check.Pass, listed.Failed))...)
	}
	if len(tried) < size || len(slices.Compact(slices.Sorted(slices.Values(tried[:size])))) != size {
		t.Errorf("of %d faults, the lists have tried %q", size, tried)
	}
}

func TestSince_AFindingComesFirstUntilItIsMended(t *testing.T) {
	broken := world{says: map[string]string{receipt: "mail"}}
	broken.since = broken.onDay(t, 1)
	broken.change = forFaults(0)
	again := broken.onDay(t, 2)
	wantList(t, again, check.Fail, listed.Failed, receiptLost)
	h := wantList(t, world{since: again, change: forFaults(0)}.onDay(t, 3), check.Pass, listed.Failed)
	if got := survivors(h); !slices.Equal(got, []string{receiptLost}) {
		t.Errorf("after the mend, %q have survived", got)
	}
}

func TestSince_AChangeIsOwedUntilItIsJudged(t *testing.T) {
	renewal := [][]request.Record{checklisttest.Connection("clients", "api", "POST /renewals"), checklisttest.Connection("api", "pay", charge)}
	for name, more := range map[string][][]request.Record{
		"a new call":      renewal,
		"a request twice": {checklisttest.Connection("api", "pay", charge)},
		"another request": {checklisttest.Connection("api", "pay", "GET /limits")},
	} {
		t.Run(name, func(t *testing.T) {
			w := world{more: more, since: world{}.onDay(t, 1), change: forFaults(0)}
			for day := 2; day < 4; day++ {
				w.since = w.onDay(t, day)
				if h := wantList(t, w.since, check.Unknown, listed.Failed); !strings.Contains(h.Reason, "a verdict after a change") {
					t.Errorf("the reason is %q", h.Reason)
				}
			}
			w.change = forFaults(30)
			wantList(t, w.onDay(t, 4), check.Pass, listed.Failed)
		})
	}
}

func TestSince_NoTickCountsBesideAFailureWithoutItsFault(t *testing.T) {
	night := world{bugs: []bug{bugAt("twice", charge, commit)}, change: oneCopy}.onDay(t, 1)
	wantList(t, night, check.Fail, listed.Failed)
	wantList(t, world{since: night, change: forFaults(2)}.onDay(t, 2), check.Unknown, listed.Failed)
}

func TestSince_OnlyAnOldGapInTheVerdictsPasses(t *testing.T) {
	w := world{faults: []string{"lose-reply"}, misses: charge, change: func(o *campaign.Options) { o.For = 10 * time.Minute }}
	w.since = world{faults: w.faults}.onDay(t, 1)
	w.since = w.onDay(t, 2)
	wantList(t, w.since, check.Unknown, listed.Unjudged, chargeLost)
	wantList(t, w.onDay(t, 3), check.Pass, listed.Unjudged, chargeLost)
}

func TestSince_AFindingOutlastsAListWithoutItsVerdict(t *testing.T) {
	night := world{says: map[string]string{receipt: "mail"}}.onDay(t, 1)
	next := world{since: night, misses: receipt}.onDay(t, 2)
	if names := next.Memory().FindingsOutside(nil); !slices.Equal(names, []string{receiptLost}) {
		t.Errorf("the next list gets the findings %q", names)
	}
}

func TestSince_AListOfOtherKindsHidesNoChange(t *testing.T) {
	w := world{more: [][]request.Record{checklisttest.Connection("api", "pay", "GET /limits")}, faults: []string{"kill"}}
	w.since = world{faults: []string{"lose-reply", "kill"}}.onDay(t, 1)
	w.since = w.onDay(t, 2)
	w.faults, w.change = []string{"lose-reply"}, forFaults(0)
	wantList(t, w.onDay(t, 3), check.Unknown, listed.Failed)
}

func TestSince_NamesAFindingThatItCannotTry(t *testing.T) {
	night := world{says: map[string]string{receipt: "mail"}}.onDay(t, 1)
	other := world{since: night, faults: []string{"lose"}}.onDay(t, 2)
	if h := wantList(t, other, check.Pass, listed.Failed); !strings.Contains(strings.Join(h.Notes, ""), receiptLost) {
		t.Errorf("the notes are %q", h.Notes)
	}
	if names := other.Memory().FindingsOutside(nil); !slices.Equal(names, []string{receiptLost}) {
		t.Errorf("the next list gets the findings %q", names)
	}
}

func TestSince_ShardsDivideTheCostAndTheirMergeRemembersAll(t *testing.T) {
	night := world{}.onDay(t, 1)
	m := night.Memory()
	dear := m.Faults[memory.KeyOf(chargeLost)]
	dear.Seconds = 1000
	m.Faults[memory.KeyOf(chargeLost)] = dear
	if err := night.SaveMemory(m); err != nil {
		t.Fatal(err)
	}
	w := world{since: night, says: map[string]string{receipt: "mail"}}
	one, other := listFolder(t, 1, 2), listFolder(t, 2, 2)
	w.call(t, one)
	w.call(t, other)
	wantList(t, one, check.Pass, listed.Survived, chargeLost)
	for _, shards := range [][]*campaignfolder.Folder{{one, other}, {other, one}} {
		all := merged(t, t.TempDir(), shards...).Memory()
		if names := all.FindingsOutside(nil); len(all.Faults) != len(m.Faults) || !slices.Equal(names, []string{receiptLost}) {
			t.Errorf("the merge remembers %d of %d faults, and the findings %q", len(all.Faults), len(m.Faults), names)
		}
	}
}

func TestSince_OnlyTheLastShardPaysForLearningTheTests(t *testing.T) {
	night := world{}.onDay(t, 1)
	m := night.Memory()
	m.Suite.Tests = []memory.Test{{Name: "slow", Took: time.Hour}}
	for key, f := range m.Faults {
		f.Seconds = 1
		m.Faults[key] = f
	}
	if err := night.SaveMemory(m); err != nil {
		t.Fatal(err)
	}
	first, last := listFolder(t, 1, 2), listFolder(t, 2, 2)
	w := world{since: night, says: map[string]string{}}
	w.call(t, first)
	w.call(t, last)
	wantList(t, last, check.Pass, listed.Survived)
	short := listFolder(t, 2, 2)
	w.change = forFaults(2)
	w.call(t, short)
	if wantList(t, short, check.Pass, listed.Failed).Checklist.Size() == 0 {
		t.Error("a short list learns nothing, but its last shard has no fault")
	}
	learned := last.Memory()
	learned.Suite.Tests = []memory.Test{{Name: "learned"}}
	if err := last.SaveMemory(learned); err != nil {
		t.Fatal(err)
	}
	for _, shards := range [][]*campaignfolder.Folder{{first, last}, {last, first}} {
		all := merged(t, t.TempDir(), shards...)
		wantList(t, all, check.Pass, listed.Failed)
		if names := all.Memory().Suite.Names(); !slices.Equal(names, []string{"learned"}) {
			t.Errorf("the merge remembers the tests %q", names)
		}
	}
}

func TestSince_ItsFileNamesNoRequestAndAForeignOneIsRefused(t *testing.T) {
	path := filepath.Join(world{}.onDay(t, 1).Dir, "since.json")
	text, err := os.ReadFile(path)
	if err != nil || strings.Contains(string(text), "charges") {
		t.Fatalf("%v: %s", err, text)
	}
	for want, contents := range map[string]string{
		"":              "\uFEFF" + string(text),
		"of the system": strings.Replace(string(text), `"shop"`, `"blog"`, 1),
		"newer harness": `{"format": 2, "faults": []}`,
		"is damaged":    string(text[:len(text)/2]),
		"is not the":    `{"entries": []}`,
	} {
		if err := os.WriteFile(path, []byte(contents), 0o644); err != nil {
			t.Fatal(err)
		}
		if _, err := campaignfolder.ReadMemory(path, "shop"); (err == nil) != (want == "") || !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
