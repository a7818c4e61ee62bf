package trap

import (
	"slices"
	"strings"
	"sync"
	"time"

	"whitewater/internal/network/request"
	"whitewater/pkg/harness/record"
)

const (
	// spacing is how long a caller is left alone after a hit. Many bugs show only if the next requests work: a second failure would make
	// the caller begin its work again, which mends the damage.
	spacing = 100 * time.Millisecond
	// maxSeen bounds the kinds of requests that a trap remembers. Beyond it, none is new.
	maxSeen = 5000
)

// sort is what the requests of all replicas have in common.
type sort struct {
	port uint16
	name string
}

// Trap has at most one armed set. Any goroutine may use it, and the zero value is ready.
type Trap struct {
	mu    sync.Mutex // also guards its sets
	seen  map[sort]bool
	calls map[string]bool // the names among those that clients have sent
	set   *Set
	stall *stall // may be nil
}

// Set is rules that were armed together. Each strikes once. Of two that fit, the earlier comes first.
type Set struct {
	trap    *Trap
	rules   []*armed
	strikes []*Strike
	closed  bool
}

// Arm replaces the armed set.
func (t *Trap) Arm(rules []Rule) *Set {
	s := &Set{trap: t}
	for _, r := range rules {
		s.rules = append(s.rules, arm(r))
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, r := range s.rules {
		r.Narrow = r.Narrow && strings.Contains(r.Name, request.Value) && !t.hasManyWords(r)
	}
	t.set = s
	return s
}

// hasManyWords reports whether so many names fit a rule that their words are values, too.
func (t *Trap) hasManyWords(r *armed) bool {
	const most = 8
	fitting := map[uint16]int{} // by port
	for known := range t.seen {
		if r.name.MatchString(known.name) {
			fitting[known.port]++
		}
		if fitting[known.port] > most {
			return true
		}
	}
	return false
}

// Offer returns the strike that acts at a moment, or nil.
func (t *Trap) Offer(m request.Moment) (s *Strike) {
	t.mu.Lock()
	defer t.mu.Unlock()
	isNew := m.Idle == 0 && t.isNew(m.Port, m.Name)
	if t.set != nil {
		s = t.set.again(m)
	}
	isArmed := t.set != nil && !t.set.closed
	if s == nil && isArmed {
		s = t.set.choose(m, isNew)
	}
	if isNew && (s != nil || !isArmed) {
		t.remember(m)
	}
	if s == nil {
		return t.stall.hold(m)
	}
	return s
}

func (t *Trap) isNew(port uint16, name string) bool {
	return !t.seen[sort{port, name}] && len(t.seen) < maxSeen
}

// remember also takes the first name, because the next request of the sort may come in two segments.
func (t *Trap) remember(m request.Moment) {
	if t.seen == nil {
		t.seen = map[sort]bool{}
		t.calls = map[string]bool{}
	}
	if m.From == record.Clients {
		t.calls[m.Name] = true
	}
	t.seen[sort{m.Port, m.Name}] = true
	if m.FirstName != "" {
		t.seen[sort{m.Port, m.FirstName}] = true
	}
}

// hadChance reports whether a rule has met the request at its first moment. One for new requests has not, if the first name is known.
func (s *Set) hadChance(r *armed, m request.Moment) bool {
	if !m.IsSecond || !r.namesFormerly(m) {
		return false
	}
	return !r.New || s.trap.isNew(m.Port, m.FirstName)
}

// isSibling reports whether a request fits a narrow rule only as "GET /users/me" fits "GET /users/{}".
func (s *Set) isSibling(r *armed, m request.Moment) bool {
	isOther := r.Narrow && m.Name != r.Name && !r.namesFormerly(m)
	return isOther && s.trap.seen[sort{m.Port, m.Name}] && s.trap.seen[sort{m.Port, r.Name}]
}

// isInCall reports whether a request belongs to the call of a rule. A known call such as "GET /users/me" is no "GET /users/{}".
func (s *Set) isInCall(r *armed, m request.Moment) bool {
	switch r.Call {
	case "", m.CallName:
		return true
	case Background:
		return m.Call == request.NoCall
	}
	isSibling := s.trap.calls[m.CallName] && s.trap.calls[r.Call]
	return m.CallName != "" && !isSibling && r.call.MatchString(m.CallName)
}

// again returns the strike that hits a retry of its request.
func (s *Set) again(m request.Moment) *Strike {
	for _, r := range s.rules {
		k := r.strike
		if k == nil || k.Ended() != 0 || k.isSpent() {
			continue
		}
		isRetry := k.repeats() && k.hit.Caller == m.From && k.hit.Name == r.nameOf(m) && (m.Name == r.struck || !s.isSibling(r, m))
		isOfOtherCall := r.Call != "" && m.Call != k.hit.Call && (r.Times == 0 || !s.isInCall(r, m))
		if k.endsRestart(m) || (isRetry && !isOfOtherCall && r.fits(m)) {
			k.count()
			return k
		}
	}
	return nil
}

// choose begins a strike. A new request needs no spacing: it is probably the caller's answer to the last hit, and may not come again.
// A kill or a pause overlaps with nothing, so that nothing hinders a restart, or the replica that takes over.
func (s *Set) choose(m request.Moment, isNew bool) *Strike {
	busy, now := false, record.Monotonic()
	for _, k := range s.strikes {
		lasts := k.Ended() == 0
		isTooSoon := !isNew && !k.AtOnce && k.hit.Caller == m.From && time.Duration(now-max(k.last.Load(), k.Ended())) < spacing
		if isTooSoon || (lasts && k.Then.Halts()) {
			return nil
		}
		busy = busy || lasts
	}
	for i, r := range s.rules {
		if r.strike != nil || (r.New && !isNew) || (busy && r.Then.Halts()) || s.hadChance(r, m) || !r.fits(m) || s.isSibling(r, m) || !s.isInCall(r, m) {
			continue
		}
		r.matches++
		if r.matches >= r.Nth {
			r.strike = newStrike(r, i, m)
			r.struck = m.Name
			s.strikes = append(s.strikes, r.strike)
			return r.strike
		}
	}
	return nil
}

// Strikes returns those so far, oldest first.
func (s *Set) Strikes() []*Strike {
	s.trap.mu.Lock()
	defer s.trap.mu.Unlock()
	return slices.Clip(s.strikes)
}

// Close prevents further strikes. Those that have begun go on.
func (s *Set) Close() {
	s.trap.mu.Lock()
	defer s.trap.mu.Unlock()
	s.closed = true
}

// End closes the set, and ends its strikes.
func (s *Set) End() {
	s.Close()
	for _, k := range s.Strikes() {
		k.End()
	}
}
