package page

import (
	"strings"
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/report/view"
)

func TestWrite_PlotsABrokenRule(t *testing.T) {
	const clock = int64(time.Hour)
	parts := [][]check.PlotPoint{{{When: clock, Value: 0}, {When: clock + 1e9, Value: 8}}, {{When: clock + 2e9, Value: 4}}}
	run := &view.Run{Clock: clock, Checks: []view.Check{{
		Name: "metrics", Verdict: check.Fail, At: new(time.Second),
		Plots: []check.Plot{{Title: "queue", Limits: []float64{4}, Lines: []check.PlotLine{{Name: "n1 <b>", Parts: parts}}}, {Title: "no values"}},
	}}}
	var page strings.Builder
	if err := Write(&page, run); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{`d="M56 160L56 160L190.5 12M325 86L325 86"`, `class="limit" d="M56 86H325"`, `class="moment" d="M190.5 12V160"`, "n1 &lt;b&gt;"} {
		if !strings.Contains(page.String(), want) {
			t.Errorf("the page lacks %s", want)
		}
	}
}
