package view

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/internal/request"
)

// maxRequestKinds limits the rows of Requests. Those with trouble are kept first.
const maxRequestKinds = 300

// Requests are those between the machines.
type Requests struct {
	Kinds []RequestKind
	Notes []string // one sentence each
}

// RequestKind counts the equal requests of one node to another.
type RequestKind struct {
	From, To, Name         string
	OK, Errors, Unanswered int
}

// requests reads the totals of the requests.
func (r *reader) requests() {
	summary, err := r.folder.RequestTotals()
	if err != nil {
		r.run.missing("The requests between the nodes cannot be read: %v.", err)
	} else if summary.Missed > 0 {
		r.run.missing("%d requests between the nodes came too fast to be recorded.", summary.Missed)
	}
	all := &r.run.Requests
	for _, t := range summary.Totals {
		k := RequestKind{From: t.From, To: strings.TrimSuffix(fmt.Sprintf("%s:%d", t.To, t.Port), ":0"), Name: t.Name, OK: t.Outcomes[request.OK], Errors: t.Outcomes[request.Error]}
		if !t.IsTurn() {
			k.Unanswered = t.Outcomes[request.Closed] + t.Outcomes[request.Abandoned] + t.Outcomes[request.Dead]
		}
		all.Kinds = append(all.Kinds, k)
	}
	slices.SortStableFunc(all.Kinds, func(a, b RequestKind) int { return min(1, b.Errors+b.Unanswered) - min(1, a.Errors+a.Unanswered) })
	if len(all.Kinds) > maxRequestKinds {
		r.run.missing("Of %d kinds of requests, %d are shown.", len(all.Kinds), maxRequestKinds)
		all.Kinds = all.Kinds[:maxRequestKinds]
	}
	for _, one := range summary.Dead {
		all.Notes = append(all.Notes, fmt.Sprintf("At the end, %s was still waiting on a dead connection to %s: %s had had no reply for %.1f s.",
			one.From, one.To, one.Name, time.Duration(one.Ended-one.Sent).Seconds()))
	}
	all.Notes = slices.Compact(slices.Sorted(slices.Values(all.Notes)))
}
