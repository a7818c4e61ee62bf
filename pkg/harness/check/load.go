package check

import (
	"context"
	"fmt"
	"slices"

	"whitewater/pkg/harness/load"
)

// loadSuffices: the run is worth judging. Enough operations succeeded, at least one of each kind that was tried, and each
// fault had the effect that the scenario demands. Otherwise the run is unknown; this check never fails.
func loadSuffices(_ context.Context, r *result) string {
	succeeded, tried, problem := map[load.Kind]int{}, map[load.Kind]bool{}, map[load.Kind]string{}
	for _, op := range r.run.History {
		if op.Final {
			continue
		}
		tried[op.Kind] = true
		if op.Outcome == load.OK {
			succeeded[op.Kind]++
			r.judged++
		} else if n := len(op.Attempts); n > 0 {
			problem[op.Kind] = ": " + op.Attempts[n-1].Err
		}
	}
	if r.run.Missing&Clients != 0 {
		r.judged++ // only the faults matter
	}
	if least := r.run.Expect.MinOKTotal; r.judged < least {
		r.unknown("only %d operations succeeded; the scenario needs at least %d", r.judged, least)
	}
	for _, kind := range slices.Concat(load.Kinds(), load.KeylessKinds()) {
		least := r.run.Expect.MinOK[kind]
		if tried[kind] {
			least = max(least, 1)
		}
		if succeeded[kind] < least {
			r.unknown("only %d operations of kind %s succeeded; at least %d are needed%s", succeeded[kind], kind, least, problem[kind])
		}
	}
	for _, f := range r.run.Faults {
		for _, name := range sortedKeys(f.MinEffect) {
			if got, least := f.Effect[name], f.MinEffect[name]; got < least {
				r.unknown("the fault %q at %s had too little effect: %s is %g, at least %g are needed", f, r.run.offset(f.From), name, got, least)
			}
		}
	}
	if r.run.Missing&Clients != 0 {
		return fmt.Sprintf("%d faults had an effect", len(r.run.Faults))
	}
	return fmt.Sprintf("%d operations succeeded, %d faults had an effect", r.judged, len(r.run.Faults))
}
