package huntpage

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"whitewater/internal/base/phrase"
	"whitewater/internal/hunt/checklist"
)

// listTable returns a line for each row of the checklist.
func (h *Hunt) listTable() (lines []string) {
	const widestSubject, mostNamed = 48, 5
	rows := h.listRows()
	placeWidth, subjectWidth := 0, 0
	for _, r := range rows {
		r.Subject = phrase.Cut(r.Subject, widestSubject)
		placeWidth = max(placeWidth, utf8.RuneCountInString(r.Place))
		subjectWidth = max(subjectWidth, utf8.RuneCountInString(r.Subject))
	}
	for _, r := range rows {
		var cells []string
		counted := map[checklist.Standing]int{}
		for _, c := range r.Cells {
			isPlain := c.Standing == checklist.Survived || c.Standing == checklist.Untried || c.Standing == checklist.LeftOut
			switch {
			case c.Standing == checklist.NotApplicable:
			case isPlain && r.Subject == checklist.OfConnections && len(r.Cells) > mostNamed:
				counted[c.Standing]++
			default:
				cells = append(cells, c.Look.Mark+" "+line(c.Fault))
			}
		}
		var counts []string
		for _, s := range []checklist.Standing{checklist.Survived, checklist.LeftOut, checklist.Untried} {
			if counted[s] > 0 {
				counts = append(counts, fmt.Sprint(lookOf(s).Mark, " ", counted[s]))
			}
		}
		cells = append(counts, cells...)
		if len(cells) > 0 {
			lines = append(lines, fmt.Sprintf("%-*s  %-*s  %s", placeWidth, r.Place, subjectWidth, r.Subject, strings.Join(cells, "   ")))
		}
	}
	return lines
}

// listFindings returns a paragraph for each fault that has one of some standings.
func (h *Hunt) listFindings(standings ...checklist.Standing) (lines []string) {
	cells := cut(h.cellsWith(standings...), maxPrinted)
	for _, c := range cells.Shown {
		lines = append(lines, "", c.Look.Mark+" "+line(c.Happened()), "  "+headline(c.Text))
		if c.Standing == checklist.Known {
			lines[len(lines)-1] += " (known)"
		}
		if c.Report != "" {
			lines = append(lines, "  report: "+c.Report)
		}
		if c.Again != "" {
			lines = append(lines, "  again:  "+c.Again)
		}
	}
	if cells.More > 0 {
		lines = append(lines, "… and "+count(cells.More, "more fault")+" on the page")
	}
	return lines
}
