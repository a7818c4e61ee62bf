package upgrade

import (
	"path/filepath"
	"testing"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
	"whitewater/internal/trial/known"
)

// The release has tried the lost replies of examples/shop. checklist.zip is that folder, without pages and nodes' data.
// known.yaml is the entry that it printed, and checklist-known.zip is a second list, which ran with that file.
const (
	lostCharge   = "api → pay: POST /charges: reply lost"
	lostOrder    = "clients → api: POST /orders: reply lost"
	chargedTwice = "command: finally_charged_once, after " + lostCharge
)

func TestStored_Checklist(t *testing.T) {
	const archive = "testdata/a388caaa/checklist.zip"
	testHunt(t, archive, chargedTwice, 2, "found")

	stored, err := campaignfolder.Open(unpack(t, archive))
	must(t, err)
	merged, err := campaignfolder.Merge(filepath.Join(t.TempDir(), "merged"), []*campaignfolder.Folder{stored}, "")
	must(t, err)
	wantChecklist(t, stored, check.Fail, listed.Failed)
	wantChecklist(t, merged, check.Fail, listed.Failed)
}

func TestStored_KnownFindings(t *testing.T) {
	accepted, err := known.Read("testdata/a388caaa/known.yaml")
	must(t, err)

	failed, err := campaignfolder.Open(unpack(t, "testdata/a388caaa/checklist.zip"))
	must(t, err)
	summary, err := failed.Summary()
	must(t, err)
	equal(t, "the file covers the stored finding", accepted.Covers(summary.Unlisted), true)

	passed, err := campaignfolder.Open(unpack(t, "testdata/a388caaa/checklist-known.zip"))
	must(t, err)
	equal(t, "accepted findings", passed.Manifest.Accepted, accepted)
	must(t, passed.SetAccepted(accepted, true)) // as when the list is continued
	wantChecklist(t, passed, check.Pass, listed.Known)
}

func wantChecklist(t *testing.T, folder *campaignfolder.Folder, verdict check.Verdict, ofCharge listed.Standing) {
	t.Helper()
	summary, err := folder.Summary()
	must(t, err)
	equal(t, "verdict", summary.Verdict, verdict)
	if summary.Checklist == nil {
		t.Fatal("the folder has no checklist")
	}
	standings := map[string]listed.Standing{}
	for _, e := range summary.Checklist.Entries {
		standings[e.Name()] = e.Standing
	}
	equal(t, "standings", standings, map[string]listed.Standing{lostCharge: ofCharge, lostOrder: listed.Survived})
}
