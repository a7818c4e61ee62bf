package sweep

import (
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
	"time"

	"whitewater/internal/check"
)

// WriteTable writes one row for each point.
func WriteTable(w io.Writer, settings []Setting, points []Point) error {
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	row := func(cells ...string) { fmt.Fprintln(table, strings.Join(cells, "\t")) }
	head := []string{"scenario"}
	for _, s := range settings {
		head = append(head, s.Flag)
	}
	row(append(head, "heartbeats", "elections", "no commits", "write p50", "write p99", "verdict")...)
	for _, p := range points {
		cells := append([]string{p.Scenario}, p.Values...)
		if m := p.Measured; m != nil {
			cells = append(cells, Heartbeats(m), fmt.Sprint(m.Elections), Round(m.Leaderless), Round(m.Median), Round(m.P99))
		} else {
			cells = append(cells, "-", "-", "-", "-", "-")
		}
		verdict := string(p.Verdict)
		if p.Verdict != check.Pass {
			verdict += ": " + shorten(p.Summary)
		}
		row(append(cells, verdict)...)
	}
	return table.Flush() // also returns the error of an earlier write
}

// Heartbeats formats the peak of heartbeats for a table, as in "9/s". It returns "-" if the nodes did not report one.
func Heartbeats(m *Measured) string {
	if m.Heartbeats == 0 {
		return "-"
	}
	return fmt.Sprintf("%d/s", m.Heartbeats)
}

// Round formats a duration for a table, as in "1.5 s", "120 ms" or "2.3 ms".
func Round(d time.Duration) string {
	switch {
	case d >= time.Second:
		return fmt.Sprintf("%.1f s", d.Seconds())
	case d >= 10*time.Millisecond || d == 0:
		return fmt.Sprintf("%d ms", d.Milliseconds())
	}
	return fmt.Sprintf("%.1f ms", float64(d)/float64(time.Millisecond))
}

// shorten returns the beginning of a summary, so that a row stays one line.
func shorten(s string) string {
	const most = 110
	if runes := []rune(s); len(runes) > most {
		return string(runes[:most-1]) + "…"
	}
	return s
}
