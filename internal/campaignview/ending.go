package campaignview

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"whitewater/internal/base/shell"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/check"
	"whitewater/internal/checklist/listpage"
	"whitewater/internal/report/brief"
	"whitewater/internal/runfolder"
)

// maxReasons limits the reasons for unknown runs in a terminal.
const maxReasons = 5

// WriteEnding prints each failure with its smallest scenario, and then one line about the whole hunt.
// If w is the hunt's [Line], the rows of a checklist that it has shown are not repeated.
func (v *View) WriteEnding(w io.Writer) error {
	var lines []string
	add := func(label, text string) { lines = append(lines, fmt.Sprintf("%-7s %s", label, text)) }
	show := func(label string, g campaignfolder.Group) {
		lines = append(lines, "")
		add(label, fmt.Sprintf("%s (%s)", brief.Headline(g.Text()), frequency(g)))
		if f := v.list().FindingOf(g); f != nil {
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
		for _, text := range v.exampleOf(g).lines() {
			add("", text)
		}
	}
	failed := v.Failures
	if v.isList() {
		failed = slices.DeleteFunc(slices.Clone(failed), func(g campaignfolder.Group) bool {
			return v.list().FindingOf(g) != nil && (g.Control == nil || g.Control.Outcome == runfolder.NeedsFaults)
		})
		lines = v.list().Ending(tableOf(w))
	}
	for _, g := range brief.Cut(v.Instrumented, brief.MaxPrinted).Shown {
		show("unknown", g)
	}
	for _, g := range brief.Cut(v.InDoubt, brief.MaxPrinted).Shown {
		show("unknown", g)
	}
	failures := brief.Cut(failed, brief.MaxPrinted)
	for _, g := range failures.Shown {
		show("fail", g)
	}
	if failures.More > 0 {
		add("fail", "… and "+brief.Count(failures.More, "more cause"))
	}
	if v.Checklist != nil {
		lines = append(lines, v.list().WarningLines()...)
	}
	lines = append(lines, v.proposal()...)
	lines = append(lines, "")
	known := brief.Cut(v.Known, brief.MaxPrinted)
	for _, g := range known.Shown {
		add("known", fmt.Sprintf("%s (%s)", brief.Line(g.Text()), frequency(g)))
	}
	if known.More > 0 {
		add("known", "… and "+brief.Count(known.More, "more cause"))
	}
	reasons := brief.Cut(v.Unknowns, maxReasons)
	if v.isList() { // its runs are repeated, and a fault that stays unjudged has its own reason
		reasons = brief.List[campaignfolder.Group]{}
	}
	for _, g := range reasons.Shown {
		add("why", reason(g))
	}
	if reasons.More > 0 {
		add("why", "… and "+brief.Count(reasons.More, "more reason"))
	}
	if missing := v.MissingText(v.Manifest); missing != "" && missing != v.Reason {
		add("missing", brief.Line(missing))
	}
	for _, text := range append(v.tallies(), v.remarks()...) {
		add("note", brief.Line(text))
	}
	warnings := brief.Cut(v.warnings(), maxWarnings)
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
	for _, gap := range v.list().Gaps() {
		add("note", gap.String())
	}
	if v.Verdict == check.Unknown {
		add("unknown", v.headline())
	}
	lines = append(lines, fmt.Sprintf("%s; %s\n", v.totals(), v.PagePath()))
	for i := range lines[:len(lines)-1] {
		lines[i] = strings.TrimRight(shell.Visible(lines[i]), " ")
	}
	_, err := io.WriteString(w, strings.Join(lines, "\n"))
	return err
}

// tallies returns a line each about the properties and the requests, if there are any.
func (v *View) tallies() (lines []string) {
	if len(v.Properties) > 0 {
		lines = append(lines, "properties: "+v.propertyCounts())
	}
	if len(v.Requests) > 0 && !v.Manifest.IsChecklist {
		lines = append(lines, v.requestCounts())
	}
	return lines
}

// reason says how many runs are unknown for one reason.
func reason(g campaignfolder.Group) string {
	runs := brief.Count(g.Runs, "unknown run")
	if g.Unknown != "" {
		runs += ", " + brief.Line(g.Unknown)
	}
	return runs + ": " + brief.Line(g.Text())
}

// remarks returns the doubts that have no place of their own, and the notes.
func (v *View) remarks() []string {
	doubts := slices.DeleteFunc(slices.Clone(v.Doubts), func(doubt string) bool { return doubt == v.Reason || doubt == v.MissingText(v.Manifest) })
	if v.Untraced != "" && v.Watched == 0 {
		doubts = append(doubts, "no function was held: "+v.Untraced)
	}
	return slices.Concat(doubts, v.list().Remarks(), v.Notes)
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
func (v *View) isList() bool { return v.Manifest.IsChecklist && v.Checklist != nil }

// seconds returns the length of the search, or of a checklist with its control runs and repeats.
func (v *View) seconds() float64 {
	if v.isList() {
		return max(v.Seconds, v.Checklist.Seconds)
	}
	return v.Seconds
}

func (v *View) totals() string {
	if v.isList() {
		return fmt.Sprintf("%s in %s: %s; %s, %s", brief.Count(v.Checklist.Size(), "fault"), brief.Duration(v.seconds()), v.list().Counts(),
			brief.Count(len(v.Failures), "finding"), brief.Count(v.warningCount(), "warning")+v.list().BlindCount())
	}
	text := fmt.Sprintf("%s in %s of search (%s passed, %s failed, %s unknown), %s", brief.Count(v.Runs, "run"), brief.Duration(v.Seconds),
		brief.Digits(v.Passed), brief.Digits(v.Failed), brief.Digits(v.Unknown), brief.Count(len(v.Failures), "distinct failure"))
	if len(v.InDoubt) > 0 {
		text += fmt.Sprintf(", %d in doubt", len(v.InDoubt))
	}
	if len(v.Known) > 0 {
		text += fmt.Sprintf(" and %d known", len(v.Known))
	}
	if n := v.warningCount(); n > 0 {
		text += "; " + brief.Count(n, "warning")
	}
	if v.Checklist != nil && v.Checklist.Size() > 0 {
		text += "; " + v.list().Share() + v.list().BlindCount()
	}
	return text
}

// Results returns the hunt in the form of scenarios' results: one for each distinct failure and each doubt that recurs, or else
// one for the whole hunt. The first has the warnings. A checklist has one for each fault before those.
func (v *View) Results() []runfolder.Result {
	all := v.verdicts()
	all[0].Gaps = v.list().Gaps()
	return all
}

func (v *View) verdicts() []runfolder.Result {
	whole := runfolder.Result{
		Scenario: "hunt " + v.name(), Verdict: v.Verdict, Summary: v.headline(), Story: v.headline() + ": " + v.totals(), Report: v.PagePath(),
		Seed: v.Manifest.Seed, Again: v.Manifest.Again, Started: v.Manifest.Started, Seconds: v.Seconds,
	}
	if !v.isList() {
		return v.resultsOf(whole, slices.Concat(v.Failures, v.InDoubt))
	}
	whole.Scenario = "checklist " + v.name()
	others := slices.DeleteFunc(slices.Concat(v.Failures, v.InDoubt), func(g campaignfolder.Group) bool { return v.list().FindingOf(g) != nil })
	faults := v.list().Results(whole)
	isTold := func(r runfolder.Result) bool { return r.Verdict == v.Verdict }
	if len(others) == 0 && len(v.Warnings) == 0 && slices.ContainsFunc(faults, isTold) {
		return faults
	}
	return append(faults, v.resultsOf(whole, others)...)
}

// resultsOf returns one result for each of some groups, or else that of the whole hunt.
func (v *View) resultsOf(whole runfolder.Result, groups []campaignfolder.Group) []runfolder.Result {
	if len(groups) == 0 {
		if len(v.Instrumented) > 0 {
			whole.Findings = campaignfolder.InDoubt(runfolder.Instruments, whole.Summary)
		}
		if len(v.Unknowns) > 0 && v.Unknowns[0].Excuse != "" && v.Verdict == check.Unknown {
			whole.Findings = campaignfolder.InDoubt(v.Unknowns[0].Excuse, whole.Summary)
		}
		for _, g := range brief.Cut(v.Unknowns, maxReasons).Shown {
			whole.Story += "\n" + reason(g)
		}
		whole.Warnings = v.resultWarnings()
		return []runfolder.Result{whole}
	}
	var results []runfolder.Result
	for _, g := range groups {
		r := whole
		r.Scenario += ": " + brief.Line(g.Cause)
		r.Summary, r.Seconds = brief.Line(g.Text()), v.Seconds/float64(len(groups)) // build servers add the times up
		r.Story = fmt.Sprintf("%s (%s)", r.Summary, frequency(g))
		r.Control = g.Control
		if g.Excuse != "" {
			r.Verdict, r.Findings = check.Unknown, campaignfolder.InDoubt(g.Excuse, r.Summary)
		}
		if e := v.exampleOf(g); e != nil {
			r.Story += "\n" + e.Title + ": " + e.Size
			r.Report, r.Again = cmp.Or(e.Report, r.Report), cmp.Or(e.Command, r.Again)
		}
		results = append(results, r)
	}
	results[0].Warnings = v.resultWarnings()
	return results
}

// tableOf returns the table of the rows that an output has shown.
func tableOf(w io.Writer) *listpage.Table {
	if live, isLive := w.(*Line); isLive {
		return live.table
	}
	return new(listpage.Table)
}
