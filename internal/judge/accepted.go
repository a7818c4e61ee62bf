package judge

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/workload/checkers"
	"whitewater/pkg/harness/load"
)

// statusAccepted is HTTP's answer to a request that may take effect later, or never. Some stores also give it for a finished write.
const statusAccepted = 202

// doubtAccepted judges each wrong answer again, as if the outcome of every operation with status 202 were unknown. A failure that is gone
// then rests on that status.
func (a *answers) doubtAccepted(ctx context.Context, e *check.Run, findings []check.Finding) {
	if check.Worst(findings) != check.Fail || !slices.ContainsFunc(e.History, a.onlyAccepted) {
		return
	}
	doubted := *e
	doubted.History = slices.Clone(e.History)
	for i, op := range doubted.History {
		if a.onlyAccepted(op) {
			doubted.History[i] = unanswered(op)
		}
	}
	for _, c := range checkers.For(a.workload, a.system.Promises) {
		i := slices.IndexFunc(findings, func(f check.Finding) bool { return f.Check == c.Name && f.Verdict == check.Fail })
		if i < 0 {
			continue
		}
		if again := c.Judge(ctx, &doubted); again.Verdict == check.Fail {
			findings[i] = again
		} else {
			findings[i].RestsOn = excuseAccepted
		}
	}
}

func restsOnAccepted(f check.Finding) []trouble {
	if f.RestsOn != excuseAccepted {
		return nil
	}
	return because("but that rests on status 202, which guarantees nothing: if the request is complete then, say so with its key `ok`")
}

// onlyAccepted reports whether an operation has succeeded with status 202, and the system file does not say what that means.
func (a *answers) onlyAccepted(op load.Operation) bool {
	if op.Outcome != load.OK || len(op.Attempts) == 0 || op.Attempts[len(op.Attempts)-1].Status != statusAccepted {
		return false
	}
	requests := a.system.Client.Requests
	request, described := requests[requestName(op)]
	if !described { // a workload's own operation is made of get and cas
		request.By = load.CAS
	}
	return len(requests) > 0 && cmp.Or(request.OK, requests[string(request.By)].OK) == ""
}

// unanswered returns an operation as it would have been recorded without its response.
func unanswered(op load.Operation) load.Operation {
	op.Outcome, op.Return, op.Client = load.Unknown, load.Forever, fmt.Sprintf("%s/%d", op.Client, op.ID)
	op.Output, op.Found, op.Swapped, op.Revision = "", false, false, 0
	op.Attempts = slices.Clone(op.Attempts)
	op.Attempts[len(op.Attempts)-1].Outcome = load.Unknown
	return op
}
