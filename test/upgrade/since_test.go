package upgrade

import (
	"testing"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
)

// This release was the first to write since.json. Its checklist.zip is a list of examples/shop, like that of checklist_test.go.
func TestStored_Since(t *testing.T) {
	const archive = "testdata/dbe66992/checklist.zip"
	testHunt(t, archive, chargedTwice, 2, "found")

	stored, err := campaignfolder.Open(unpack(t, archive))
	must(t, err)
	wantChecklist(t, stored, check.Fail, listed.Failed)
	remembered, err := campaignfolder.ReadMemory(stored.Dir, "shop")
	must(t, err)
	summary, err := stored.Summary()
	must(t, err)
	for _, e := range summary.Checklist.Entries {
		past := remembered.Recall(e.Fault, remembered.Suite).Pasts[0]
		equal(t, "the remembered standing of "+e.Name(), past.Standing, e.Standing)
		equal(t, e.Name()+" has changed", past.IsChanged, false)
	}
}
