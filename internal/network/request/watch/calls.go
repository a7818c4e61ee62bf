package watch

import (
	"slices"

	"whitewater/internal/network/request"
	"whitewater/pkg/harness/record"
)

// mostServed bounds the requests that are followed for one machine.
const mostServed = 64

// serving has, for each machine, the requests that it may still be working on for a client.
type serving map[string][]*call

// attribute says for each moment of a segment which request of a client has caused it, and what its transaction writes.
func (s serving) attribute(moments []request.Moment) {
	for i := range moments {
		m := &moments[i]
		one := m.Answerer.(*call)
		if !m.Reply && !m.IsSecond {
			s.add(one)
		}
		m.Call = one.Call
		m.Writes = one.writes()
		if one.origin != nil {
			m.CallName = one.origin.Name
		}
	}
}

func (s serving) add(one *call) {
	if one.From != record.Clients {
		one.origin, one.Call = s.originOf(one)
	} else if one.IsAwaited() {
		one.origin, one.Call = one, one.Sent
	}
	if one.Call != request.NoCall && !one.Lone && len(s.at(one.To)) < mostServed {
		s[one.To] = append(s[one.To], one)
	}
}

// originOf returns the only request of a client for which the caller works, or else the only one with which it shares an identifier.
func (s serving) originOf(one *call) (origin *call, id int64) {
	served := s.at(one.From)
	if len(served) == 0 {
		return nil, request.NoCall
	}
	isOfOther := func(other *call) bool { return other.origin != served[0].origin }
	if !slices.ContainsFunc(served, isOfOther) {
		return served[0].origin, served[0].Call
	}
	for _, other := range served {
		if other.origin == origin || !one.sharesIdentifier(other) {
			continue
		}
		if origin != nil {
			return nil, request.SeveralCalls
		}
		origin = other.origin
	}
	if origin == nil {
		return nil, request.SeveralCalls
	}
	return origin, origin.Sent
}

// at forgets the requests that a machine is done with, and returns the others.
func (s serving) at(machine string) []*call {
	if len(s[machine]) > 0 {
		s[machine] = slices.DeleteFunc(s[machine], func(one *call) bool { return one.isOver() || (one.origin != nil && one.origin.isOver()) })
	}
	return s[machine]
}

func (one *call) isOver() bool { return one.begun || one.Ended != 0 || one.on.callerEnded != 0 }

func (one *call) sharesIdentifier(other *call) bool {
	theirs := request.ValuesOf(&other.Record).Asked
	return slices.ContainsFunc(request.ValuesOf(&one.Record).Asked, func(t request.Token) bool { return slices.Contains(theirs, t) })
}
