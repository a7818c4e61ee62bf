package terminal

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

// Summary prints the last lines of a run: its warnings, the scenarios that did not pass, its [Totals], and the count of each verdict.
// The argument "where" is the path of the run's folder or report.
func (t *Terminal) Summary(results []runfolder.Result, where string, took time.Duration) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.erase()
	t.print(t.parts.end())
	names := map[check.Verdict][]string{}
	neverBegan := 0
	for _, r := range results {
		if runfolder.NeverBegan(r) {
			neverBegan++
		} else {
			names[r.Verdict] = append(names[r.Verdict], oneLine(r.Name()))
		}
	}
	t.printParagraph(notObservedLines(results))
	t.printParagraph(WarningLines(results...))
	if len(results) > 1 && !t.style.Brief {
		t.printParagraph(notPassedLines(names))
		t.printParagraph(totalLines(results))
	}
	if neverBegan > 0 {
		t.printParagraph([]string{fmt.Sprintf("interrupted; %d not run, and counted as unknown", neverBegan)})
	}
	t.printLastLine(len(names[check.Pass]), len(names[check.Fail]), len(names[check.Unknown])+neverBegan, took, where)
}

func (t *Terminal) printLastLine(passed, failed, unknown int, took time.Duration, where string) {
	skipped := ""
	if t.skipped > 0 {
		skipped = fmt.Sprintf(", %d skipped", t.skipped)
	}
	t.print(fmt.Sprintf("\n%d passed, %d failed, %d unknown%s in %.1fs; %s\n", passed, failed, unknown, skipped, took.Seconds(), where))
}

func (t *Terminal) printParagraph(lines []string) {
	if len(lines) > 0 {
		t.print("\n" + strings.Join(lines, "\n") + "\n")
	}
}

func notObservedLines(results []runfolder.Result) (lines []string) {
	missing := notObserved(results)
	for _, reason := range slices.Sorted(maps.Keys(missing)) {
		lines = append(lines, "not observed, because "+reason+": "+strings.Join(missing[reason], ", "))
	}
	return lines
}

// notPassedLines names the scenarios that did not pass. In a long run, their results have left the screen.
func notPassedLines(names map[check.Verdict][]string) (lines []string) {
	if failed := names[check.Fail]; len(failed) > 0 {
		lines = append(lines, "these failed: "+strings.Join(failed, ", "))
	}
	if unknown := names[check.Unknown]; len(unknown) > 0 {
		lines = append(lines, "these are unknown: "+strings.Join(unknown, ", "))
	}
	return lines
}

func totalLines(results []runfolder.Result) (lines []string) {
	for _, total := range Totals(results) {
		lines = append(lines, fmt.Sprintf("%-18s %s", total.Name+":", total.Text))
	}
	return lines
}
