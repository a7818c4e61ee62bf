package main

import (
	"slices"
	"testing"
	"time"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/listed"
)

func TestFiguresOf_CountPassesAndOpenFaults(t *testing.T) {
	list := &campaignfolder.Checklist{Pass: 10}
	for _, s := range []listed.Standing{listed.Survived, listed.Failed, listed.Unjudged, listed.Untried, listed.NotApplicable} {
		list.Entries = append(list.Entries, listed.Result{Standing: s})
	}
	want := []figure{
		{"the whole checklist", "fail after 200 s, the time of 20 passes of the suite"},
		{"its faults without a verdict", "2 of 4, 50 %"},
	}
	if got := figuresOf(list, ended{took: 200 * time.Second, code: 1}); !slices.Equal(got, want) {
		t.Errorf("got %v", got)
	}
}
