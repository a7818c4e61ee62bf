package checklist_test

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"whitewater/internal/campaign"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/campaignview"
	"whitewater/internal/check"
	"whitewater/internal/report/terminal"
	"whitewater/internal/runfolder"
)

const (
	charge, chargeLost   = "POST /charges", "api → pay: POST /charges: reply lost"
	receipt, receiptLost = "POST /receipts", "api → pay: POST /receipts: reply lost"
	commit, commitLost   = "COMMIT after INSERT INTO orders", "api → db: COMMIT after INSERT INTO orders: reply lost"
)

func (w world) list(t *testing.T) *campaignfolder.Folder {
	t.Helper()
	folder := listFolder(t, 1, 1)
	w.call(t, folder)
	return folder
}

// oneCopy lets neighbours on the list share a round.
func oneCopy(o *campaign.Options) { o.Parallel = 1 }

func doubtAt(summary string, requests ...string) bug {
	b := bugAt(summary, requests...)
	b.Verdict = check.Unknown
	b.Excuse = "no-promise"
	return b
}

func merged(t *testing.T, out string, shards ...*campaignfolder.Folder) *campaignfolder.Folder {
	t.Helper()
	folder, err := campaignfolder.Merge(out, shards, "")
	if err != nil {
		t.Fatal(err)
	}
	return folder
}

func TestList_ASoundSystemSurvivesAll(t *testing.T) {
	h := wantList(t, world{faults: []string{}}.list(t), check.Pass, listed.Untried)
	if size := h.Checklist.Size(); size < 50 || h.Checklist.Count(listed.Survived) != size || len(h.Results()) != size {
		t.Errorf("%d results for %+v", len(h.Results()), h.Checklist)
	}
}

func TestList_NamesEachCulprit(t *testing.T) {
	unsent := bugAt("unsent", receipt)
	unsent.Gists = []string{"books: unsent"} // as a test command has them
	for name, c := range map[string]struct {
		world
		want []string
	}{
		"one":                     {world{bugs: []bug{bugAt("twice", charge)}}, []string{chargeLost}},
		"among all faults":        {world{bugs: []bug{bugAt("twice", commit)}, faults: []string{}}, []string{commitLost}},
		"that shows only late":    {world{bugs: []bug{bugAt("twice", commit)}, isLate: true}, []string{commitLost}},
		"two with one symptom":    {world{bugs: []bug{bugAt("twice", charge), bugAt("twice", commit)}}, []string{commitLost, chargeLost}},
		"two on one link":         {world{bugs: []bug{bugAt("twice", charge), unsent}}, []string{chargeLost, receiptLost}},
		"in the words of a doubt": {world{bugs: []bug{doubtAt("twice", charge), bugAt("twice", receipt)}}, []string{receiptLost}},
	} {
		t.Run(name, func(t *testing.T) {
			h := wantList(t, c.list(t), check.Fail, listed.Failed, c.want...)
			if len(h.Failures) != len(c.want) || h.Checklist.Count(listed.Untried) > 0 {
				t.Errorf("the failures are %+v, and the list is %+v", h.Failures, h.Checklist)
			}
		})
	}
}

func TestList_TwoFaultsTogetherAccuseNeither(t *testing.T) {
	h := wantList(t, world{bugs: []bug{bugAt("twice", charge, commit)}, change: oneCopy}.list(t), check.Fail, listed.Failed)
	if len(h.Failures) != 1 || h.Failures[0].Failure.Smallest == nil {
		t.Errorf("the failures are %+v", h.Failures)
	}
}

func TestList_ADoubtThatRecursIsNoPass(t *testing.T) {
	wantList(t, world{bugs: []bug{doubtAt("slow", charge)}}.list(t), check.Unknown, listed.Unjudged, chargeLost)
	h := wantList(t, world{bugs: []bug{doubtAt("slow", charge, receipt)}, change: oneCopy}.list(t), check.Unknown, listed.Unjudged)
	if len(h.InDoubt) != 1 {
		t.Errorf("after two faults together, the doubts are %+v", h.InDoubt)
	}
}

func TestList_ADoubtThatDoesNotRecurIsAWarning(t *testing.T) {
	w := world{bugs: []bug{doubtAt("slow", charge)}, shown: new(atomic.Bool), change: oneCopy}
	h := wantList(t, w.list(t), check.Pass, listed.Unjudged)
	var ending strings.Builder
	if err := h.WriteEnding(&ending); err != nil || strings.Count(ending.String(), "slow; no single fault") != 1 {
		t.Errorf("%v:\n%s", err, &ending)
	}
}

func TestList_AWarningGetsItsFault(t *testing.T) {
	slow := bugAt("api has stopped polling", charge)
	slow.Verdict = check.Pass
	h := wantList(t, world{bugs: []bug{slow}}.list(t), check.Pass, listed.Warned, chargeLost)
	if len(h.Warnings) > 0 {
		t.Errorf("the warning is shown twice: %+v", h.Warnings)
	}
}

func TestList_AWarningThatShowsLateGetsItsFault(t *testing.T) {
	for request, item := range map[string]string{charge: chargeLost, commit: commitLost} {
		lost := bugAt("a write is gone", request)
		lost.Verdict = check.Pass
		wantList(t, world{bugs: []bug{lost}, isLate: true, faults: []string{}}.list(t), check.Pass, listed.Warned, item)
	}
}

func TestList_AFaultThatMeetsNothingIsNotSurvived(t *testing.T) {
	folder := world{faults: []string{"lose-reply"}, misses: charge}.list(t)
	wantList(t, folder, check.Unknown, listed.Unjudged, chargeLost)
	out := t.TempDir()
	wantList(t, merged(t, out, folder), check.Unknown, listed.Unjudged, chargeLost)

	world{faults: []string{"lose-reply"}}.call(t, folder)
	wantList(t, folder, check.Pass, listed.Unjudged)
	wantList(t, merged(t, out, folder), check.Pass, listed.Unjudged)
}

func TestList_ASystemThatFailsWithoutFaultsAccusesNone(t *testing.T) {
	h, err := campaignview.Read(world{bugs: []bug{bugAt("always")}}.list(t))
	if err != nil || h.Verdict != check.Fail || h.Failures[0].Failure.Item != "" {
		t.Errorf("%v: %+v", err, h)
	}
}

func TestList_EndsIfAFinalCheckAlsoFailsInTheControl(t *testing.T) {
	w := world{bugs: []bug{bugAt("always")}, isLate: true, change: func(o *campaign.Options) { o.Control = true }}
	h, err := campaignview.Read(w.list(t))
	if err != nil || h.Verdict != check.Fail || h.Checklist.Count(listed.Untried) == 0 {
		t.Fatalf("%v: %+v", err, h)
	}
	for _, f := range h.Failures {
		if f.Control == nil || f.Control.Outcome != runfolder.WithoutFaults {
			t.Errorf("%s has the control %+v", f.Cause, f.Control)
		}
	}
}

func TestList_IsContinued(t *testing.T) {
	for name, cut := range map[string]func(*campaign.Options){
		"--for":      func(o *campaign.Options) { o.For = time.Second },
		"--deadline": func(o *campaign.Options) { o.Stop = time.Now().Add(8 * time.Second) },
	} {
		t.Run(name, func(t *testing.T) {
			folder := world{faults: []string{}, change: cut}.list(t)
			if h := wantList(t, folder, check.Unknown, listed.Failed); !strings.Contains(h.Reason, "not yet tried") {
				t.Errorf("the reason is %q", h.Reason)
			}
			world{faults: []string{}}.call(t, folder)
			wantList(t, folder, check.Pass, listed.Untried)
		})
	}
}

func TestList_FirstEndsWithOneCulprit(t *testing.T) {
	w := world{bugs: []bug{bugAt("twice", charge)}, change: func(o *campaign.Options) { o.First = true }}
	wantList(t, w.list(t), check.Fail, listed.Failed, chargeLost)
}

func TestList_ShardsShareTheFaults(t *testing.T) {
	one, other := listFolder(t, 1, 2), listFolder(t, 2, 2)
	world{}.call(t, one)
	wantList(t, merged(t, t.TempDir(), one), check.Unknown, listed.Untried)
	if err := other.Add(campaignfolder.Run{Number: 2, Verdict: check.Unknown}); err != nil { // it has ended before it had a list
		t.Fatal(err)
	}
	wantList(t, merged(t, t.TempDir(), one, other), check.Unknown, listed.Untried)

	world{}.call(t, other)
	sizes := 0
	for _, shard := range []*campaignfolder.Folder{one, other} {
		sizes += wantList(t, shard, check.Pass, listed.Untried).Checklist.Size()
	}
	whole := wantList(t, world{}.list(t), check.Pass, listed.Untried).Checklist.Size()
	h := wantList(t, merged(t, t.TempDir(), one, other), check.Pass, listed.Untried)
	if sizes != whole || h.Checklist.Size() != whole || len(h.Notes) > 0 {
		t.Errorf("of %d faults, the shards have %d, and their merge has %d: %q", whole, sizes, h.Checklist.Size(), h.Notes)
	}

	if err := other.SaveChecklist(campaignfolder.Checklist{}); err != nil {
		t.Fatal(err)
	}
	own, err := one.Checklist()
	if err != nil {
		t.Fatal(err)
	}
	both := merged(t, t.TempDir(), one, other)
	h = wantList(t, both, check.Unknown, listed.Untried, slices.Sorted(slices.Values(own.OfOthers))...)
	if len(h.Notes) != 1 || !strings.Contains(h.Notes[0], "none has tried") {
		t.Errorf("one shard has seen no request, and the notes are %q", h.Notes)
	}
	if err := both.Undivide(""); err != nil {
		t.Fatal(err)
	}
	world{}.call(t, both)
	if h := wantList(t, both, check.Pass, listed.Untried); h.Checklist.Count(listed.Survived) != whole {
		t.Errorf("of %d faults, the continued merge has %+v", whole, h.Checklist)
	}

	own.Others = nil // as in an older folder
	if err := one.SaveChecklist(*own); err != nil {
		t.Fatal(err)
	}
	both = merged(t, t.TempDir(), one, other)
	wantList(t, both, check.Unknown, listed.Untried)
	if err := both.Undivide(""); err == nil {
		t.Error("a list is continued that cannot get all its faults")
	}
}

func TestBrief_PassesAKnownFault(t *testing.T) {
	folder := huntFolder(t)
	w := world{bugs: []bug{bugAt("the old bug", charge), bugAt("twice", commit)}, change: func(o *campaign.Options) {
		o.For = 90 * time.Second
		o.Parallel = 1
		o.Known = []*regexp.Regexp{regexp.MustCompile("old bug")}
	}}
	w.bugs[0].Check = "mail"
	w.call(t, folder)
	h := wantList(t, folder, check.Fail, listed.Failed, commitLost)
	wantList(t, folder, check.Fail, listed.Known, chargeLost)
	if !strings.HasSuffix(h.Failures[0].Cause, commitLost) {
		t.Errorf("the failures are %+v", h.Failures)
	}
}

func TestList_AFailureOfTheInstrumentsIsUnknown(t *testing.T) {
	folder := world{bugs: []bug{bugAt("twice", charge)}}.list(t)
	failures, err := folder.Failures()
	if err != nil {
		t.Fatal(err)
	}
	instrumented := listFolder(t, 1, 1)
	failures[0].Control = &runfolder.Control{Outcome: runfolder.OnlyInstrumented}
	list, err := folder.Checklist()
	if err := errors.Join(err, instrumented.SaveChecklist(*list), instrumented.SaveFailure(failures[0])); err != nil {
		t.Fatal(err)
	}
	wantList(t, instrumented, check.Unknown, listed.Failed, chargeLost)
}

func TestList_AFaultKeepsItsScenarioBesideALikeFailure(t *testing.T) {
	folder := world{bugs: []bug{bugAt("twice", charge)}}.list(t)
	failures, err := folder.Failures()
	if err != nil {
		t.Fatal(err)
	}
	if err := folder.SaveFailure(campaignfolder.Failure{Cause: "books", Key: failures[0].Key, Triggers: failures[0].Triggers}); err != nil {
		t.Fatal(err)
	}
	var ending strings.Builder
	err = wantList(t, folder, check.Fail, listed.Failed, chargeLost).WriteEnding(&ending)
	if err != nil || !strings.Contains(ending.String(), "\n  again:  harness test shop.yaml ") {
		t.Errorf("%v:\n%s", err, &ending)
	}
}

func TestList_IsShownAsText(t *testing.T) {
	h := wantList(t, world{bugs: []bug{bugAt("<b>cart</b> \x1b[2Jis paid twice", charge)}}.list(t), check.Fail, listed.Failed, chargeLost)
	var ending, page, junit strings.Builder
	if err := errors.Join(h.WriteEnding(&ending), h.WritePage(&page), terminal.WriteJUnit(&junit, h.Results())); err != nil {
		t.Fatal(err)
	}
	const happened = "the reply to `POST /charges` from api to pay was lost"
	for got, wanted := range map[string][]string{
		ending.String(): {"✓ not done   ✗ reply lost", "✗ " + happened, "is paid twice", "again:  harness test shop.yaml ", " survived, 1 failed"},
		page.String():   {"Checklist of shop", happened, "&lt;b&gt;cart"},
		junit.String():  {`name="` + chargeLost + `"`, `name="` + commitLost + `"`, `failures="1"`},
	} {
		lacks := slices.DeleteFunc(wanted, func(text string) bool { return strings.Contains(got, text) })
		if len(lacks) > 0 || strings.Contains(got, "\x1b") {
			t.Errorf("this lacks %q, or has a control character:\n%.3000s", lacks, got)
		}
	}
}

func TestList_CountsTheTimeAfterItsLastRun(t *testing.T) {
	folder := listFolder(t, 1, 1)
	took := world{bugs: []bug{bugAt("twice", charge, commit)}, change: oneCopy}.call(t, folder)
	if h := wantList(t, folder, check.Fail, listed.Failed); h.Checklist.Seconds != took.Seconds() {
		t.Errorf("the list took %v, and says %v s", took, h.Checklist.Seconds)
	}
}

func TestList_TracesTheFailureOfATestToItsFault(t *testing.T) {
	for name, c := range map[string]struct {
		says     map[string]string
		want     []string
		findings int
	}{
		"one":                 {map[string]string{charge: "total"}, []string{chargeLost}, 1},
		"two on one link":     {map[string]string{charge: "total", receipt: "mail"}, []string{chargeLost, receiptLost}, 2},
		"one bug, two faults": {map[string]string{charge: "total", commit: "total"}, []string{commitLost, chargeLost}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			h := wantList(t, world{says: c.says}.list(t), check.Fail, listed.Failed, c.want...)
			if len(h.Failures) != c.findings || h.Checklist.Count(listed.Survived) != h.Checklist.Size()-len(c.want) {
				t.Errorf("the failures are %+v, and the list is %+v", h.Failures, h.Checklist)
			}
		})
	}
}

func TestList_AWrongResultThatNoNewSystemShowsGetsNoTick(t *testing.T) {
	w := world{says: map[string]string{charge: "total"}, shown: new(atomic.Bool)}
	wantList(t, w.list(t), check.Pass, listed.Warned, chargeLost)
}

func TestBrief_SlowFailedRoundsShareOneAllowance(t *testing.T) {
	const search, allowance, overtime = 2 * time.Minute, time.Minute, 30 * time.Second
	for _, hang := range []time.Duration{35 * time.Second, 50 * time.Second, 70 * time.Second} {
		w := world{faults: []string{}, bugs: []bug{bugAt("twice", commit), bugAt("unsent", receipt)}, hang: hang}
		w.change = func(o *campaign.Options) {
			o.For = search
			o.ShrinkFor = allowance
		}
		folder := huntFolder(t)
		took := w.call(t, folder)
		failures, err := folder.Failures()
		if err != nil || len(failures) == 0 || took > search+overtime+allowance {
			t.Errorf("a failed run takes %v more: %d failures in %v (%v)", hang, len(failures), took, err)
		}
	}
}
