package campaignview

import (
	"strings"
	"testing"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/check"
)

func TestPage_FunctionsOfAllShards(t *testing.T) {
	var shards []*campaignfolder.Folder
	for i, functions := range []campaignfolder.Functions{
		{Untraced: "ptrace is forbidden"},
		{New: campaignfolder.Coverage{"wal": {"wal.Save": true, "wal.Cut": false, "<b>Repair": false}}},
		{New: campaignfolder.Coverage{"wal": {"wal.Save": false, "wal.Cut": true, "<b>Repair": false}}},
	} {
		shards = append(shards, must(campaignfolder.Create(t.TempDir(), campaignfolder.Manifest{System: "etcd", Seed: 7, Shard: i + 1, Shards: 3})))
		if err := shards[i].Add(campaignfolder.Run{Number: i + 1, Verdict: check.Pass, Functions: &functions}); err != nil {
			t.Fatal(err)
		}
	}
	page, _ := render(t, must(Read(must(campaignfolder.Merge(t.TempDir(), shards, "")))))
	for _, want := range []string{"2 of 3 functions in the 2 runs", `wal <small>1 of 3</small></summary><ul class="names"><li>&lt;b&gt;Repair</li></ul>`} {
		if !strings.Contains(page, want) {
			t.Errorf("the page lacks %q", want)
		}
	}
	if _, ending := render(t, must(Read(shards[0]))); !strings.Contains(ending, "ptrace is forbidden") {
		t.Errorf("the ending is %q", ending)
	}
}
