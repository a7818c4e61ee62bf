package listpage

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	"whitewater/internal/base/phrase"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/report/brief"
)

const widestSubject = 48

// Table lays out the rows of a checklist for a terminal, and remembers them.
type Table struct {
	mu                       sync.Mutex
	placeWidth, subjectWidth int
	printed                  map[[2]string]string // the last marks, by place and subject
}

// NewLiveTable returns a table whose later rows are not known yet. Its columns begin with widths that fit most.
func NewLiveTable() *Table { return &Table{placeWidth: 18, subjectWidth: 40} }

// Add returns the line of a row if it is new or has changed. The entries must have the same place and subject.
func (t *Table) Add(entries []listed.Result) []string {
	row := &listRow{Place: brief.Line(entries[0].Place), Subject: brief.Line(entries[0].Subject)}
	for _, e := range entries {
		row.Cells = append(row.Cells, listCell{Result: e, Look: lookAt(e)})
	}
	return t.add(row)
}

// widen makes room for a row.
func (t *Table) widen(r *listRow) {
	t.placeWidth = max(t.placeWidth, utf8.RuneCountInString(r.Place))
	t.subjectWidth = max(t.subjectWidth, utf8.RuneCountInString(phrase.Cut(r.Subject, widestSubject)))
}

// add returns a line for each row, unless it is empty or was added with the same marks before.
func (t *Table) add(rows ...*listRow) (lines []string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.printed == nil {
		t.printed = map[[2]string]string{}
	}
	for _, r := range rows {
		t.widen(r)
	}
	for _, r := range rows {
		name := [2]string{r.Place, r.Subject}
		marks := r.marks()
		if marks == t.printed[name] {
			continue
		}
		t.printed[name] = marks
		lines = append(lines, fmt.Sprintf("%-*s  %-*s  %s", t.placeWidth, r.Place, t.subjectWidth, phrase.Cut(r.Subject, widestSubject), marks))
	}
	return lines
}

// marks returns the faults of a row with their marks. Of the many faults of a link, it only counts the plain ones.
func (r *listRow) marks() string {
	const mostNamed = 5
	isLong := r.Subject == listed.OfConnections && len(r.Cells) > mostNamed
	var named []string
	var plain []look
	counted := map[look]int{}
	for _, c := range r.Cells {
		isPlain := slices.Contains([]listed.Standing{listed.Survived, listed.LeftOut, listed.Untried}, c.Standing) && c.share() == ""
		switch {
		case c.Standing == listed.NotApplicable:
		case isLong && isPlain:
			if counted[c.Look] == 0 {
				plain = append(plain, c.Look)
			}
			counted[c.Look]++
		default:
			named = append(named, c.Look.Mark+" "+c.Label())
		}
	}
	slices.SortStableFunc(plain, func(a, b look) int { return strings.Compare(b.Class, a.Class) }) // the ticks first
	var counts []string
	for _, l := range plain {
		counts = append(counts, fmt.Sprint(l.Mark, " ", counted[l], l.day()))
	}
	return strings.Join(append(counts, named...), "   ")
}
