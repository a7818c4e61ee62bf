package trap

import (
	"slices"

	"whitewater/internal/network/request"
	"whitewater/pkg/harness/record"
)

// stall holds the background work of all services.
type stall struct {
	after   *Set // may be nil
	isOfJob bool
	holds   []*Strike
}

// Stall holds each request that belongs to no call of the clients, until end is called. With a set, that begins when its first rule strikes.
// "isOfJob" says that this rule hits background work, whose retry is then held even if it falls within a call.
func (t *Trap) Stall(after *Set, isOfJob bool) (end func()) {
	s := &stall{after: after, isOfJob: isOfJob}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.stall = s
	return func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		t.stall = nil
		for _, k := range s.holds {
			k.End()
		}
	}
}

// hold returns nil if a moment is not stalled. s may be nil.
func (s *stall) hold(m request.Moment) *Strike {
	if s == nil || m.Reply || m.Idle > 0 || m.From == record.Clients {
		return nil
	}
	isRetry := false
	if s.after != nil {
		first := s.after.rules[0]
		if first.strike == nil {
			return nil
		}
		isRetry = s.isOfJob && slices.Contains(first.From, m.From) && first.names(m)
	}
	if m.Call != request.NoCall && !isRetry {
		return nil
	}
	k := newStrike(&armed{Rule: Rule{Then: request.Hold}}, 0, m)
	s.holds = append(s.holds, k)
	return k
}
