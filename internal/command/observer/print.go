package observer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"

	"whitewater/internal/base/plural"
	"whitewater/internal/base/shell"
	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

// nodeTable shows each node as it was at the end.
func nodeTable(seen *observation) string {
	rows := [][]string{{"NODE", "ROLE", "TERM", "LEADER", "COMMIT"}}
	for _, n := range seen.nodes {
		series := seen.final(n.name)
		if n.isStranger {
			rows = append(rows, []string{n.name, "other cluster", "-", "-", "-"})
			continue
		}
		if n.err != nil || series == nil {
			rows = append(rows, []string{n.name, "no answer", "-", "-", "-"})
			continue
		}
		rows = append(rows, []string{
			n.name,
			observe.State(series, roleMetric, "role"),
			fmt.Sprintf("%.0f", series[termMetric]),
			cmp.Or(observe.State(series, leaderMetric, "leader"), "-"),
			fmt.Sprintf("%.0f", series[commitMetric]),
		})
	}
	return table(rows)
}

func findingTable(findings []check.Finding) string {
	var rows [][]string
	for _, f := range findings {
		rows = append(rows, []string{string(f.Verdict), f.Check, cmp.Or(f.Measured, f.Summary)})
		for _, note := range f.Notes {
			rows = append(rows, []string{"warning", f.Check, note})
		}
	}
	return table(rows)
}

func table(rows [][]string) string {
	var text strings.Builder
	w := tabwriter.NewWriter(&text, 0, 0, 2, ' ', 0)
	for _, row := range rows {
		var cells []string
		for _, cell := range row {
			cells = append(cells, shell.Visible(cell))
		}
		fmt.Fprintln(w, strings.Join(cells, "\t"))
	}
	w.Flush()
	return text.String()
}

// conclusion returns the verdict with the checks that have caused it. A pass names what it does not cover.
func conclusion(findings []check.Finding) string {
	checksWith := func(verdict check.Verdict) string {
		var names []string
		for _, f := range findings {
			if f.Verdict == verdict {
				names = append(names, f.Check)
			}
		}
		return strings.Join(slices.Compact(names), ", ")
	}
	if verdict := check.Worst(findings); verdict != check.Pass {
		return fmt.Sprintf("verdict: %s (%s)", verdict, checksWith(verdict))
	}
	text := "verdict: pass"
	if unseen := checksWith(check.NotObserved); unseen != "" {
		text += fmt.Sprintf(" (not observed: %s)", unseen)
	}
	warnings := 0
	for _, f := range findings {
		warnings += len(f.Notes)
	}
	if warnings > 0 {
		text += ", with " + plural.Count(warnings, "warning")
	}
	return text
}

// cause returns the innermost part of a request's error, such as "connection refused".
func cause(message string) string {
	parts := strings.Split(message, ": ")
	return strings.Replace(parts[len(parts)-1], "context deadline exceeded", "timeout after "+patience.String(), 1)
}
