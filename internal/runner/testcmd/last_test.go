package testcmd

import (
	"slices"
	"testing"
	"time"

	"whitewater/internal/runfolder"
)

func TestLast_WhileTheSystemIsSettling(t *testing.T) {
	for name, c := range map[string]struct {
		isDestructive bool
		tries         int
		isEarly       bool
	}{
		"a check is repeated, also after the time for recovery": {tries: 3},
		"a destructive check is not":                            {isDestructive: true, tries: 1, isEarly: true},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBed(t, time.Minute, "finally_x", "false")
			b.o.Destructive = c.isDestructive
			b.o.WasSettling = func(time.Time) bool { return len(b.recorded().Executions) <= 2 }
			b.Begin(t.Context())
			b.Finish(t.Context())
			tries := b.recorded().Executions
			last := tries[len(tries)-1]
			if len(tries) != c.tries || last.Outcome != runfolder.Failed || last.Early != c.isEarly {
				t.Errorf("%+v", tries)
			}
		})
	}
}

func TestLast_RepeatsAFailedCheckIfTheSystemBeginsToSettleDuringALaterOne(t *testing.T) {
	b := newBed(t, time.Minute, "finally_a", "false", "finally_b", "true")
	hasLaterOneRun := func(x runfolder.Execution) bool { return x.Name == "finally_b" }
	var settles time.Time
	b.o.WasSettling = func(when time.Time) bool {
		if settles.IsZero() && slices.ContainsFunc(b.recorded().Executions, hasLaterOneRun) {
			settles = time.Now()
		}
		return when.Before(settles)
	}
	b.Begin(t.Context())
	b.Finish(t.Context())
	var names []string
	for _, x := range b.recorded().Executions {
		names = append(names, x.Name)
	}
	if want := []string{"finally_a", "finally_b", "finally_a"}; !slices.Equal(names, want) {
		t.Errorf("got %v, want %v", names, want)
	}
}
