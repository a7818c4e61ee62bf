package kv

import (
	"fmt"
	"strings"
	"testing"

	"whitewater/mutants"
	"whitewater/pkg/raft/sim"
)

// traces are planted bugs whose failures are reduced. docs/project/testing.md shows the first.
var traces = []struct {
	first  uint64 // the search begins at this seed; raise it if the reduced run is a poor example
	mutant string
}{
	{4, "ae-commit-unverified"},
	{1, "read-lease-pause"},
	{16, "vote-forgotten"},
}

// TestTraces: a failure caused by a planted bug can be reduced to one page. With -update it writes the trace in docs/project/testing.md.
func TestTraces(t *testing.T) {
	for i, trace := range traces {
		mutants.Use(t, trace.mutant)
		options := sim.Options{Service: simulated{}}
		failed, _ := firstFailure(sim.Campaign{Options: options, First: trace.first, Seeds: 500})
		if failed == nil {
			t.Fatalf("%s: no failure in 500 seeds", trace.mutant)
		}
		plan, report := sim.Shrink(options, failed.Plan, shrinkRuns, nil)
		if len(plan.Faults) > 3 || len(plan.Requests) > 12 {
			t.Errorf("%s: %d faults and %d requests are left:\n%s", trace.mutant, len(plan.Faults), len(plan.Requests), plan)
		}
		shown := strings.TrimRight(sim.Replay(options, plan), "\n")
		if lines := strings.Count(shown, "\n"); lines > 75 {
			t.Errorf("%s: %d lines do not fit on a page:\n%s", trace.mutant, lines, shown)
		}
		if i > 0 {
			continue
		}
		if *update {
			writePart(t, tracePage, "trace", writeTrace, fmt.Sprintf("Seed %d failed the check %s. Of its run, %d of %d faults and %d of %d requests are left:\n\n```text\n%s\n```\n",
				failed.Plan.Seed, report.Failure.Check,
				len(plan.Faults), len(failed.Plan.Faults), len(plan.Requests), len(failed.Plan.Requests), shown))
		}
		if broken := fmt.Sprint("BROKEN: ", report.Failure.Check); !strings.Contains(readPage(t, tracePage), broken) {
			t.Errorf("the trace of %s in docs/project/testing.md lacks %q: run %s", trace.mutant, broken, writeTrace)
		}
	}
}
