package terminal

import (
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/report/view"
	"whitewater/internal/runfolder"
)

// causes returns the findings that have the verdict of a run that did not pass.
func causes(r runfolder.Result) []check.Finding {
	return slices.DeleteFunc(slices.Clone(r.Findings), func(f check.Finding) bool { return r.Verdict == check.Pass || f.Verdict != r.Verdict })
}

// headline returns the end of a run's row: the names of the checks that decided, or else the summary.
func headline(r runfolder.Result) string {
	all := causes(r)
	if !r.Listed || len(all) == 0 {
		return r.Summary
	}
	names := []string{all[leading(r, all)].Check}
	for _, f := range all {
		if !slices.Contains(names, f.Check) {
			names = append(names, f.Check)
		}
	}
	text := strings.Join(names, ", ")
	if r.Try > 1 {
		text += fmt.Sprintf(", on try %d", r.Try)
	}
	return text
}

// leading returns the index of the finding that the story is about.
func leading(r runfolder.Result, causes []check.Finding) int {
	if i := view.Leading(causes); i >= 0 {
		return i
	}
	return max(0, slices.IndexFunc(causes, func(f check.Finding) bool { return strings.Contains(r.Story, f.Summary) }))
}

// brief returns what the terminal says about a run that did not pass: one sentence, the smallest evidence for it, why nodes exited, and
// where the rest is.
func brief(r runfolder.Result) []string {
	var lines []string
	all := causes(r)
	if r.Story != "" && (r.Listed || !strings.Contains(r.Story, r.Summary)) {
		lines = append(lines, r.Story)
	}
	add := func(indent, text string) {
		said := strings.ToLower(oneLine(strings.Join(append(lines, headline(r)), " ")))
		if !strings.Contains(said, strings.ToLower(oneLine(text))) {
			lines = append(lines, indent+text)
		}
	}
	if len(all) > 0 {
		f := all[leading(r, all)]
		if len(lines) == 0 {
			add("", f.Summary)
		}
		for _, e := range smallest(f) {
			add("  ", e)
		}
		if r.Model != "" {
			for _, e := range firstFailure(f) {
				add("  ", strings.TrimSpace(e))
			}
		}
	}
	for _, f := range r.Findings {
		if f.Check != "node-exit" {
			continue
		}
		add("  ", f.Summary)
		if f.Verdict == check.Pass { // the summary only counts the allowed exits, but their errors may explain the failure
			for _, e := range f.Evidence[:min(len(f.Evidence), maxEvidence)] {
				add("    ", e)
			}
		}
	}
	if len(all) > 0 && r.Verdict == check.Fail {
		f := all[leading(r, all)]
		lines = slices.Concat(lines, lostFiles(r, f), fileTable(view.ChangedFiles(r, f)))
	}
	if r.Interrupted && r.Verdict == check.Fail {
		lines = append(lines, "The run was interrupted, and is judged only as far as it got.")
	}
	if len(r.Notes) > 0 && len(r.Messages) > 0 { // the nodes of a lab write no events, so their messages are the evidence
		lines = append(lines, "messages before the first failure:")
		for _, m := range r.Messages {
			lines = append(lines, "    "+m)
		}
	}
	return append(lines, whereTo(r)...)
}

// fileTable returns the first changes of files as a table.
func fileTable(files []view.ChangedFile) []string {
	if len(files) == 0 {
		return nil
	}
	var text strings.Builder
	table := tabwriter.NewWriter(&text, 0, 0, 1, ' ', 0)
	for _, f := range files[:min(len(files), maxEvidence)] {
		fmt.Fprintf(table, "  power loss at %.1f s:\t%s\t%s:\t%s\n", f.At.Seconds(), f.Node, oneLine(f.File), oneLine(f.Change))
	}
	_ = table.Flush() // a Builder has no errors
	if more := len(files) - maxEvidence; more > 0 {
		fmt.Fprintf(&text, "  … %s in the report\n", plural.Count(more, "more loss"))
	}
	return strings.Split(strings.TrimSuffix(text.String(), "\n"), "\n")
}

// lostFiles returns the details of the failpoints and power losses before a failure came to light. In older folders, these list the files.
// If that is more than a few lines, it begins with the
// first power loss after the failure began, such as the one that took a write. Without one, it shows the last lines.
func lostFiles(r runfolder.Result, failure check.Finding) (lines []string) {
	before := 0 // lines of power losses before the failure began
	for _, f := range r.Faults {
		what := map[string]string{check.FaultPower: "power loss", check.FaultFailpoint: "failpoint"}[f.Kind]
		if seen := max(failure.When, failure.Seen); what != "" && (seen == 0 || f.From <= seen || len(lines) == 0) {
			for _, lost := range f.OtherDetails() {
				lines = append(lines, fmt.Sprintf("  %s at %.1f s: %s", what, time.Duration(f.From-r.Start).Seconds(), lost))
			}
			if failure.When == 0 || f.From <= failure.When {
				before = len(lines)
			}
		}
	}
	if more := len(lines) - maxEvidence; more > 0 {
		return append(lines[min(before, more):][:maxEvidence], fmt.Sprintf("  … %s in the report", plural.Count(more, "more loss")))
	}
	return lines
}

// smallest returns the evidence for one failure. Evidence lists further failures of the same kind, which the report has; only the lines of
// a contradiction belong together.
func smallest(f check.Finding) []string {
	lines := []string{f.Summary}
	if f.Cycle != nil {
		lines = append(lines, "the shortest cycle, "+f.Cycle.Anomaly+":")
		for i, edge := range f.Cycle.Edges {
			if i == maxEvidence {
				return append(lines, "  … more in the report")
			}
			lines = append(lines, "  "+edge.Text)
		}
	}
	if f.Verdict == check.Fail && f.Check == "linearizability" {
		evidence := f.Failures()
		if lines = append(lines, evidence[slices.Index(evidence, f.Summary)+1:]...); len(lines) > maxEvidence {
			return append(lines[:maxEvidence], "… more in the report")
		}
	}
	return lines
}

// firstFailure returns the indented lines of evidence that follow the first one.
func firstFailure(f check.Finding) (lines []string) {
	for i := 1; i < len(f.Evidence) && strings.HasPrefix(f.Evidence[i], " "); i++ {
		if len(lines) == 2*maxEvidence {
			return append(lines, "  … more in the report")
		}
		lines = append(lines, f.Evidence[i])
	}
	return lines
}

// whereTo says where the report of a run is, and how to run it again.
func whereTo(r runfolder.Result) (lines []string) {
	if r.Control != nil {
		lines = append(lines, "control: "+oneLine(r.Control.Summary))
	}
	switch {
	case r.Report != "":
		lines = append(lines, "report: "+r.Report)
	case r.Folder != "": // a run that was interrupted before it began has none
		lines = append(lines, "folder: "+r.Folder)
	}
	return append(lines, "again:  "+r.Again)
}
