package campaign

import (
	"slices"
	"testing"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

func TestSummary_AFaultThatMeetsNothingIsNamedAndNoDoubt(t *testing.T) {
	kill, unread := check.Fault{Kind: "kill"}, check.Fault{Kind: "clock", MinEffect: map[string]float64{"readers": 1}}
	for name, c := range map[string]struct {
		inUnknownRun   check.Fault
		idle, unjudged int
	}{
		"it never has an effect":            {unread, 1, 0},
		"it has one only in an unknown run": {check.Fault{Kind: "clock"}, 0, 1},
		"it is bypassed":                    {check.Fault{Kind: "partition", Bypassed: true}, 2, 1},
	} {
		folder, err := campaignfolder.Create(t.TempDir(), campaignfolder.Manifest{System: "store", Seed: 1, Shard: 1, Shards: 1})
		if err != nil {
			t.Fatal(err)
		}
		for i, result := range []runfolder.Result{
			{Verdict: check.Pass, Faults: []check.Fault{kill, unread}}, {Verdict: check.Unknown, Faults: []check.Fault{c.inUnknownRun}},
		} {
			run := campaignfolder.Run{Number: i + 1}
			describe(&run, result)
			if err := folder.Add(run); err != nil {
				t.Fatal(err)
			}
		}
		if s, err := folder.Summary(); err != nil || len(s.Idle) != c.idle || len(s.Unjudged) != c.unjudged || slices.Contains(s.Idle, "kill") {
			t.Errorf("%s: %+v, %v", name, s, err)
		}
	}
}
