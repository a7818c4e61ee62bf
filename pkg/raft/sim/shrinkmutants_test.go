package sim

import (
	"strings"
	"testing"

	"whitewater/mutants"
)

// TestShrink_Mutants: a run that fails by a planted bug is reduced to a small plan. It can be written, read and run again, and
// its diagram shows the important steps on one page.
func TestShrink_Mutants(t *testing.T) {
	for _, c := range []struct {
		mutant string
		story  []string // in this order
	}{
		{"vote-twice", []string{"candidate t", "RequestVote t", "BROKEN: "}},
		{"commit-old-term", []string{"append ", "LEADS t", "ok ", "BROKEN: "}},
	} {
		t.Run(c.mutant, func(t *testing.T) {
			mutants.Use(t, c.mutant)
			o := Options{Service: ledgers{}}
			plan, failure := firstFailure(t, o)
			small, report := Shrink(o, plan, 1200, func(line string) { t.Log(line) })
			if report.Failure == nil || report.Failure.Check != failure.Check {
				t.Fatalf("broke %v, shrunk to %v", failure, report.Failure)
			}
			if len(small.Faults) > 2 || len(small.Requests) > 12 || small.Nodes > 5 {
				t.Errorf("shrunk to\n%v", small)
			}
			written, err := small.Encode()
			if err != nil {
				t.Fatal(err)
			}
			read, err := ParsePlan(written)
			if err != nil || read.String() != small.String() {
				t.Fatalf("%v: wrote\n%v\nread\n%v", err, small, read)
			}
			var steps []Step
			o.Trace = func(step Step) { steps = append(steps, step) }
			if again := Run(o, read); again.Digest != report.Digest {
				t.Errorf("digest %x, then %x", report.Digest, again.Digest)
			}
			page := Diagram(steps, nodeIDs(small.Nodes+small.Spares))
			fitsPage(t, page)
			rest := strings.ReplaceAll(page, "RV t", "RequestVote t") // narrow columns abbreviate it
			for _, part := range c.story {
				_, after, ok := strings.Cut(rest, part)
				if !ok {
					t.Fatalf("%q is missing, or comes too soon, in\n%s", part, page)
				}
				rest = after
			}
		})
	}
}

// firstFailure returns the first drawn plan that fails.
func firstFailure(t *testing.T, o Options) (Plan, Failure) {
	t.Helper()
	for seed := range uint64(100) {
		plan := Draw(seed)
		if report := Run(o, plan); report.Failure != nil {
			return plan, *report.Failure
		}
	}
	t.Fatal("none of 100 seeds failed")
	return Plan{}, Failure{}
}
