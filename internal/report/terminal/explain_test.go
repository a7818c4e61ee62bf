package terminal

import (
	"strings"
	"testing"

	"whitewater/internal/plan/stage"
)

func TestProgress_SaysWhyARunTakesLong(t *testing.T) {
	const failed = "finally_sent has not passed: 2 mails\nare missing"
	show := func(style Style) string {
		var out strings.Builder
		screen := NewTerminal(&out, style)
		screen.Started("crash")
		for _, now := range []stage.Progress{
			{Phase: "final"},
			{Reason: failed, Outlook: "skipped 4m of 1h3m"},
			{Reason: failed, Outlook: "skipped 5m of 1h3m"},
			{Reason: "it runs again"},
			{Reason: failed, Outlook: "skipped 1m of 1h3m"},
		} {
			screen.Progress("crash", now)
		}
		screen.Warn("this redraws the line")
		return out.String()
	}
	const reason = "      crash: finally_sent has not passed: 2 mails are missing\n"
	want := "run   crash\n" + reason + "      crash: skipped 4m of 1h3m\n      crash: it runs again\n" + reason + "      crash: skipped 1m of 1h3m\nwarning"
	if got := show(Style{}); !strings.HasPrefix(got, want) {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	if got := show(Style{Live: true, Width: 80}); strings.Count(got, reason) != 2 || !strings.HasSuffix(got, "s  skipped 1m of 1h3m\n") {
		t.Errorf("the live terminal shows %q", got)
	}
}
