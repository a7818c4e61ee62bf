package check

import (
	"context"
	"fmt"
	"strings"

	"whitewater/internal/base/plural"
	"whitewater/pkg/harness/load"
)

// NameAvailability is the name of the check that [Availability] returns.
const NameAvailability = "availability"

// Availability returns the check that at least a share of all requests succeeds. Those that met a fault of the clients do not count.
func Availability(least float64) Check {
	return Check{
		Name: NameAvailability, Needs: "requests", From: Clients,
		Examine: func(_ context.Context, r *Result) string {
			var failed []load.Operation
			wasCut := CutOff(r.Run)
			for _, op := range r.Run.History {
				if op.Requested() || op.Final && op.Outcome == load.OK { // some loads end during the last fault
					r.Observed.Answer(&op)
				}
				if wasCut(op) {
					continue
				}
				if op.Requested() {
					r.Judged++
				}
				if op.Requested() && op.Outcome != load.OK {
					failed = append(failed, op)
				}
			}
			summary := fmt.Sprintf("%d of %s succeeded", r.Judged-len(failed), plural.Count(r.Judged, "request"))
			if len(failed) > 0 && float64(r.Judged-len(failed))/float64(r.Judged) < least {
				r.Fail(failed[0].Call, LastNode(failed[0]), "only %s, but a share of %g must; the first that did not: %s", summary, least, load.FirstProblem(failed, ""))
				r.Name(failed...)
			}
			return summary
		},
	}
}

// CutOff returns a function that reports whether an operation met a skip or a fault of the clients. It must see the whole history, in order.
func CutOff(run *Run) func(load.Operation) bool {
	cuts := newClientCuts(run.Faults)
	for _, s := range run.Skips { // the clients were silent for long, so a server may have closed their connections
		cuts.faults = append(cuts.faults, Fault{From: s.From, To: s.To})
	}
	return cuts.met
}

// clientCuts finds the operations that met a fault of the clients' links.
type clientCuts struct {
	faults []Fault
	used   map[[2]string]int64 // when a client last began to call a node
}

func newClientCuts(faults []Fault) clientCuts {
	c := clientCuts{used: map[[2]string]int64{}}
	for _, f := range faults {
		if f.HitsClients() {
			c.faults = append(c.faults, f)
		}
	}
	return c
}

// met must see all operations, in the order of their calls. A fault may have broken an idle connection, so it also meets a client's
// first call to each node after its end.
func (c clientCuts) met(op load.Operation) (met bool) {
	if len(c.faults) == 0 {
		return false
	}
	client, _, _ := strings.Cut(op.Client, ".")
	since := op.Call
	for _, a := range op.Attempts {
		if last, connected := c.used[[2]string{client, a.Node}]; connected {
			since = min(since, last)
		}
		c.used[[2]string{client, a.Node}] = a.Call
	}
	for _, f := range c.faults {
		met = met || f.From <= op.Ended() && since < f.End()
	}
	return met
}
