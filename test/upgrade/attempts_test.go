package upgrade

import (
	"testing"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
	"whitewater/internal/trial/known"
)

// This release was the first to make attempts. Its files are like those of checklist_test.go, for a suite of test/zoo/till.
func TestStored_ChecklistWithAttempts(t *testing.T) {
	const folder, lateCharge = "testdata/8fa93188/", "api → pay: connections: late reply at a write"
	testHunt(t, folder+"hunt.zip", chargedTwice, 1, "found")
	testHunt(t, folder+"checklist.zip", "command: suite-during-faults, after "+lateCharge, 2, "found")

	accepted, err := known.Read(folder + "known.yaml")
	must(t, err)
	for archive, want := range map[string]struct {
		verdict  check.Verdict
		standing listed.Standing
	}{"checklist.zip": {check.Fail, listed.Failed}, "checklist-known.zip": {check.Pass, listed.Known}} {
		stored, err := campaignfolder.Open(unpack(t, folder+archive))
		must(t, err)
		summary, err := stored.Summary()
		must(t, err)
		standings := map[string]listed.Standing{}
		for _, e := range summary.Checklist.Entries {
			standings[e.Name()] = e.Standing
		}
		equal(t, "verdict", summary.Verdict, want.verdict)
		equal(t, "standings", standings, map[string]listed.Standing{
			lateCharge: want.standing, lostCharge: listed.Survived, "clients → api: POST /tickets: reply lost": listed.Survived,
		})
		if want.verdict == check.Fail {
			equal(t, "the file covers the stored finding", accepted.Covers(summary.Unlisted), true)
		}
	}
}
