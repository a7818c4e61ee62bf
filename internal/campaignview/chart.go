package campaignview

import (
	"fmt"
	"math"
	"strings"

	"whitewater/internal/campaign/campaignfolder"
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
func (v *View) charts() (all []chart) {
	for i, kind := range []struct {
		title string
		of    func(campaignfolder.Total) int
	}{
		{"States of the cluster", func(t campaignfolder.Total) int { return t.States }},
		{"Kinds of lines in the output", func(t campaignfolder.Total) int { return t.Lines }},
		{"Points: calls on files", func(t campaignfolder.Total) int { return t.Points }},
	} {
		if len(v.Growth) > 0 && kind.of(v.Growth[len(v.Growth)-1]) > 0 {
			c := v.draw(kind.of)
			c.Title, c.Colour = kind.title, i+1
			all = append(all, c)
		}
	}
	return all
}

// draw makes at most one step for each unit of the plot's width.
func (v *View) draw(of func(campaignfolder.Total) int) chart {
	var c chart
	var columns [plotRight - plotLeft + 1]int // the count at each x where it rises
	for _, t := range v.Growth {
		if of(t) > c.Total {
			c.Total, c.Last = of(t), t.At
			columns[int(math.Round(max(t.At, 0)/max(v.Seconds, 0.001)*(plotRight-plotLeft)))] = c.Total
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
