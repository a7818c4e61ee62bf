package terminal

import (
	"fmt"

	"whitewater/internal/runfolder"
)

// mostWarnings is how many warnings of one scenario a terminal shows.
const mostWarnings = 8

// WarningLines returns a line for each warning. With several results, it names the scenario.
func WarningLines(results ...runfolder.Result) (lines []string) {
	for _, r := range results {
		start := "warning: "
		if len(results) > 1 {
			start += oneLine(r.Name()) + ": "
		}
		for _, w := range r.Warnings[:min(len(r.Warnings), mostWarnings)] {
			lines = append(lines, start+oneLine(w.String()))
		}
		if more := len(r.Warnings) - mostWarnings; more > 0 {
			lines = append(lines, fmt.Sprintf("%s… %d more in the report", start, more))
		}
	}
	return lines
}

// Warnings prints the warnings of a result that no [Terminal.Summary] follows.
func (t *Terminal) Warnings(r runfolder.Result) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, line := range WarningLines(r) {
		t.print(line + "\n")
	}
}
