package view

import (
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/base/plural"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/protocols"
)

// maxRequestKinds limits the rows of Requests. Those with trouble are kept first.
const maxRequestKinds = 300

// Requests are those between the machines.
type Requests struct {
	Kinds []RequestKind
	Notes []string // one sentence each

	Writes   []Write
	Trails   []Trail
	Sequence *Sequence // nil without faults
	Folded   []*Fault  // left out of Run.Course

	suspects []*Fault
}

// RequestKind counts the equal requests of one node to another.
type RequestKind struct {
	From, To, Name         string
	OK, Errors, Unanswered int
}

// requests reads the requests. "failed" is the check that the story is about, or nil.
func (r *reader) requests(failed *Check) {
	summary, err := r.folder.RequestTotals()
	if err != nil {
		r.run.missing("The requests between the nodes cannot be read: %v.", err)
	} else if summary.Missed > 0 {
		r.run.missing("%s between the nodes came too fast to be recorded.", plural.Count(summary.Missed, "request"))
	}
	all := &r.run.Requests
	for _, t := range summary.Totals {
		all.Kinds = append(all.Kinds, kindOf(t))
	}
	slices.SortStableFunc(all.Kinds, func(a, b RequestKind) int { return min(1, b.Errors+b.Unanswered) - min(1, a.Errors+a.Unanswered) })
	if len(all.Kinds) > maxRequestKinds {
		r.run.missing("Of %d kinds of requests, %d are shown.", len(all.Kinds), maxRequestKinds)
		all.Kinds = all.Kinds[:maxRequestKinds]
	}
	all.Notes, all.Trails = r.signs(summary), r.run.trails(failed, summary.Key)
	if len(all.Trails) > 0 && summary.Key != "" {
		_ = r.eachRequest(all.follow) // draw meets the same error
	}
	all.suspects = r.run.suspects(failed)
	all.Folded, all.Sequence = r.run.foldedFaults(), r.sequence(failed, summary.Dead)
	r.draw(summary.Totals)
}

func kindOf(t request.Total) RequestKind {
	k := RequestKind{From: t.From, To: strings.TrimSuffix(fmt.Sprintf("%s:%d", t.To, t.Port), ":0"), Name: t.Name, OK: t.Outcomes[request.OK], Errors: t.Outcomes[request.Error]}
	if purpose := protocols.Purpose(t.Kind); !t.IsTurn() && !purpose.OneWay && !purpose.ByServer {
		k.Unanswered = t.Outcomes[request.Closed] + t.Outcomes[request.Abandoned] + t.Outcomes[request.Dead]
	}
	return k
}

// follow adds a request to the trails whose marks it has.
func (all *Requests) follow(one Request, marks []request.Mark) {
	for i := range all.Trails {
		if t := &all.Trails[i]; slices.Contains(marks, t.mark) {
			if t.add(one); one.Fault != nil {
				one.Fault.carries = t.Identifier
			}
		}
	}
}

// draw fills the links and the sequence.
func (r *reader) draw(totals []request.Total) {
	links, sequence, removed := r.links(totals), r.run.Requests.Sequence, 0
	for _, t := range totals {
		for _, n := range t.Outcomes {
			removed += n
		}
	}
	err := r.eachRequest(func(one Request, _ []request.Mark) {
		if removed--; sequence != nil {
			sequence.add(one)
		}
		if l := links[[2]string{one.From, one.To}]; l != nil {
			l.add(one, r.run.Took)
		}
	})
	if err != nil {
		r.run.missing("The record of the requests is incomplete: %v.", err)
	} else if removed > 0 {
		r.run.missing("The oldest %s %s only counted.", plural.Count(removed, "request"), plural.Agree(removed, "is", "are"))
	}
	if sequence != nil {
		sequence.finish()
	}
}

func (r *reader) eachRequest(visit func(Request, []request.Mark)) error {
	hits := map[[2]int64]*Fault{}
	for i, f := range r.run.Faults {
		if f.hit != nil {
			hits[[2]int64{int64(f.hit.Connection), f.hit.Sent}] = &r.run.Faults[i]
		}
	}
	return r.folder.EachRequest(func(x request.Record) {
		one := Request{
			From: x.From, To: x.To, Name: x.Name, Sent: r.since(x.Sent), Ended: r.since(x.Ended), Arrived: x.Arrived, Replied: x.Replied != 0,
			Answered: x.Outcome == request.OK || x.Outcome == request.Error, Failed: x.Outcome == request.Error || x.IsUnanswered(),
			Result: resultOf(x), Fault: hits[[2]int64{int64(x.Connection), x.Sent}], dead: x.Outcome == request.Dead && !x.IsTurn(),
		}
		visit(one, x.Marks)
	})
}
