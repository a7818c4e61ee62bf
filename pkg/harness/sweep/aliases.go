package sweep

import (
	"io"
	"time"

	_ "whitewater/internal/driver/released" // for the method Asker of a system's Client
	"whitewater/internal/report/sweep"
	"whitewater/internal/report/view"
	"whitewater/pkg/harness/load"
)

type (
	Measured = sweep.Measured
	Point    = sweep.Point
	Setting  = sweep.Setting
)

func Combinations(settings []Setting) [][]string { return sweep.Combinations(settings) }

func Measure(run *view.Run, operations []load.Operation) *Measured {
	return sweep.Measure(run, operations)
}

func Parse(args []string) ([]Setting, error) { return sweep.Parse(args) }

func Round(d time.Duration) string { return sweep.Round(d) }

func WriteTable(w io.Writer, settings []Setting, points []Point) error {
	return sweep.WriteTable(w, settings, points)
}
