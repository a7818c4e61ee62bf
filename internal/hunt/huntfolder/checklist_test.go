package huntfolder

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"whitewater/internal/hunt/checklist"
	"whitewater/internal/trial/known"
)

func TestAccepted_FailedFaultsAreProposedAndReopened(t *testing.T) {
	for standing, isOpen := range map[checklist.Standing]bool{checklist.Failed: true, checklist.Warned: false} {
		entry := checklist.Entry{
			Item:     checklist.Item{Fault: "closed"},
			Outcome:  checklist.Outcome{Standing: standing, Sightings: []known.Sighting{{Failed: "test_total", Faults: []string{"closed"}}}},
			Attempts: []checklist.Attempt{{Nth: 1, Standing: standing}},
			Skipped:  3,
		}
		f := shard(t, 1, 1)
		if err := f.SaveChecklist(Checklist{Entries: []checklist.Entry{entry}}); err != nil {
			t.Fatal(err)
		}
		if proposed := must(f.Summary()).Unlisted; (len(proposed) == 1) != isOpen {
			t.Errorf("%s: proposed %v", standing, proposed)
		}
		if err := f.SetAccepted(known.List{{Fault: "closed", Failed: "test_total"}}, true); err != nil {
			t.Fatal(err)
		}
		if isOpen {
			entry = checklist.Entry{Item: entry.Item}
		}
		if diff := cmp.Diff(entry, must(f.Checklist()).Entries[0]); diff != "" {
			t.Errorf("%s: %s", standing, diff)
		}
	}
}

func TestDoubtsOfList_SayWhyItIsEmpty(t *testing.T) {
	for want, c := range map[string]struct {
		without []string
		entries []checklist.Entry
	}{
		"the system file spares": {},
		"that --faults allows":   {without: []string{"kill"}},
		"anything to act on":     {entries: []checklist.Entry{{Outcome: checklist.Outcome{Standing: checklist.NotApplicable}}}},
	} {
		s := Summary{Checklist: &Checklist{Entries: c.entries}}
		got := s.doubtsOfList(Manifest{OnlyList: true, Shards: 1, Without: c.without})
		if len(got) != 1 || !strings.Contains(got[0], want) {
			t.Errorf("%q lacks %q", got, want)
		}
	}
}
