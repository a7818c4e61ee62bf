package main

import (
	"slices"
	"testing"
	"time"

	"whitewater/internal/hunt/checklist"
	"whitewater/internal/hunt/huntfolder"
)

func TestFiguresOf_CountPassesAndOpenFaults(t *testing.T) {
	list := &huntfolder.Checklist{Pass: 10}
	for _, s := range []checklist.Standing{checklist.Survived, checklist.Failed, checklist.Unjudged, checklist.Untried, checklist.NotApplicable} {
		list.Entries = append(list.Entries, checklist.Entry{Outcome: checklist.Outcome{Standing: s}})
	}
	want := []figure{
		{"the whole checklist", "fail after 200 s, the time of 20 passes of the suite"},
		{"its faults without a verdict", "2 of 4, 50 %"},
	}
	if got := figuresOf(list, ended{took: 200 * time.Second, code: 1}); !slices.Equal(got, want) {
		t.Errorf("got %v", got)
	}
}
