package check

import (
	"context"
	"fmt"

	"whitewater/pkg/harness/load"
)

// NameAvailability is the name of the check that [Availability] returns.
const NameAvailability = "availability"

// Availability returns the check that at least a share of all requests succeeds.
func Availability(least float64) Check {
	return Check{
		Name: NameAvailability, Property: "the demanded share of all requests must succeed",
		Needs: "requests", From: Clients,
		Examine: func(_ context.Context, r *Result) string {
			var failed []load.Operation
			for _, op := range r.Run.History {
				if op.Requested() {
					r.Judged++
				}
				if op.Requested() && op.Outcome != load.OK {
					failed = append(failed, op)
				}
			}
			summary := fmt.Sprintf("%d of %d requests succeeded", r.Judged-len(failed), r.Judged)
			if len(failed) > 0 && float64(r.Judged-len(failed))/float64(r.Judged) < least {
				r.Fail(failed[0].Call, LastNode(failed[0]), "only %s, but a share of %g must; the first that did not: %s", summary, least, load.FirstProblem(failed, ""))
				r.Name(failed...)
			}
			return summary
		},
	}
}
