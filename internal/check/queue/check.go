package queue

import (
	"context"
	"fmt"
	"slices"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

// Delivery returns the check "queue".
func Delivery() check.Check {
	return check.Check{
		Name: "queue", Needs: "acknowledged messages", From: check.Clients, Examine: examine,
	}
}

func examine(_ context.Context, r *check.Result) string {
	found := Check(r.Run.History)
	r.Judged = found.Acknowledged
	r.Observed.Answers(r.Run.History, func(op *load.Operation) bool { return op.Kind == load.Dequeue })
	reportMissing(r, found)
	for _, op := range found.NeverSent {
		r.Name(*op)
		r.Fail(op.Ended(), check.LastNode(*op), "%s delivered the message %q, which was refused or had not been sent", check.LastNode(*op), op.Output)
	}
	if slices.Contains(r.Run.Promises, check.PromiseExactlyOnce) {
		for _, p := range found.Duplicated {
			node := check.LastNode(*p.Second)
			r.Name(*p.Second, *p.First)
			r.Fail(p.Second.Return, node, "%s delivered the message %s, which client %s also received and acknowledged at %s",
				node, p.Second.Output, p.First.Client, r.Run.Offset(p.First.Return))
		}
	}
	if slices.Contains(r.Run.Promises, check.PromiseOrdered) && len(found.Overtaken) > found.Blind {
		for _, p := range found.Overtaken {
			r.Name(*p.First, *p.Second)
			r.Fail(p.Second.Call, "", "the message %s was sent after %s had been acknowledged, but was delivered before it", p.Second.Input, p.First.Input)
		}
	}
	summary := fmt.Sprintf("%s %s delivered, with %s and %d overtaken",
		plural.Count(found.Acknowledged-len(found.Missing), "acknowledged message"), plural.Agree(found.Acknowledged-len(found.Missing), "was", "were"), plural.Count(len(found.Duplicated), "duplicate"), len(found.Overtaken))
	if len(found.Missing) > 0 {
		summary += fmt.Sprintf("; %d more may have gone to dequeues of unknown outcome", len(found.Missing))
	}
	return summary
}

func reportMissing(r *check.Result, found Result) {
	switch {
	case len(found.Missing) > 0 && !found.Drained:
		r.Unknown("%s %s not delivered, but the queue was not drained",
			plural.Count(len(found.Missing), "acknowledged message"), plural.Agree(len(found.Missing), "was", "were"))
	case len(found.Missing) <= found.Blind:
	case found.Blind > 0:
		for _, op := range found.Missing {
			r.Name(*op)
		}
		r.Fail(found.End, "", "%d acknowledged messages were never delivered, such as %s; dequeues of unknown outcome can have taken only %d",
			len(found.Missing), found.Missing[0].Input, found.Blind)
		r.Classify(check.KindLostWrite, "")
	default:
		for _, op := range found.Missing {
			r.Lose(*op, found.End, "%s acknowledged the message %s, but it was never delivered", check.LastNode(*op), op.Input)
		}
	}
}
