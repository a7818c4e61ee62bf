package hunt

import (
	"testing"

	"whitewater/internal/campaign/campaignfolder"
)

func TestContinuation_OfAMergeHasNoShard(t *testing.T) {
	for again, want := range map[string]string{
		"harness checklist a.yaml --shard=2/3 '--suite=e2e --shard=2/3' --dir=two": "harness checklist a.yaml '--suite=e2e --shard=2/3' '--dir=all 3'",
		"harness checklist a.yaml '--dir=an earlier merge'":                        "harness checklist a.yaml '--dir=all 3'",
		"harness checklist a.yaml --on=slurm --jobs=3 --dir=big":                   "harness checklist a.yaml '--dir=all 3'",
		"": "",
	} {
		shard := &campaignfolder.Folder{Manifest: campaignfolder.Manifest{IsChecklist: true, Shard: 2, Shards: 3, Again: again}}
		if got := continuation([]*campaignfolder.Folder{shard}, "all 3"); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
