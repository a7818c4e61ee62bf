package page

import (
	"slices"
	"testing"

	"whitewater/internal/report/view"
)

func TestNewTable_MarksNoLargeTie(t *testing.T) {
	for _, c := range []struct{ peaks, want []int }{
		{peaks: []int{8, 9, 8}, want: []int{1}},
		{peaks: []int{9, 9, 8}, want: []int{0, 1}},
		{peaks: []int{9, 9, 9, 8}},
		{peaks: []int{9, 9}},
	} {
		var entries []Entry
		for _, peak := range c.peaks {
			entries = append(entries, Entry{figures: view.Figures{HeartbeatPeak: peak}})
		}
		var marked []int
		for _, r := range newTable(entries).rows {
			if r.Cells[0].IsWorst {
				marked = append(marked, r.Number)
			}
		}
		if !slices.Equal(marked, c.want) {
			t.Errorf("of the peaks %v, the rows %v are marked, want %v", c.peaks, marked, c.want)
		}
	}
}

func TestNewTable_HasNoCommitsForAScenarioWithoutWrites(t *testing.T) {
	rows := newTable([]Entry{{figures: view.Figures{HeartbeatPeak: 9}}, {figures: view.Figures{HeartbeatPeak: 9, Committed: 5}}}).rows
	if c := rows[0].Cells[1]; c.Column.ID != "commits" || c.IsKnown || c.IsWorst {
		t.Errorf("the cell of %s is known: %v, and marked: %v", c.Column.ID, c.IsKnown, c.IsWorst)
	}
}
