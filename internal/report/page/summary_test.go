package page

import (
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/report/view"
)

func TestWrite_ShortensOnlyTheHeadlineOfAnUnknownRun(t *testing.T) {
	long := strings.Repeat("x", 200)
	for verdict, want := range map[check.Verdict]string{
		check.Unknown: "<h1>a: b.</h1>\n  <p><code>c: d</code> " + long + "</p>",
		check.Fail:    long + "</h1>",
	} {
		if !strings.Contains(written(t, &view.Run{Verdict: verdict, Story: "a: b; `c: d` " + long}), want) {
			t.Errorf("%s: the page lacks %q", verdict, want)
		}
	}
}
