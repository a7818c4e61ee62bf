package campaignview

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"whitewater/internal/base/shell"
	"whitewater/internal/campaign/huntfolder"
	"whitewater/internal/check"
	"whitewater/internal/checklist/listpage"
	"whitewater/internal/report/brief"
	"whitewater/internal/runfolder"
)

// maxReasons limits the reasons for unknown runs in a terminal.
const maxReasons = 5

// WriteEnding prints each failure with its smallest scenario, and then one line about the whole hunt.
// If w is the hunt's [Line], the rows of a checklist that it has shown are not repeated.
func (h *Hunt) WriteEnding(w io.Writer) error {
	var lines []string
	add := func(label, text string) { lines = append(lines, fmt.Sprintf("%-7s %s", label, text)) }
	show := func(label string, g huntfolder.Group) {
		lines = append(lines, "")
		add(label, fmt.Sprintf("%s (%s)", brief.Headline(g.Text()), frequency(g)))
		if f := h.list().FindingOf(g); f != nil {
			for _, text := range f.LinesInHunt() {
				add("", text)
			}
		}
		if g.Excuse != "" {
			add("", "in doubt: it is unconfirmed because of "+brief.Line(g.Excuse)+", but recurred when its scenario was repeated")
		}
		if len(g.Also) > 0 {
			add("", "in the same run: "+brief.Line(strings.Join(g.Also, " | ")))
		}
		if g.Control != nil {
			add("", "control: "+brief.Line(g.Control.Summary))
		}
		for _, text := range h.exampleOf(g).lines() {
			add("", text)
		}
	}
	failed := h.Failures
	if h.isList() {
		failed = slices.DeleteFunc(slices.Clone(failed), func(g huntfolder.Group) bool {
			return h.list().FindingOf(g) != nil && (g.Control == nil || g.Control.Outcome == runfolder.NeedsFaults)
		})
		lines = h.list().Ending(tableOf(w))
	}
	for _, g := range brief.Cut(h.Instrumented, brief.MaxPrinted).Shown {
		show("unknown", g)
	}
	for _, g := range brief.Cut(h.InDoubt, brief.MaxPrinted).Shown {
		show("unknown", g)
	}
	failures := brief.Cut(failed, brief.MaxPrinted)
	for _, g := range failures.Shown {
		show("fail", g)
	}
	if failures.More > 0 {
		add("fail", "… and "+brief.Count(failures.More, "more cause"))
	}
	if h.Checklist != nil {
		lines = append(lines, h.list().WarningLines()...)
	}
	lines = append(lines, h.proposal()...)
	lines = append(lines, "")
	known := brief.Cut(h.Known, brief.MaxPrinted)
	for _, g := range known.Shown {
		add("known", fmt.Sprintf("%s (%s)", brief.Line(g.Text()), frequency(g)))
	}
	if known.More > 0 {
		add("known", "… and "+brief.Count(known.More, "more cause"))
	}
	reasons := brief.Cut(h.Unknowns, maxReasons)
	if h.isList() { // its runs are repeated, and a fault that stays unjudged has its own reason
		reasons = brief.List[huntfolder.Group]{}
	}
	for _, g := range reasons.Shown {
		add("why", reason(g))
	}
	if reasons.More > 0 {
		add("why", "… and "+brief.Count(reasons.More, "more reason"))
	}
	if missing := h.MissingText(h.Manifest); missing != "" && missing != h.Reason {
		add("missing", brief.Line(missing))
	}
	for _, text := range append(h.tallies(), h.remarks()...) {
		add("note", brief.Line(text))
	}
	warnings := brief.Cut(h.warnings(), maxWarnings)
	for _, w := range warnings.Shown {
		add("warning", w.Check+": "+w.Text)
		add("", w.When)
		if w.Report != "" {
			add("", "report: "+w.Report)
		}
	}
	if warnings.More > 0 {
		add("warning", "… and "+brief.Count(warnings.More, "more warning"))
	}
	for _, gap := range h.list().Gaps() {
		add("note", gap.String())
	}
	if h.Verdict == check.Unknown {
		add("unknown", h.headline())
	}
	lines = append(lines, fmt.Sprintf("%s; %s\n", h.totals(), h.PagePath()))
	for i := range lines[:len(lines)-1] {
		lines[i] = strings.TrimRight(shell.Visible(lines[i]), " ")
	}
	_, err := io.WriteString(w, strings.Join(lines, "\n"))
	return err
}

// tallies returns a line each about the properties and the requests, if there are any.
func (h *Hunt) tallies() (lines []string) {
	if len(h.Properties) > 0 {
		lines = append(lines, "properties: "+h.propertyCounts())
	}
	if len(h.Requests) > 0 && !h.Manifest.IsChecklist {
		lines = append(lines, h.requestCounts())
	}
	return lines
}

// reason says how many runs are unknown for one reason.
func reason(g huntfolder.Group) string {
	runs := brief.Count(g.Runs, "unknown run")
	if g.Unknown != "" {
		runs += ", " + brief.Line(g.Unknown)
	}
	return runs + ": " + brief.Line(g.Text())
}

// remarks returns the doubts that have no place of their own, and the notes.
func (h *Hunt) remarks() []string {
	doubts := slices.DeleteFunc(slices.Clone(h.Doubts), func(doubt string) bool { return doubt == h.Reason || doubt == h.MissingText(h.Manifest) })
	if h.Untraced != "" && h.Watched == 0 {
		doubts = append(doubts, "no function was held: "+h.Untraced)
	}
	return slices.Concat(doubts, h.list().Remarks(), h.Notes)
}

func (e *example) lines() []string {
	if e == nil {
		return []string{"no scenario was kept"}
	}
	lines := []string{e.Title + ": " + e.Size}
	const mostLines = 60 // a longer one has hardly been shrunk, and would push the finding out of view
	if e.Title == smallest && e.Lines() <= mostLines {
		for text := range strings.Lines(e.Text) {
			lines = append(lines, "    "+text)
		}
	}
	if e.Report != "" {
		lines = append(lines, "report: "+e.Report)
	}
	if e.Command != "" {
		lines = append(lines, "again:  "+e.Command)
	}
	return lines
}

// isList reports whether the hunt consists of its checklist.
func (h *Hunt) isList() bool { return h.Manifest.IsChecklist && h.Checklist != nil }

// seconds returns the length of the search, or of a checklist with its control runs and repeats.
func (h *Hunt) seconds() float64 {
	if h.isList() {
		return max(h.Seconds, h.Checklist.Seconds)
	}
	return h.Seconds
}

func (h *Hunt) totals() string {
	if h.isList() {
		return fmt.Sprintf("%s in %s: %s; %s, %s", brief.Count(h.Checklist.Size(), "fault"), brief.Duration(h.seconds()), h.list().Counts(),
			brief.Count(len(h.Failures), "finding"), brief.Count(h.warningCount(), "warning")+h.list().BlindCount())
	}
	text := fmt.Sprintf("%s in %s of search (%s passed, %s failed, %s unknown), %s", brief.Count(h.Runs, "run"), brief.Duration(h.Seconds),
		brief.Digits(h.Passed), brief.Digits(h.Failed), brief.Digits(h.Unknown), brief.Count(len(h.Failures), "distinct failure"))
	if len(h.InDoubt) > 0 {
		text += fmt.Sprintf(", %d in doubt", len(h.InDoubt))
	}
	if len(h.Known) > 0 {
		text += fmt.Sprintf(" and %d known", len(h.Known))
	}
	if n := h.warningCount(); n > 0 {
		text += "; " + brief.Count(n, "warning")
	}
	if h.Checklist != nil && h.Checklist.Size() > 0 {
		text += "; " + h.list().Share() + h.list().BlindCount()
	}
	return text
}

// Results returns the hunt in the form of scenarios' results: one for each distinct failure and each doubt that recurs, or else
// one for the whole hunt. The first has the warnings. A checklist has one for each fault before those.
func (h *Hunt) Results() []runfolder.Result {
	all := h.verdicts()
	all[0].Gaps = h.list().Gaps()
	return all
}

func (h *Hunt) verdicts() []runfolder.Result {
	whole := runfolder.Result{
		Scenario: "hunt " + h.name(), Verdict: h.Verdict, Summary: h.headline(), Story: h.headline() + ": " + h.totals(), Report: h.PagePath(),
		Seed: h.Manifest.Seed, Again: h.Manifest.Again, Started: h.Manifest.Started, Seconds: h.Seconds,
	}
	if !h.isList() {
		return h.resultsOf(whole, slices.Concat(h.Failures, h.InDoubt))
	}
	whole.Scenario = "checklist " + h.name()
	others := slices.DeleteFunc(slices.Concat(h.Failures, h.InDoubt), func(g huntfolder.Group) bool { return h.list().FindingOf(g) != nil })
	faults := h.list().Results(whole)
	isTold := func(r runfolder.Result) bool { return r.Verdict == h.Verdict }
	if len(others) == 0 && len(h.Warnings) == 0 && slices.ContainsFunc(faults, isTold) {
		return faults
	}
	return append(faults, h.resultsOf(whole, others)...)
}

// resultsOf returns one result for each of some groups, or else that of the whole hunt.
func (h *Hunt) resultsOf(whole runfolder.Result, groups []huntfolder.Group) []runfolder.Result {
	if len(groups) == 0 {
		if len(h.Instrumented) > 0 {
			whole.Findings = huntfolder.InDoubt(runfolder.Instruments, whole.Summary)
		}
		if len(h.Unknowns) > 0 && h.Unknowns[0].Excuse != "" && h.Verdict == check.Unknown {
			whole.Findings = huntfolder.InDoubt(h.Unknowns[0].Excuse, whole.Summary)
		}
		for _, g := range brief.Cut(h.Unknowns, maxReasons).Shown {
			whole.Story += "\n" + reason(g)
		}
		whole.Warnings = h.resultWarnings()
		return []runfolder.Result{whole}
	}
	var results []runfolder.Result
	for _, g := range groups {
		r := whole
		r.Scenario += ": " + brief.Line(g.Cause)
		r.Summary, r.Seconds = brief.Line(g.Text()), h.Seconds/float64(len(groups)) // build servers add the times up
		r.Story = fmt.Sprintf("%s (%s)", r.Summary, frequency(g))
		r.Control = g.Control
		if g.Excuse != "" {
			r.Verdict, r.Findings = check.Unknown, huntfolder.InDoubt(g.Excuse, r.Summary)
		}
		if e := h.exampleOf(g); e != nil {
			r.Story += "\n" + e.Title + ": " + e.Size
			r.Report, r.Again = cmp.Or(e.Report, r.Report), cmp.Or(e.Command, r.Again)
		}
		results = append(results, r)
	}
	results[0].Warnings = h.resultWarnings()
	return results
}

// tableOf returns the table of the rows that an output has shown.
func tableOf(w io.Writer) *listpage.Table {
	if live, isLive := w.(*Line); isLive {
		return live.table
	}
	return new(listpage.Table)
}
