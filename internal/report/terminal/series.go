package terminal

import (
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/base/shell"
	"whitewater/internal/check"
	"whitewater/internal/report/series"
	"whitewater/internal/runfolder"
)

// Series shows scenarios that run many times. A run that passes gets no line of its own. It is safe for concurrent use.
type Series struct {
	t *Terminal

	// The terminal's lock guards these fields.
	loggedAt    time.Time // when plain text last got the counts
	loggedTenth int       // how many tenths of the runs had finished then
}

// NewSeries prints the first line of a series. Each run needs its own name in [Terminal.Started] and [Terminal.Progress].
func NewSeries(t *Terminal, tally series.Tally, parallel int, seed uint64) *Series {
	t.mu.Lock()
	defer t.mu.Unlock()
	total := tally.Total()
	t.counts = total.String()
	t.print(fmt.Sprintf("%d runs of %s, %d at a time, from seed %d\n", total.Planned, plural.Count(len(tally), "scenario"), min(parallel, total.Planned), seed))
	return &Series{t: t, loggedAt: time.Now()}
}

// Drop removes a run, or a try of it, from those that are running.
func (s *Series) Drop(name string) {
	s.t.mu.Lock()
	defer s.t.mu.Unlock()
	s.t.running = slices.DeleteFunc(s.t.running, func(l line) bool { return l.name == name })
	s.t.watchSilence()
}

// Ended shows the counts after a run. A run that did not pass gets a line, and details if it is the first of its kind.
func (s *Series) Ended(r runfolder.Result, isNewKind bool, total series.Counts) {
	t := s.t
	t.mu.Lock()
	defer t.mu.Unlock()
	t.erase()
	switch {
	case isNewKind:
		t.print(t.resultText(r))
	case r.Verdict != check.Pass:
		t.print(t.verdictLine(r) + "\n")
	}
	t.counts = total.String()
	if t.style.Live {
		t.draw(true)
		return
	}
	tenth := 10 * total.Finished() / max(1, total.Planned)
	isDue := tenth > s.loggedTenth || time.Since(s.loggedAt) >= LogInterval
	if isDue && total.Unfinished() > 0 {
		t.print("        (" + t.counts + ")\n")
		s.loggedAt = time.Now()
		s.loggedTenth = tenth
	}
}

// Summary prints the table of a series, an example of each kind of run that did not pass, and the count of each verdict.
// The argument "where" is the path of the index.
func (s *Series) Summary(tally series.Tally, where string, took time.Duration) {
	t := s.t
	t.mu.Lock()
	defer t.mu.Unlock()
	t.erase()
	total := tally.Total()
	t.printParagraph(WarningLines(tally.Results()...))
	t.printParagraph(seriesTable(tally))
	for _, row := range tally {
		for _, kind := range row.Kinds {
			t.printParagraph(kindLines(row, kind))
		}
	}
	var remarks []string
	if total.Retried > 0 {
		remarks = append(remarks, plural.Count(total.Retried, "run")+" passed only after an unknown try; --tries 1 counts such tries, and keeps their folders")
	}
	if total.Unfinished() > 0 {
		remarks = append(remarks, fmt.Sprintf("stopped early; %d of %d runs not finished, and counted as unknown", total.Unfinished(), total.Planned))
	}
	t.printParagraph(remarks)
	t.printLastLine(total.Passed, total.Failed, total.Unknown+total.Unfinished(), took, where)
}

func seriesTable(tally series.Tally) []string {
	var text strings.Builder
	table := tabwriter.NewWriter(&text, 0, 0, 2, ' ', 0)
	isStopped := tally.Total().Unfinished() > 0
	fmt.Fprint(table, "scenario\t  runs\t")
	if isStopped {
		fmt.Fprint(table, "not finished\t")
	}
	fmt.Fprintln(table, "passed\tunknown\tfailed\tfailures by check")
	for _, row := range tally {
		var failures []string
		for _, kind := range row.Kinds {
			if kind.Verdict == check.Fail {
				failures = append(failures, fmt.Sprint(oneLine(kind.Cause), " ", kind.Runs))
			}
		}
		fmt.Fprintf(table, "%s\t%6d\t", oneLine(row.Scenario.Name()), row.Planned)
		if isStopped {
			fmt.Fprintf(table, "%12d\t", row.Unfinished())
		}
		fmt.Fprintf(table, "%6d\t%7d\t%6d\t%s\n", row.Passed, row.Unknown, row.Failed, strings.Join(failures, ", "))
	}
	_ = table.Flush() // a Builder has no errors
	var lines []string
	for line := range strings.Lines(text.String()) {
		lines = append(lines, strings.TrimRight(line, " \n"))
	}
	return lines
}

func kindLines(row *series.Row, kind series.Kind) []string {
	lines := []string{oneLine(row.Scenario.Name() + ": " + kind.String()), "      " + oneLine(kind.Story)}
	for _, line := range kind.Example() {
		lines = append(lines, "      "+shell.Visible(line))
	}
	return lines
}
