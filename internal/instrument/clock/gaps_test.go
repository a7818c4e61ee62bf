//go:build linux && amd64

package clock

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"whitewater/internal/instrument/tracer"
)

func TestDrift_ReportsOnlyTheGapsThatMatter(t *testing.T) {
	const last = "set the clock"
	program := compile(t, "gaps")
	for _, c := range []struct {
		script string
		rate   float64
		want   string // the first report that is not slight
	}{
		{program, 2, "counter"},
		{"echo 0; read go; " + program + " </dev/null", 0.5, "counter"},
		{program, 1.1, last},
		{"echo 0; read go", 2, last}, // the loader and Go's runtime
		{program + " ring", 0.96, "io_uring"},
		{program + " ring", 1.04, last},
	} {
		t.Run(fmt.Sprint(c.want, " at ", c.rate), func(t *testing.T) {
			n := launch(t, Config{Drift: true}, c.script+`; echo set 0 0 | "$@"`)
			reported := make(chan string, 8)
			n.tracer.OnDifference(func(d tracer.Difference) {
				if !d.Slight {
					reported <- d.What
				}
			})
			if n.next() < 0 {
				t.Skip("needs io_uring")
			}
			must(t, n.SetRate(c.rate))
			fmt.Fprintln(n.in)
			select {
			case got := <-reported:
				if !strings.Contains(got, c.want) {
					t.Error(got)
				}
			case <-time.After(time.Minute):
				t.Error("no report")
			}
		})
	}
}
