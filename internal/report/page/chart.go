package page

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"whitewater/internal/report/sweep"
)

// metric is a number that a chart of a sweep shows.
type metric struct {
	title string
	of    func(*sweep.Measured) float64
	text  func(float64) string
	top   float64 // top of the y axis if all values are 0
}

var metrics = []metric{
	{"Elections after the first", func(m *sweep.Measured) float64 { return float64(m.Elections) }, func(v float64) string { return fmt.Sprintf("%.0f", v) }, 2},
	{"Time without commits before elections", func(m *sweep.Measured) float64 { return float64(m.Leaderless) }, duration, 2 * float64(time.Second)},
	{"Median latency of a write", func(m *sweep.Measured) float64 { return float64(m.Median) }, duration, 2 * float64(time.Second)},
	{"99th percentile latency of a write", func(m *sweep.Measured) float64 { return float64(m.P99) }, duration, 2 * float64(time.Second)},
}

func duration(v float64) string { return sweep.Round(time.Duration(v)) }

// colours is the number of colours for lines in style.css.
const colours = 9

// Coordinates in a chart, in the units of the viewBox in sweep.html. On a phone, a unit is about a pixel.
const (
	plotLeft, plotRight = 56, 325
	plotTop, plotBottom = 12, 160
	labelsBottom        = 180
	gapToNumbers        = 8
)

// chart holds the coordinates and texts of a line chart, for drawing it as SVG.
type chart struct {
	Title  string
	Grid   []mark // lines with a number at the left
	Labels []mark // below the x axis
	Lines  []line
}

type mark struct {
	X, Y float64
	Text string
}

type line struct {
	Colour int
	Path   string
	Dots   []mark
}

// newChart draws a metric. x has the values of the first setting. Each element of lines is one combination of the other settings. A run
// that did not take place leaves a gap in its line.
func newChart(m metric, x []string, lines [][]string, points []sweep.Point) chart {
	c := chart{Title: m.title}
	highest := 0.0
	for _, p := range points {
		if p.Measured != nil {
			highest = max(highest, m.of(p.Measured))
		}
	}
	top := m.top
	if highest > 0 {
		top = roundUp(highest)
	}
	height := func(v float64) float64 { return plotBottom - v/top*(plotBottom-plotTop) }
	for _, v := range []float64{0, top / 2, top} {
		c.Grid = append(c.Grid, mark{plotLeft - gapToNumbers, height(v), m.text(v)})
	}
	place := func(i int) float64 {
		return plotLeft + (float64(i)+0.5)*(plotRight-plotLeft)/float64(len(x))
	}
	for i, value := range x {
		c.Labels = append(c.Labels, mark{place(i), labelsBottom, value})
	}
	for number, others := range lines {
		l := line{Colour: 1 + number%colours}
		var path strings.Builder
		command := "M"
		for i, value := range x {
			values := append([]string{value}, others...)
			at := slices.IndexFunc(points, func(p sweep.Point) bool { return slices.Equal(p.Values, values) })
			if at < 0 || points[at].Measured == nil {
				command = "M"
				continue
			}
			v := m.of(points[at].Measured)
			l.Dots = append(l.Dots, mark{place(i), height(v), strings.Join(values, ", ") + ": " + m.text(v)})
			fmt.Fprintf(&path, "%s%.1f %.1f", command, place(i), height(v))
			command = "L"
		}
		l.Path = path.String()
		c.Lines = append(c.Lines, l)
	}
	return c
}

// roundUp rounds a positive number up to 2, 4 or 10 times a power of ten, so that half of it is a round number, too.
func roundUp(v float64) float64 {
	power := math.Pow(10, math.Floor(math.Log10(v)))
	for _, step := range []float64{2, 4, 10} {
		if v <= step*power {
			return step * power
		}
	}
	return 20 * power
}
