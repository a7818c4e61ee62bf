package checklist_test

import (
	"fmt"
	"html"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/campaign"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
	"whitewater/internal/checklist"
)

func keepRuns(o *checklist.Options) { o.KeepsRuns = true }

func decisionsIn(t *testing.T, folder *campaignfolder.Folder) []listed.Decision {
	t.Helper()
	decisions, err := folder.Decisions()
	if err != nil || len(decisions) == 0 {
		t.Fatalf("there is no journal: %v", err)
	}
	return decisions
}

func TestJournal_LeadsFromEachMarkToItsRunsAfterAMerge(t *testing.T) {
	w := world{bugs: []bug{doubtAt("slow", charge)}, changeList: keepRuns}
	shards := []*campaignfolder.Folder{listFolder(t, 1, 2), listFolder(t, 2, 2)}
	count := 0
	for n, shard := range shards {
		w.call(t, shard)
		for _, d := range decisionsIn(t, shard) {
			count++
			if (d.Run-1)%2 != n {
				t.Errorf("shard %d has decided in the run of another: %+v", n+1, d)
			}
		}
	}
	out := t.TempDir()
	merged(t, out, shards...)
	folder := merged(t, out, shards...)
	decisions := decisionsIn(t, folder)
	if len(decisions) != count {
		t.Errorf("two merges have made %d decisions of %d", len(decisions), count)
	}
	h := wantList(t, folder, check.Unknown, listed.Unjudged, chargeLost)
	var page, ending strings.Builder
	if err := h.WritePage(&page); err != nil {
		t.Fatal(err)
	}
	last := map[string]listed.Standing{}
	for _, d := range decisions {
		last[d.Fault] = d.Standing
		link := fmt.Sprintf(`<a href="runs/%d/report.html">Run %[1]d</a>`, d.Run)
		if !strings.Contains(page.String(), link) || !strings.Contains(page.String(), html.EscapeString(d.Reason)) {
			t.Errorf("the page lacks the run or the reason of %+v", d)
		}
	}
	for _, e := range h.Checklist.Entries {
		if last[e.Name()] != e.Standing {
			t.Errorf("%s is %q, and its last decision says %q", e.Name(), e.Standing, last[e.Name()])
		}
	}
	if err := h.WriteEnding(&ending); err != nil {
		t.Fatal(err)
	}
	again := "harness test shop.yaml " + filepath.Join(out, "unjudged")
	if !strings.Contains(ending.String(), "report: "+filepath.Join(out, "unjudged")) || !strings.Contains(ending.String(), again) {
		t.Errorf("the unjudged fault lacks its report or its command:\n%s", &ending)
	}
	if !strings.Contains(page.String(), again) {
		t.Error("the page lacks the command of the unjudged fault")
	}
}

func TestJournal_GoesOnAfterADiscardedRoundAndATornLine(t *testing.T) {
	var told []string
	first := world{ctrlC: startTime + 3*stepTime + time.Millisecond, change: oneCopy}
	first.changeList = func(o *checklist.Options) {
		o.Dropped = func(_ int, reason, _ string) { told = append(told, reason) }
	}
	folder := first.list(t)
	before := decisionsIn(t, folder)
	if len(told) != 1 || told[0] != before[0].Reason {
		t.Errorf("the user was told %q, and the journal has %+v", told, before)
	}
	path := filepath.Join(folder.Dir, campaignfolder.DecisionsFile)
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, append(text, `{"at":"20`...), 0o644); err != nil {
		t.Fatal(err)
	}
	world{}.call(t, folder)
	if h := wantList(t, folder, check.Pass, listed.Untried); h.AllRuns != h.Runs+1 {
		t.Errorf("the page counts %d runs, but %d are recorded and one was discarded", h.AllRuns, h.Runs)
	}
	all := decisionsIn(t, folder)
	if len(all) <= len(before) || !slices.Equal(all[:len(before)], before) {
		t.Fatalf("the journal had %+v, and now has %+v", before, all)
	}
	for _, d := range all[len(before):] {
		if d.Run <= before[0].Run {
			t.Fatalf("the number of the discarded run is used again: %+v", d)
		}
	}
	if _, err := os.Stat(filepath.Join(folder.Dir, "runs")); err == nil {
		t.Error("runs are kept, although nobody has asked for that")
	}
}

func TestJournal_HidesSecrets(t *testing.T) {
	const token = "s3cr3t-t0ken-4711"
	withSecrets := func(o *campaign.Options) {
		o.Repertoire.System.Secrets = map[string]string{"TOKEN": token, "ROUTE": "charges"}
	}
	folder := world{bugs: []bug{doubtAt("slow for "+token, charge)}, change: withSecrets}.list(t)
	text := fmt.Sprint(decisionsIn(t, folder))
	if strings.Contains(text, token) || strings.Contains(text, "charges") || !strings.Contains(text, "slow for XXX") {
		t.Errorf("the journal is %s", text)
	}
	var page strings.Builder
	err := wantList(t, folder, check.Unknown, listed.Unjudged, chargeLost).WritePage(&page)
	if err != nil || !strings.Contains(page.String(), "<code>in-doubt</code>") {
		t.Errorf("the fault with a secret in its name has no history: %v", err)
	}
}
