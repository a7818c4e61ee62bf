package view

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"whitewater/internal/network/request"
)

// The limits of a Sequence.
const (
	requestsBefore = 6
	requestsAfter  = 12
	maxCandidates  = 2000
)

// Request is one request between two nodes.
type Request struct {
	From, To, Name   string
	Sent, Ended      time.Duration
	Arrived, Replied bool   // as the callee saw it
	Answered         bool   // the caller got the reply
	Failed           bool   // with an error, or without the reply that was due
	Result           string // in words
	Fault            *Fault // that hit it; nil: none

	dead bool
}

func bySent(a, b Request) int { return cmp.Compare(a.Sent, b.Sent) }

func (q Request) likeness() [4]string { return [4]string{q.From, q.To, q.Name, q.Result} }

func resultOf(r request.Record) string {
	if r.IsTurn() && r.Outcome != request.OK {
		return "no answer, and it may need none"
	}
	if r.Lone && (r.Outcome == request.Closed || r.Outcome == request.Abandoned) {
		return "may be lost with its connection"
	}
	switch r.Outcome {
	case request.Closed:
		return "connection closed"
	case request.Abandoned:
		return "the caller gave up or ended"
	case request.Dead:
		return "still waits on a dead connection"
	case request.Open:
		return "under way at the end"
	}
	return strings.TrimSpace(string(r.Outcome) + " " + r.Status)
}

// Sequence is the requests around a fault. Of equal ones it has only the nearest on each side, or polls would fill it.
type Sequence struct {
	Fault    *Fault
	Why      string    // this fault was chosen; a sentence, or ""
	Requests []Request // by time

	before, after map[[4]string]Request
}

// sequence chooses the fault that tells most. It returns nil if there is none.
func (r *reader) sequence(failed *Check, dead []request.Record) *Sequence {
	around := func(f *Fault, why string) *Sequence {
		return &Sequence{Fault: f, Why: why, before: map[[4]string]Request{}, after: map[[4]string]Request{}}
	}
	all, suspects := r.run.faultsBefore(failed), r.run.Requests.suspects
	if i := slices.IndexFunc(suspects, func(f *Fault) bool { return f.carries != "" }); i >= 0 {
		return around(suspects[i], "That request carries "+suspects[i].carries+".")
	}
	for _, d := range dead {
		for _, f := range all {
			if f.hit != nil && f.hit.Connection == d.Connection || f.endedProcessOf(d.To) && f.To >= r.since(d.Sent) {
				return around(f, d.From+" was left waiting.")
			}
		}
	}
	switch {
	case len(all) == 0:
		return nil
	case len(all) == 1:
		return around(all[0], "")
	case failed == nil:
		return around(all[len(all)-1], "That was the last fault.")
	}
	return around(all[len(all)-1], "That was the last fault before the failure, and need not be its cause.")
}

func (s *Sequence) add(one Request) {
	if on := s.Fault.On; one.Fault == s.Fault {
		s.Requests = append(s.Requests, one)
		return
	} else if len(on) > 0 && !slices.Contains(on, one.From) && !slices.Contains(on, one.To) {
		return
	}
	side := s.after
	if one.Ended < s.Fault.From {
		side = s.before
	}
	if other, known := side[one.likeness()]; known && s.nearer(one, other) < 0 || !known && len(side) < maxCandidates {
		side[one.likeness()] = one
	}
}

// nearer puts first the requests that still wait, and those like the one that was hit.
func (s *Sequence) nearer(a, b Request) int {
	rank := func(q Request) int {
		if q.dead || s.Fault.hit != nil && q.Name == s.Fault.hit.Name && q.Sent > s.Fault.From {
			return 0
		}
		return 1
	}
	return cmp.Or(rank(a)-rank(b), cmp.Compare(distance(a.Sent, s.Fault.From), distance(b.Sent, s.Fault.From)))
}

func (s *Sequence) finish() {
	nearest := func(side map[[4]string]Request, n int) []Request {
		return slices.SortedFunc(maps.Values(side), s.nearer)[:min(n, len(side))]
	}
	s.Requests = slices.Concat(s.Requests, nearest(s.before, requestsBefore), nearest(s.after, requestsAfter))
	slices.SortFunc(s.Requests, bySent)
}
