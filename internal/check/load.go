package check

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"whitewater/pkg/harness/load"
)

// Load returns the check "load".
func Load() Check {
	return Check{
		Name: "load", Property: "enough operations succeeded, and the faults had an effect",
		Needs: "successful operations", Examine: loadSuffices,
	}
}

// loadSuffices: the run is worth judging. Enough operations succeeded, at least one of each kind that was tried, and each
// fault had the effect that the scenario demands. Otherwise the run is unknown; this check never fails.
func loadSuffices(_ context.Context, r *Result) string {
	succeeded, tried, problem := map[load.Kind]int{}, map[load.Kind]bool{}, map[load.Kind]string{}
	for _, op := range r.Run.History {
		if op.Final || op.Setup {
			continue
		}
		tried[op.Kind] = true
		if op.Outcome == load.OK {
			succeeded[op.Kind]++
			r.Judged++
		} else if n := len(op.Attempts); n > 0 {
			problem[op.Kind] = ": " + op.Attempts[n-1].Err
		}
	}
	if r.Run.Missing&Clients != 0 {
		r.Judged++ // only the faults matter
	}
	if least := r.Run.Expect.MinOKTotal; r.Judged < least {
		r.Unknown("only %d operations succeeded; the scenario needs at least %d", r.Judged, least)
	}
	kinds := slices.AppendSeq(slices.Collect(maps.Keys(tried)), maps.Keys(r.Run.Expect.MinOK))
	slices.Sort(kinds)
	for _, kind := range slices.Compact(kinds) {
		least := r.Run.Expect.MinOK[kind]
		if tried[kind] {
			least = max(least, 1)
		}
		if succeeded[kind] < least {
			r.Unknown("only %d operations of kind %s succeeded; at least %d are needed%s", succeeded[kind], kind, least, problem[kind])
		}
	}
	effective := 0
	for _, f := range r.Run.Faults {
		if !f.Bypassed {
			effective++
		}
		for _, name := range slices.Sorted(maps.Keys(f.MinEffect)) {
			if got, least := f.Effect[name], f.MinEffect[name]; got < least {
				r.Unknown("the fault %q at %s had too little effect: %s is %g, at least %g are needed%s", f, r.Run.Offset(f.From), name, got, least, likelyCause(f, name, r.Run.Machines))
			}
		}
	}
	if r.Run.Missing&Clients != 0 {
		return fmt.Sprintf("%d faults had an effect", effective)
	}
	return fmt.Sprintf("%d operations succeeded, %d faults had an effect", r.Judged, effective)
}

// likelyCause returns the end of a sentence that says why a fault may have had none of an effect; "" if it had some.
func likelyCause(f Fault, effect string, machines bool) string {
	switch {
	case f.Effect[effect] > 0:
		return ""
	case effect == "readers" && (f.Kind == FaultClock || f.Kind == FaultDrift):
		return "; no node read the moved clock while it was ready: let the fault last longer, or leave it out if the server never reads that clock"
	case effect == "readers":
		return "; no node opened its damaged file: restart the node, and choose `files` that it reads"
	case effect == "fired":
		return "; no message matched: check `when`"
	case effect != "hits":
		return ""
	case f.Kind == FaultDisk:
		return "; no file operation met it: the node must keep its files in ${data}, and write or sync while the fault lasts" +
			"; a full disk stops only writes that need new space"
	case f.HitsClients() && !f.BetweenNodes():
		return "; no client called these nodes while it lasted: check its nodes, and let it last longer"
	case machines:
		return "; no packet that it selects passed its links: check its nodes and filters, let it last longer, and see that the nodes call each other"
	}
	return "; nothing that it selects passed its links: check its nodes and filters, let it last longer, and see that the nodes call each other at ${addr.PORT}"
}
