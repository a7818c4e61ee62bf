package campaignview

import (
	"fmt"
	"math"
	"strings"

	"whitewater/internal/campaign/huntfolder"
)

// The edges of a plot, in the units of the viewBox in page.html.
const (
	plotLeft, plotRight = 46, 290
	plotTop, plotBottom = 10, 130
)

// chart is a count that rises over the time of the search.
type chart struct {
	Title  string
	Colour int
	Total  int
	Last   float64 // seconds until it last rose
	Path   string
}

// charts returns a chart for each kind of thing that runs have reached.
func (h *Hunt) charts() (all []chart) {
	for i, kind := range []struct {
		title string
		of    func(huntfolder.Total) int
	}{
		{"States of the cluster", func(t huntfolder.Total) int { return t.States }},
		{"Kinds of lines in the output", func(t huntfolder.Total) int { return t.Lines }},
		{"Points: calls on files", func(t huntfolder.Total) int { return t.Points }},
	} {
		if len(h.Growth) > 0 && kind.of(h.Growth[len(h.Growth)-1]) > 0 {
			c := h.draw(kind.of)
			c.Title, c.Colour = kind.title, i+1
			all = append(all, c)
		}
	}
	return all
}

// draw makes at most one step for each unit of the plot's width.
func (h *Hunt) draw(of func(huntfolder.Total) int) chart {
	var c chart
	var columns [plotRight - plotLeft + 1]int // the count at each x where it rises
	for _, t := range h.Growth {
		if of(t) > c.Total {
			c.Total, c.Last = of(t), t.At
			columns[int(math.Round(max(t.At, 0)/max(h.Seconds, 0.001)*(plotRight-plotLeft)))] = c.Total
		}
	}
	var path strings.Builder
	fmt.Fprintf(&path, "M%d %d", plotLeft, plotBottom)
	for x, n := range columns {
		if n > 0 {
			fmt.Fprintf(&path, "H%dV%.1f", plotLeft+x, plotBottom-float64(n)/float64(c.Total)*(plotBottom-plotTop))
		}
	}
	c.Path = fmt.Sprintf("%sH%d", &path, plotRight)
	return c
}
