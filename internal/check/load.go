package check

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"whitewater/internal/base/plural"
	requests "whitewater/internal/network/request"
	"whitewater/pkg/harness/load"
)

// NameLoad is the name of the check that [Load] returns.
const NameLoad = "load"

// Load returns the check "load".
func Load() Check {
	return Check{
		Name: NameLoad, Needs: "successful operations", Examine: loadSuffices,
	}
}

// loadSuffices: the run is worth judging. Enough operations succeeded, at least one of each kind that was tried, and the
// faults had their effect. Otherwise the run is unknown; this check never fails.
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
		r.Unknown("only %s succeeded; the scenario needs at least %d", plural.Count(r.Judged, "operation"), least)
	}
	kinds := slices.AppendSeq(slices.Collect(maps.Keys(tried)), maps.Keys(r.Run.Expect.MinOK))
	slices.Sort(kinds)
	for _, kind := range slices.Compact(kinds) {
		least := r.Run.Expect.MinOK[kind]
		if tried[kind] {
			least = max(least, 1)
		}
		if succeeded[kind] < least {
			r.Unknown("only %s of kind %s succeeded; at least %d %s needed%s",
				plural.Count(succeeded[kind], "operation"), kind, least, plural.Agree(least, "is", "are"), problem[kind])
		}
	}
	if r.Run.Missing&Clients != 0 {
		return faultsSuffice(r)
	}
	return fmt.Sprintf("%s succeeded, %s", plural.Count(r.Judged, "operation"), faultsSuffice(r))
}

// faultsSuffice demands an effect of every fault that somebody wrote down, and of one among those that were drawn.
func faultsSuffice(r *Result) string {
	effective, forgiven := 0, r.Run.Drawn && slices.ContainsFunc(r.Run.Faults, Fault.HadEffect)
	for _, f := range r.Run.Faults {
		if f.HadEffect() {
			effective++
		}
		for _, name := range slices.Sorted(maps.Keys(f.MinEffect)) {
			if got, least := f.Effect[name], f.MinEffect[name]; got < least && !forgiven {
				r.Unknown("the fault %q at %s had too little effect: %s is %g, at least %g are needed%s", f, r.Run.Offset(f.From), name, got, least, likelyCause(f, name, r.Run))
			}
		}
	}
	if forgiven && effective < len(r.Run.Faults) {
		return fmt.Sprintf("%d of %s had an effect", effective, plural.Count(len(r.Run.Faults), "fault"))
	}
	return plural.Count(effective, "fault") + " had an effect"
}

// likelyCause returns the end of a sentence that says why a fault may have had none of an effect; "" if it had some.
func likelyCause(f Fault, effect string, run *Run) string {
	switch {
	case f.Effect[effect] > 0:
		return ""
	case f.UnseenMethod != nil:
		return "; " + f.UnseenMethod.String()
	case run.NoLoad && slices.Contains([]string{"hits", "readers", "bytes"}, effect) && f.Kind != FaultDamage && f.Kind != FaultDNS:
		return "; the system was idle: add a load with --suite or --tests"
	case effect == "readers" && (f.Kind == FaultClock || f.Kind == FaultDrift):
		return "; no node read the moved clock while it was ready: let the fault last longer, or leave it out if the server never reads that clock"
	case effect == "readers":
		return "; no node opened its damaged file: restart the node, and choose `files` that it reads"
	case effect == "bytes" && f.Kind == FaultPower:
		return "; its nodes had no unsynced data in ${data}: see that they keep their files there, and write before the fault"
	case effect == "fired":
		return "; no message matched: check `when`"
	case effect == "addresses":
		return "; the subnet has no unused address: make it larger"
	case effect != "hits":
		return ""
	case f.Request != nil && f.Request.Then == requests.Forget:
		return "; neither side used the connection afterwards: let the load go on for longer, or choose a busier one"
	case f.Kind == FaultRequest:
		return "; no such request came: request-totals.json lists those that did"
	case f.Kind == FaultDNS:
		return "; its nodes looked up no name while it lasted: let it last longer, or restart a service that they call meanwhile"
	case f.Kind == FaultDisk:
		return "; no file operation met it: the node must keep its files in ${data}, and write or sync while the fault lasts" +
			"; a full disk stops only writes that need new space"
	case f.HitsClients() && !f.BetweenNodes():
		return "; no client called these nodes while it lasted: check its nodes, and let it last longer"
	case run.Machines:
		return "; no packet that it selects passed its links: check its nodes and filters, let it last longer, and see that the nodes call each other"
	}
	return "; nothing that it selects passed its links: check its nodes and filters, let it last longer, and see that the nodes call each other at ${addr.PORT}"
}
