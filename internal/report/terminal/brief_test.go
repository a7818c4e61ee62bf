package terminal

import (
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

func TestTerminal_SaysEachThingOnce(t *testing.T) {
	late := check.Finding{Check: "timeline", Verdict: check.Fail, Summary: "no leader in time"}
	exit := check.Finding{Check: "node-exit", Verdict: check.Fail, Summary: "n1 exited by itself: panic: boom"}
	allowed := check.Finding{Check: "node-exit", Verdict: check.Pass, Summary: "restarts: n1 3", Evidence: []string{"n1: bad sequence"}}
	lost := check.Finding{Check: "durability", Verdict: check.Fail, Summary: "r0 is lost", Evidence: []string{"broken: x", "r0 is lost", "r1 is lost"}}
	for _, c := range []struct {
		story    string
		findings []check.Finding
		want     string
	}{
		{exit.Summary + ".", []check.Finding{late, exit}, "node-exit, timeline n1 exited by itself: panic: boom. again: x"},
		{"r0 is lost.", []check.Finding{allowed, lost}, "durability r0 is lost. restarts: n1 3 n1: bad sequence again: x"},
		{"Two are gone.", []check.Finding{late, exit, lost}, "durability, timeline, node-exit Two are gone. r0 is lost n1 exited by itself: panic: boom again: x"},
	} {
		var b strings.Builder
		NewTerminal(&b, Style{}).Ended(runfolder.Result{
			Scenario: "s", Verdict: check.Fail, Summary: "timeline: no leader in time; …", Listed: true, Story: c.story, Findings: c.findings, Again: "x",
		})
		if got, want := oneLine(b.String()), "fail s 0.0s seed 0 "+c.want; got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

func TestLostFiles_ShowsThePowerLossThatExplainsTheFailure(t *testing.T) {
	var r runfolder.Result
	for i := range int64(26) {
		r.Faults = append(r.Faults, check.Fault{Kind: check.FaultPower, From: 10 * (i + 1), Details: []string{string(rune('a' + i))}})
	}
	lostWrite := lostFiles(r, check.Finding{When: 25, Seen: 300})
	if len(lostWrite) != maxEvidence+1 || !strings.HasSuffix(lostWrite[0], ": c") {
		t.Errorf("a write before the third power loss is lost: %q", lostWrite)
	}
	exit := lostFiles(r, check.Finding{When: 300})
	if len(exit) != maxEvidence+1 || !strings.HasSuffix(exit[maxEvidence-1], ": z") {
		t.Errorf("a node exits after the last power loss: %q", exit)
	}
}
