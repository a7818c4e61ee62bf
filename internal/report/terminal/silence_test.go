package terminal

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
)

func TestTerminal_ALogIsNeverSilentForLong(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		screen := NewTerminal(&out, Style{})
		screen.Started("calm")
		for _, p := range []stage.Progress{
			{Phase: "start"},
			{Phase: "start", Outlook: "pass 2 of the suite, about 14 s"},
			{Phase: "judge", Purpose: "repeat 1"},
		} {
			screen.Progress("calm", p)
			time.Sleep(LogInterval + time.Second)
		}
		screen.Ended(runfolder.Result{Scenario: "calm", Verdict: check.Pass})
		time.Sleep(time.Hour)
		lines := strings.Split(strings.TrimSpace(out.String()), "\n")
		want := []string{
			"        (calm, after 20s: starting the system)",
			"        (calm, after 40s: pass 2 of the suite, about 14 s)",
			"        (calm, after 42s: repeat 1)",
			"        (calm, after 1m2s: repeat 1; judging the run)",
		}
		if got := lines[1 : len(lines)-1]; !slices.Equal(got, want) {
			t.Errorf("printed %q", got)
		}
	})
}
