package check

import (
	"cmp"
	"context"
	"fmt"

	"whitewater/internal/base/plural"
	"whitewater/pkg/harness/load"
)

// Responses returns the check "responses".
func Responses() Check {
	return Check{
		Name: "responses", Needs: "responses", From: Clients, Examine: responses,
	}
}

// responses: no node sends a response that breaks the rules of the protocol, for example one that lacks a field. Drivers report the
// violations that they can prove.
func responses(_ context.Context, r *Result) string {
	for _, op := range r.Run.History {
		for _, a := range op.Attempts {
			if a.Invalid {
				r.Fail(a.Return, a.Node, "%s: %s", cmp.Or(a.Node, op.Client), a.Err)
			} else if a.Outcome == load.OK {
				r.Judged++
				r.Observed.Add(a.Node, a.Call)
			}
		}
	}
	return fmt.Sprintf("%s %s the rules of the protocol", plural.Count(r.Judged, "response"), plural.Agree(r.Judged, "follows", "follow"))
}
