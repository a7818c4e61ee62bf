package runner

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/base/yamlfile"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runner/recording"
	"whitewater/internal/system"
)

// noted is an action that takes a second, and notes the id that it was given. It fails as the last that fits into its list.
type noted struct {
	stage.Action
	ids *[]string
}

func (n noted) Do(ctx context.Context, _ *stage.Stage, st stage.Step) ([]string, error) {
	if *n.ids = append(*n.ids, st.ID); len(*n.ids) == cap(*n.ids) {
		return nil, errors.New("full")
	}
	return nil, sleep.For(ctx, time.Second)
}

func TestSteps_Repeat(t *testing.T) {
	const limit = yamlfile.Duration(2500 * time.Millisecond)
	for _, c := range []struct {
		outer, inner plan.Repeat
		ids, err     string
	}{
		{plan.Repeat{Times: 2}, plan.Repeat{Times: 2}, "a/1/1 a/1/2 a/2/1 a/2/2", ""},
		{plan.Repeat{For: limit}, plan.Repeat{Times: 1}, "a/1/1 a/2/1 a/3/1", ""},
		{plan.Repeat{For: limit, Times: 2}, plan.Repeat{Times: 1}, "a/1/1 a/2/1", ""},
		{plan.Repeat{Times: 9}, plan.Repeat{For: limit, Times: 9}, "a/1/1 a/1/2 a/1/3 a/2/1 a/2/2", "round 2: round 2: step 1 (a): full"},
	} {
		synctest.Test(t, func(t *testing.T) {
			ids := make([]string, 0, 5)
			c.inner.Steps, c.outer.Steps = []plan.Step{{Name: "a", Action: noted{ids: &ids}}}, []plan.Step{{Repeat: &c.inner}}
			r := &run{plan: &plan.Plan{}, record: &recording.Recorder{Machine: &recording.Gauge{}}, o: Options{System: &system.System{}}, stage: stage.Stage{Log: slog.New(slog.DiscardHandler)}}
			r.watch = newWatcher(r.o)
			defer r.watch.stop()
			err := r.steps(t.Context(), []plan.Step{{Repeat: &c.outer}}, "")
			if got := strings.Join(ids, " "); got != c.ids || fmt.Sprint(err) != cmp.Or(c.err, "<nil>") {
				t.Errorf("ran %s (%v), want %s (%s)", got, err, c.ids, c.err)
			}
		})
	}
}
