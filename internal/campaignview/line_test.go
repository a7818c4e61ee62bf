package campaignview

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/internal/campaign"
	"whitewater/internal/campaign/findings"
	"whitewater/internal/report/terminal"
)

func TestLine_SaysWhatTheHuntDoes(t *testing.T) {
	for want, p := range map[string]campaign.Progress{
		"1m0s left; 7 runs, 1 unknown; 0 distinct failures\n":                     {Left: time.Minute, Runs: 7, Unknown: 1},
		"2 of 9 faults at requests tried; repeating 1 run to confirm a failure\n": {UnderWay: 1, InDoubt: 1, Aims: 9, Tried: 2, Rest: time.Hour},
		"; waiting for 2 runs to end\n":                                           {UnderWay: 2},
		"; shrinking, at 3 faults now: crash: no log\n":                           {Progress: findings.Progress{Shrinking: "crash: no\x1b\nlog", Faults: 3}},
		"; up to ten runs count how often it fails with 1 fault: lost\n":          {Progress: findings.Progress{Shrinking: "lost", Faults: 1, Measuring: true}},
	} {
		synctest.Test(t, func(t *testing.T) {
			var out strings.Builder
			stop := NewLine(&out, terminal.Style{}, false).Follow(func() campaign.Progress { return p })
			<-time.After(time.Minute + time.Second)
			stop()
			if !strings.HasSuffix(out.String(), want) {
				t.Errorf("the line is %q, want the ending %q", out.String(), want)
			}
		})
	}
}

func TestLine_SaysWhyARoundIsDiscarded(t *testing.T) {
	var out strings.Builder
	line := NewLine(&out, terminal.Style{}, true)
	line.Dropped(12, "the checkpoint gave no verdict", "api said:\x1b\nno log")
	line.Dropped(1, "the run was stopped", "")
	const want = "discarding a round of 12 faults, because the checkpoint gave no verdict: api said: no log\n" +
		"discarding a round of 1 fault, because the run was stopped\n"
	if out.String() != want {
		t.Errorf("the lines are %q, want %q", out.String(), want)
	}
}
