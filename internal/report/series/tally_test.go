package series

import (
	"slices"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

func TestRow_EachKnownFindingHasItsOwnCount(t *testing.T) {
	lost := runfolder.Warning{Check: runfolder.KnownWarning, Text: "a lost write"}
	stale := runfolder.Warning{Check: runfolder.KnownWarning, Text: "a stale read"}
	var row Row
	row.Add(runfolder.Result{Verdict: check.Pass, Seed: 7, Warnings: []runfolder.Warning{lost, {Check: "load", Text: "3 were slow"}}})
	row.Add(runfolder.Result{Verdict: check.Pass, Seed: 8, Warnings: []runfolder.Warning{lost, stale, {Check: "load", Text: "5 were slow"}}})
	var got []string
	for _, w := range row.Result().Warnings {
		got = append(got, w.Text)
	}
	want := []string{
		"in 2 of 2 runs, such as with seed 7: a lost write",
		"in 2 of 2 runs, such as with seed 7: 3 were slow",
		"in 1 of 2 runs, such as with seed 8: a stale read",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
