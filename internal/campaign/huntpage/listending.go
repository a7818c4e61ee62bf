package huntpage

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"whitewater/internal/base/phrase"
	"whitewater/internal/campaign/listed"
)

const (
	widestSubject = 48
	maxOthers     = 8 // faults below a finding in a terminal
)

// table lays out the rows of a checklist for a terminal, and remembers them.
type table struct {
	placeWidth, subjectWidth int
	printed                  map[[2]string]string // the last marks, by place and subject
}

// widen makes room for a row.
func (t *table) widen(r *listRow) {
	t.placeWidth = max(t.placeWidth, utf8.RuneCountInString(r.Place))
	t.subjectWidth = max(t.subjectWidth, utf8.RuneCountInString(phrase.Cut(r.Subject, widestSubject)))
}

// add returns a line for each row, unless it is empty or was added with the same marks before.
func (t *table) add(rows ...*listRow) (lines []string) {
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

// paragraphs returns a paragraph for each finding. Only its first line is not indented.
func paragraphs(all []finding) (lines []string) {
	findings := cut(all, maxPrinted)
	for _, f := range findings.Shown {
		lines = append(lines, "", f.Look.Mark+" "+line(f.Happened()))
		if facts := f.Facts(); facts != "" {
			lines = append(lines, "  "+facts)
		}
		lines = append(lines, "  "+headline(f.Text)+f.Remark())
		for _, text := range f.otherLines() {
			lines = append(lines, "  "+text)
		}
		if f.Report != "" {
			lines = append(lines, "  report: "+f.Report)
		}
		if f.Again != "" {
			lines = append(lines, "  again:  "+f.Again)
		}
	}
	if findings.More > 0 {
		lines = append(lines, "… and "+count(findings.More, "more fault")+" on the page")
	}
	return lines
}

// otherLines lists the other faults of a finding.
func (f finding) otherLines() (lines []string) {
	const indent = "        "
	others := cut(f.Others, maxOthers)
	label := "also:   "
	for _, o := range others.Shown {
		lines = append(lines, label+o.Look.Mark+" "+line(o.Happened())+o.Remark())
		if o.Message != "" {
			lines = append(lines, indent+"  "+line(o.Message))
		}
		label = indent
	}
	if others.More > 0 {
		lines = append(lines, indent+"… and "+count(others.More, "more fault")+" on the page")
	}
	return lines
}

// linesInHunt returns what a finding adds to the paragraph of a hunt's failure.
func (f finding) linesInHunt() []string {
	lines := []string{"its only fault: " + line(f.Happened())}
	if facts := f.Facts(); facts != "" {
		lines = append(lines, facts)
	}
	return append(lines, f.otherLines()...)
}
