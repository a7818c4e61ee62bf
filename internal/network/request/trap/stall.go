package trap

import (
	"slices"

	"whitewater/internal/network/request"
	"whitewater/pkg/harness/record"
)

// stall holds the background work of all services.
type stall struct {
	like  request.Hit
	holds []*Strike
}

// Stall holds each request that belongs to no call of the clients, until end is called. It also holds those that are like a hit, because
// the retry of a job can fall within a call.
func (t *Trap) Stall(like request.Hit) (end func()) {
	s := &stall{like: like}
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
	isRetry := m.From == s.like.Caller && (m.Name == s.like.Name || slices.Contains(m.Formerly.All(), s.like.Name))
	if m.Call != request.NoCall && !isRetry {
		return nil
	}
	k := newStrike(&armed{Rule: Rule{Then: request.Hold}}, 0, m)
	s.holds = append(s.holds, k)
	return k
}
