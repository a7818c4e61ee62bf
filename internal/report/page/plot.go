package page

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/report/view"
)

// plot holds the coordinates and texts of the series of a broken rule, for drawing them as SVG in the frame of a [chart].
type plot struct {
	chart
	Legend  []string // by line
	More    int
	Limits  []mark
	Faults  []band
	Failure *mark
}

type band struct {
	X, Width float64
	Text     string
}

// scale converts times of the run and values to coordinates.
type scale struct {
	from, to  time.Duration
	low, high float64
}

func (s scale) x(at time.Duration) float64 {
	return tenth(plotLeft + min(1, max(0, float64(at-s.from)/float64(s.to-s.from)))*(plotRight-plotLeft))
}

// y halves its terms, so that the difference of two huge values stays finite.
func (s scale) y(v float64) float64 {
	return tenth(plotBottom - (v/2-s.low/2)/(s.high/2-s.low/2)*(plotBottom-plotTop))
}

func tenth(v float64) float64 { return math.Round(v*10) / 10 }

func scaleOf(p check.Plot, clock int64) scale {
	s := scale{to: time.Second, low: math.Inf(1), high: math.Inf(-1)}
	for _, limit := range p.Limits {
		s.low, s.high = min(s.low, limit), max(s.high, limit)
	}
	for _, l := range p.Lines {
		for _, part := range l.Parts {
			for _, point := range part {
				s.to, s.low, s.high = max(s.to, time.Duration(point.When-clock)), min(s.low, point.Value), max(s.high, point.Value)
			}
		}
	}
	if s.low > s.high {
		s.low, s.high = 0, 1
	} else if s.low > 0 && s.low < s.high/2 {
		s.low = 0
	} else if s.low == s.high {
		s.high += max(1, math.Abs(s.high))
	}
	return s
}

// drawPlot draws one plot of a failed check.
func drawPlot(run *view.Run, failed view.Check, p check.Plot) plot {
	s := scaleOf(p, run.Clock)
	d := plot{chart: chart{Title: p.Title}, More: p.More}
	for _, v := range []float64{s.low, s.low/2 + s.high/2, s.high} {
		d.Grid = append(d.Grid, mark{plotLeft - gapToNumbers, s.y(v), short(v)})
	}
	for _, at := range []time.Duration{0, s.to / 2, s.to} {
		d.Labels = append(d.Labels, mark{s.x(at), labelsBottom, fmt.Sprintf("%.1f s", at.Seconds())})
	}
	for _, limit := range p.Limits {
		d.Limits = append(d.Limits, mark{Y: s.y(limit), Text: short(limit)})
	}
	for _, f := range run.Faults {
		d.Faults = append(d.Faults, band{s.x(f.From), max(1, tenth(s.x(f.To)-s.x(f.From))), f.Text})
	}
	if failed.At != nil {
		d.Failure = &mark{X: s.x(*failed.At)}
	}
	for i, l := range p.Lines {
		var path strings.Builder
		for _, part := range l.Parts {
			for j, point := range part {
				x, y := s.x(time.Duration(point.When-run.Clock)), s.y(point.Value)
				if j == 0 { // a part of one point becomes a dot
					fmt.Fprintf(&path, "M%g %g", x, y)
				}
				fmt.Fprintf(&path, "L%g %g", x, y)
			}
		}
		d.Lines, d.Legend = append(d.Lines, line{Colour: 1 + i%colours, Path: path.String()}), append(d.Legend, l.Name)
	}
	return d
}

// short writes a number so that it fits beside an axis.
func short(v float64) string {
	if a := math.Abs(v); a >= 1000 && a < 1e7 {
		return strconv.FormatFloat(v, 'f', 0, 64)
	}
	return strings.NewReplacer("e+0", "e", "e+", "e", "e-0", "e-").Replace(strconv.FormatFloat(v, 'g', 4, 64))
}
