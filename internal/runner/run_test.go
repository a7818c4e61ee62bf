package runner

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"testing"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/cluster"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// A time-out is the system's fault only if its file or the scenario promises the time.
func TestNote_WhoseFault(t *testing.T) {
	const second = yamlfile.Duration(time.Second)
	late := stage.TooLate("timed out")
	for _, c := range []struct {
		name                     string
		err                      error
		promised, general, limit yamlfile.Duration
		want                     runfolder.Kind
		unpromised               bool
	}{
		{"a violation", stage.Violated("x"), 0, 0, 0, runfolder.Violation, false},
		{"an unclean stop", cluster.ErrUncleanStop, 0, 0, 0, runfolder.Violation, false},
		{"another error", errors.New("x"), second, 0, second, runfolder.Obstacle, false},
		{"it need not happen", &stage.Late{Text: "timed out"}, second, 0, second, runfolder.Obstacle, false},
		{"the system promises", late, second, second, 0, runfolder.TimedOut, false},
		{"the scenario demands", late, 0, 0, second, runfolder.TimedOut, false},
		{"nobody names a time", late, 0, 0, 0, runfolder.TimedOut, true},
		{"a general scenario", late, 0, second, second, runfolder.TimedOut, true},
	} {
		var journal bytes.Buffer
		r := run{plan: &plan.Plan{Failover: c.general}, o: Options{System: &system.System{Failover: c.promised}}}
		r.stage = stage.Stage{Log: slog.New(slog.DiscardHandler), Journal: runfolder.NewJournal(&journal)}
		r.note(t.Context(), plan.FindTimeline, fmt.Errorf("step 1: %w", c.err), c.limit)
		var e runfolder.Entry
		if err := json.Unmarshal(journal.Bytes(), &e); err != nil || e.Problem.Kind != c.want || (e.Problem.Unpromised(r.o.System) != "") != c.unpromised {
			t.Errorf("%s: recorded %s (%v), want %s", c.name, &journal, err, c.want)
		}
	}
}
