package testcmd

import (
	"slices"
	"testing"
	"time"

	"whitewater/internal/runfolder"
)

func TestRounds_RepeatTheLoadAndTheChecks(t *testing.T) {
	b := newBed(t, time.Minute, "parallel_driver_a", "true", "finally_x", "mkdir once")
	b.Begin(t.Context())
	b.awaitEnds("parallel_driver_a")
	b.Finish(t.Context())
	if !b.HaveAllPassed() || !b.CanBeginAgain() {
		t.Fatal("the first round has not ended well")
	}
	driven := b.Driven()
	b.BeginAgain(t.Context())
	b.AwaitDriven(t.Context(), driven)
	b.Finish(t.Context())
	checks := slices.DeleteFunc(b.recorded().Executions, func(x runfolder.Execution) bool { return x.Kind.Drives() })
	if b.HaveAllPassed() || len(checks) != 2 || checks[1].Round != 1 || checks[1].Outcome != runfolder.Failed {
		t.Errorf("%+v", checks)
	}
}

func TestRounds_EndWithACheckThatWrites(t *testing.T) {
	var o outlook
	o.note(runfolder.Execution{Command: runfolder.SuiteCommand(runfolder.Eventually), Outcome: runfolder.Succeeded, Answers: runfolder.Answers{Writes: 1}})
	if o.wrote {
		t.Error("a suite may write")
	}
	o.note(runfolder.Execution{Command: runfolder.Command{Kind: runfolder.Finally}, Outcome: runfolder.Succeeded, Removed: 1})
	if !o.wrote || o.failed {
		t.Errorf("%+v", o)
	}
}
