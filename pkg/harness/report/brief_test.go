package report

import (
	"strings"
	"testing"

	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/check"
)

func TestTerminal_SaysEachThingOnce(t *testing.T) {
	late := check.Finding{Check: "timeline", Verdict: check.Fail, Summary: "no leader in time"}
	exit := check.Finding{Check: "node-exit", Verdict: check.Fail, Summary: "n1 exited by itself: panic: boom"}
	lost := check.Finding{Check: "durability", Verdict: check.Fail, Summary: "r0 is lost", Evidence: []string{"broken: x", "r0 is lost", "r1 is lost"}}
	for _, c := range []struct {
		story    string
		findings []check.Finding
		want     string
	}{
		{exit.Summary + ".", []check.Finding{late, exit}, "node-exit, timeline n1 exited by itself: panic: boom. again: x"},
		{"Two are gone.", []check.Finding{late, exit, lost}, "durability, timeline, node-exit Two are gone. r0 is lost n1 exited by itself: panic: boom again: x"},
	} {
		var b strings.Builder
		NewTerminal(&b, Style{}).Ended(runfolder.Result{
			Scenario: "s", Verdict: check.Fail, Summary: "timeline: no leader in time; …", Story: c.story, Findings: c.findings, Again: "x",
		})
		if got, want := oneLine(b.String()), "fail s 0.0s seed 0 "+c.want; got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}
