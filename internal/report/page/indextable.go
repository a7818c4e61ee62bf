package page

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/report/view"
)

// column is a figure by which the table of an [Index] can be sorted. The worst comes first.
type column struct {
	ID      string
	Heading string
	Worst   string // the word for its worst value; "": none is marked

	// badness orders the entries. It is 0 if an entry lacks the figure, or if its value is not worth a mark.
	badness func(Entry) float64
	isKnown func(Entry) bool
}

func allColumns() []column {
	hasChurn := func(e Entry) bool { return e.figures.Churn != nil }
	return []column{
		{
			ID: "heartbeats", Heading: "Peak heartbeats a second", Worst: "highest",
			isKnown: func(e Entry) bool { return e.figures.HeartbeatPeak > 0 },
			badness: func(e Entry) float64 { return float64(e.figures.HeartbeatPeak) },
		},
		{
			ID: "commits", Heading: "Commits", Worst: "fewest",
			isKnown: func(e Entry) bool { return e.figures.Committed > 0 },
			badness: func(e Entry) float64 { return 1 / float64(1+e.figures.Committed) },
		},
		{
			ID: "churn", Heading: "Election churn", Worst: "most", isKnown: hasChurn,
			badness: func(e Entry) float64 { return float64(e.figures.Churn.Elections()) },
		},
		{
			ID: "leaderless", Heading: "Longest without a leader", Worst: "longest", isKnown: hasChurn,
			badness: func(e Entry) float64 { return float64(e.figures.Churn.Leaderless) },
		},
		{
			ID: "writegap", Heading: "Longest without a write", Worst: "longest",
			isKnown: func(e Entry) bool { return e.figures.WriteGap > 0 },
			badness: func(e Entry) float64 { return float64(e.figures.WriteGap) },
		},
		{
			ID: "took", Heading: "Took",
			isKnown: func(e Entry) bool { return !e.neverBegan },
			badness: func(e Entry) float64 { return e.Seconds },
		},
	}
}

func (c column) of(e Entry) float64 {
	if !c.isKnown(e) {
		return 0
	}
	return c.badness(e)
}

// table has the rows of an index, and the columns for which some row has a value.
type table struct {
	Columns         []column
	HasDescriptions bool
	HasStrips       bool
	HasLeaders      bool   // in a strip
	rows            []*row // by name
}

// row is an entry, as the template needs it.
type row struct {
	Entry
	Number  int
	Does    string
	Outcome string // "": it is what the reader expects
	Figures view.Figures
	Strip   *strip
	Cells   []cell
}

// cell is a row's place in a column.
type cell struct {
	Column  column
	IsKnown bool
	IsWorst bool
	rank    int
}

func newTable(entries []Entry) *table {
	t := &table{}
	for i, e := range entries {
		r := &row{Entry: e, Number: i, Does: e.description, Figures: e.figures, Strip: e.strip}
		if sectionOf(e) != passedSection || e.description == "" {
			r.Outcome = cmp.Or(e.Story, e.Summary)
		}
		t.HasDescriptions = t.HasDescriptions || e.description != ""
		t.HasStrips = t.HasStrips || e.strip != nil
		t.HasLeaders = t.HasLeaders || (e.strip != nil && e.strip.KnowsLeaders)
		t.rows = append(t.rows, r)
	}
	for _, c := range allColumns() {
		if slices.ContainsFunc(entries, c.isKnown) {
			t.add(c)
		}
	}
	return t
}

// add ranks the rows by a column. Scenarios that expect a failure have a worst of their own, so that they do not hide that of the others.
func (t *table) add(c column) {
	t.Columns = append(t.Columns, c)
	ranked := slices.SortedStableFunc(slices.Values(t.rows), func(a, b *row) int { return cmp.Compare(c.of(b.Entry), c.of(a.Entry)) })
	marked := slices.Concat(c.standingOut(ranked, false), c.standingOut(ranked, true))
	for rank, r := range ranked {
		r.Cells = append(r.Cells, cell{Column: c, IsKnown: c.isKnown(r.Entry), IsWorst: slices.Contains(marked, r), rank: rank})
	}
}

// largestMarkedTie is the most rows that can share a mark.
const largestMarkedTie = 2

// standingOut returns the worst of the ranked rows that expect a failure, or of those that do not. It returns none if many or all of
// them share the worst value, because a mark would then tell the reader nothing.
func (c column) standingOut(ranked []*row, expectsFailure bool) []*row {
	group := slices.DeleteFunc(slices.Clone(ranked), func(r *row) bool { return r.expectsFailure != expectsFailure || !c.isKnown(r.Entry) })
	tied := slices.IndexFunc(group, func(r *row) bool { return c.of(r.Entry) < c.of(group[0].Entry) })
	if c.Worst == "" || tied < 0 || tied > largestMarkedTie {
		return nil
	}
	return group[:tied]
}

// Width returns the number of cells in a row.
func (t *table) Width() int {
	const nameAndWords = 2
	if t.HasStrips {
		return nameAndWords + len(t.Columns) + 1
	}
	return nameAndWords + len(t.Columns)
}

// rules returns the style that sorts and filters the table by its radio buttons, so that it needs no script.
func (t *table) rules(sections []section) string {
	var css strings.Builder
	for _, c := range t.Columns {
		fmt.Fprintf(&css, "form:has(#by-%[1]s:checked) tr { order: var(--%[1]s, -1); }\n", c.ID)
	}
	for _, s := range sections {
		fmt.Fprintf(&css, "form:has(#only-%[1]s:checked) tbody:not(#%[1]s) { display: none; }\n", s.ID)
	}
	for _, r := range t.rows {
		fmt.Fprintf(&css, "#row%d {", r.Number)
		for _, c := range r.Cells {
			fmt.Fprintf(&css, " --%s: %d;", c.Column.ID, c.rank)
		}
		css.WriteString(" }\n")
	}
	return css.String()
}
