package page

import (
	_ "embed" // the template
	"fmt"
	"html/template"
	"io"
	"slices"
	"strings"
	"time"

	"whitewater/internal/report/sweep"
)

//go:embed sweep.html
var sweepHTML string

var sweepTemplate = template.Must(template.New("sweep").Funcs(functions).Funcs(template.FuncMap{
	"round":      sweep.Round,
	"heartbeats": sweep.Heartbeats,
	"colour":     func(i int) string { return fmt.Sprintf("colour%d", 1+i%colours) },
}).Parse(sweepHTML))

// Sweep is a comparison of settings.
type Sweep struct {
	Command  string // the command that repeats the sweep
	Seed     uint64
	Started  time.Time
	Took     time.Duration
	Settings []sweep.Setting
	Points   []sweep.Point
}

// compared holds the charts and results of one scenario on the page of a sweep.
type compared struct {
	Scenario string
	Charts   []chart
	Points   []sweep.Point
}

// WriteSweep writes the comparison of settings, with charts that need no script. The values of the first setting are on the x axis, and
// each combination of the others is a line.
func WriteSweep(w io.Writer, s Sweep) error {
	lines := sweep.Combinations(s.Settings[1:])
	var legend []string
	for _, values := range lines {
		var words []string
		for i, value := range values {
			words = append(words, s.Settings[i+1].Flag+" "+value)
		}
		legend = append(legend, strings.Join(words, ", "))
	}
	var scenarios []*compared
	for _, p := range s.Points {
		i := slices.IndexFunc(scenarios, func(c *compared) bool { return c.Scenario == p.Scenario })
		if i < 0 {
			i = len(scenarios)
			scenarios = append(scenarios, &compared{Scenario: p.Scenario})
		}
		scenarios[i].Points = append(scenarios[i].Points, p)
	}
	for _, c := range scenarios {
		for _, m := range metrics {
			c.Charts = append(c.Charts, newChart(m, s.Settings[0].Values, lines, c.Points))
		}
	}
	return sweepTemplate.Execute(w, map[string]any{
		"Sweep": s, "Scenarios": scenarios, "Legend": legend, "Style": template.CSS(styleCSS), "StyleHash": hash(styleCSS),
	})
}
