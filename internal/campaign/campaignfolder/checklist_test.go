package campaignfolder

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/trial/known"
)

func TestAccepted_FailedFaultsAreProposedAndReopened(t *testing.T) {
	for standing, isOpen := range map[listed.Standing]bool{listed.Failed: true, listed.Warned: false} {
		entry := listed.Result{
			Fault:    listed.Fault{Title: "closed"},
			Standing: standing, Sightings: []known.Sighting{{Failed: "test_total", Faults: []string{"closed"}}},
			Attempts: []listed.Attempt{{Nth: 1, Standing: standing}},
			Skipped:  3,
		}
		f := shard(t, 1, 1)
		if err := f.SaveChecklist(Checklist{Entries: []listed.Result{entry}}); err != nil {
			t.Fatal(err)
		}
		if proposed := must(f.Summary()).Unlisted; (len(proposed) == 1) != isOpen {
			t.Errorf("%s: proposed %v", standing, proposed)
		}
		if err := f.SetAccepted(known.List{{Fault: "closed", Failed: "test_total"}}, true); err != nil {
			t.Fatal(err)
		}
		if isOpen {
			entry = listed.Result{Fault: entry.Fault}
		}
		if diff := cmp.Diff(entry, must(f.Checklist()).Entries[0]); diff != "" {
			t.Errorf("%s: %s", standing, diff)
		}
	}
}

func TestDoubtsOfList_SayWhyItIsEmpty(t *testing.T) {
	for want, c := range map[string]struct {
		without []string
		entries []listed.Result
	}{
		"the system file spares": {},
		"that --faults allows":   {without: []string{"kill"}},
		"anything to act on":     {entries: []listed.Result{{Standing: listed.NotApplicable}}},
	} {
		s := Summary{Checklist: &Checklist{Entries: c.entries}}
		got := s.doubtsOfList(Manifest{IsChecklist: true, Shards: 1, Without: c.without})
		if len(got) != 1 || !strings.Contains(got[0], want) {
			t.Errorf("%q lacks %q", got, want)
		}
	}
}
