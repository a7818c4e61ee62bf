package listpage

import (
	"slices"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/report/brief"
)

// maxOthers limits the faults below a finding in a terminal.
const maxOthers = 8

// Ending returns the rows of the checklist that a table still lacks, and the findings.
func (l *List) Ending(shown *Table) []string {
	rows := shown.add(l.rows()...)
	if len(rows) > 0 {
		rows = slices.Insert(rows, 0, "")
	}
	return slices.Concat(rows, paragraphs(l.findings(listed.Known)), paragraphs(l.unjudged()), paragraphs(l.findings(listed.Failed)))
}

// WarningLines returns the paragraphs of the warnings, and the section about hidden faults.
func (l *List) WarningLines() []string {
	return append(paragraphs(l.Warned()), l.hiddenLines()...)
}

// paragraphs returns a paragraph for each finding. Only its first line is not indented.
func paragraphs(all []Finding) (lines []string) {
	findings := brief.Cut(all, brief.MaxPrinted)
	for _, f := range findings.Shown {
		lines = append(lines, "", f.Look.Mark+" "+brief.Line(f.Happened()))
		if facts := f.Facts(); facts != "" {
			lines = append(lines, "  "+facts)
		}
		lines = append(lines, "  "+brief.Headline(f.Text)+f.Remark())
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
		lines = append(lines, "… and "+brief.Count(findings.More, "more fault")+" on the page")
	}
	return lines
}

// otherLines lists the other faults of a finding.
func (f Finding) otherLines() (lines []string) {
	const indent = "        "
	others := brief.Cut(f.Others, maxOthers)
	label := "also:   "
	for _, o := range others.Shown {
		lines = append(lines, label+o.Look.Mark+" "+brief.Line(o.Happened())+o.Remark())
		if o.Message != "" {
			lines = append(lines, indent+"  "+brief.Line(o.Message))
		}
		label = indent
	}
	if others.More > 0 {
		lines = append(lines, indent+"… and "+brief.Count(others.More, "more fault")+" on the page")
	}
	return lines
}

// LinesInHunt returns what a finding adds to the paragraph of a hunt's failure.
func (f Finding) LinesInHunt() []string {
	lines := []string{"its only fault: " + brief.Line(f.Happened())}
	if facts := f.Facts(); facts != "" {
		lines = append(lines, facts)
	}
	return append(lines, f.otherLines()...)
}
