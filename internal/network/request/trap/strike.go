package trap

import (
	"sync"
	"sync/atomic"
	"time"

	"whitewater/internal/network/request"
	"whitewater/pkg/harness/record"
)

// afterGivingUp is how long something late still waits once the caller has given up. In this time, a retry can overtake it.
const afterGivingUp = 400 * time.Millisecond

// A caller that leaves before shortestTimeout has not waited for a reply at all, as after the last message of TLS.
const shortestTimeout = 20 * time.Millisecond

const longestAbort = 5 * time.Second

// longestGap is how long a series waits for its next request. A caller whose pool has run empty sends none.
const longestGap = 5 * time.Second

// longestRestart is how long a callee that seems to restart waits for its caller's next connection.
const longestRestart = 2 * time.Second

// Strike is a fault at one request. It is over after the time of its rule. Until then, an action that breaks the connection also hits
// the caller's further requests of that name. Without a time, such an action is over at once, and any other lasts until End.
//
// With Times, it is a series: it hits so many of these requests. It is over after the last one, or after its time. Without a time, it
// is also over if the next request does not come.
//
// A kill or a pause always lasts until End. The request or the reply waits meanwhile, unless Release lets it go.
type Strike struct {
	Rule
	At int64 // CLOCK_MONOTONIC

	hit       request.Hit
	port      uint16
	owesError bool        // it has closed a connection, and the next one gets the error; the trap's lock guards it
	chosen    int         // requests; the trap's lock guards it
	gap       *time.Timer // of a series without a time
	released  chan struct{}
	release   sync.Once

	last, ended atomic.Int64 // the times of the last hit and of the end
	hits        atomic.Int64
	finished    atomic.Int64 // see Finish
	others      atomic.Int64
	gaveUp      atomic.Int64 // after how long
}

func newStrike(r *armed, position int, m request.Moment) *Strike {
	s := &Strike{Rule: r.Rule, At: record.Monotonic(), released: make(chan struct{})}
	s.hit = request.Hit{
		Aim:    request.Aim{Name: r.nameOf(m), Then: r.Then, Empty: m.Empty, Resting: r.Idle >= request.LongIdle, Times: r.Times},
		Caller: m.From, Callee: m.To, Connection: m.Connection, Sent: m.Sent, Call: m.Call, CallName: m.CallName, Rule: position,
	}
	s.port = m.Port
	s.owesError = r.Then == request.Refuse && m.Answer(r.Then).Restarts
	s.count()
	switch {
	case r.For > 0 && !r.Then.Halts():
		time.AfterFunc(r.For, s.End)
	case r.Times > 0:
		s.gap = time.AfterFunc(longestGap, s.End)
	case r.Then == request.Abort: // the switch ends it, unless the callee hangs
		time.AfterFunc(longestAbort, s.End)
	case s.owesError:
		time.AfterFunc(longestRestart, s.End)
	case r.For == 0 && r.Then.Breaks():
		s.End()
	}
	return s
}

// endsRestart reports whether a request gets the error that the strike owes, whatever its name.
func (s *Strike) endsRestart(m request.Moment) bool {
	isOnLink := m.From == s.hit.Caller && m.To == s.hit.Callee && m.Port == s.port
	if !s.owesError || !isOnLink || m.Reply || m.Idle > 0 || m.Answer(s.Then).Reply == "" {
		return false
	}
	s.owesError = false
	if !s.repeats() {
		s.End()
	}
	return true
}

// count notes that a request was chosen. For two actions, only the switch knows whether that has led to a hit.
func (s *Strike) count() {
	s.last.Store(record.Monotonic())
	if !s.Then.Is(request.Forget, request.Abort) {
		s.hits.Add(1)
	}
	s.chosen++
	if s.gap != nil {
		s.gap.Reset(longestGap)
	}
	if s.isSpent() && s.Then != request.Abort {
		s.End()
	}
}

// repeats reports whether the strike is meant for more than one request.
func (s *Strike) repeats() bool { return s.Then.Breaks() && (s.For > 0 || s.Times > 0) }

// isSpent reports whether a series has had all its requests.
func (s *Strike) isSpent() bool { return s.Times > 0 && s.chosen >= s.Times }

// Finish says that the switch is done with an abort. The strike ends with its last one.
func (s *Strike) Finish() {
	finished := int(s.finished.Add(1))
	if !s.repeats() || finished == s.Times {
		s.End()
	}
}

// Count notes a hit: a segment of a forgotten connection has vanished, or a transaction has been aborted.
func (s *Strike) Count() {
	s.last.Store(record.Monotonic())
	s.hits.Add(1)
}

// Hit describes the request, without the names of the services.
func (s *Strike) Hit() request.Hit {
	hit := s.hit
	hit.Others = int(s.others.Load())
	if waited := time.Duration(s.gaveUp.Load()); waited >= shortestTimeout {
		hit.GaveUp = waited
	}
	return hit
}

// Hits returns how many requests it has hit.
func (s *Strike) Hits() int { return int(s.hits.Load()) }

// EndsOthers notes further requests that end with the connection.
func (s *Strike) EndsOthers(n int) { s.others.Add(int64(n)) }

// Miss says that the action could not be carried out.
func (s *Strike) Miss() { s.hits.Store(0) }

// GiveUp says that the caller no longer waits.
func (s *Strike) GiveUp() {
	if s.Then.Is(request.Late, request.LateReply) && s.Ended() == 0 && s.gaveUp.CompareAndSwap(0, record.Monotonic()-s.At) {
		time.AfterFunc(afterGivingUp, s.End)
	}
}

// Release lets the request or the reply go on.
func (s *Strike) Release() { s.release.Do(func() { close(s.released) }) }

// Released is closed by Release and by End.
func (s *Strike) Released() <-chan struct{} { return s.released }

// End ends the strike. It may be repeated.
func (s *Strike) End() {
	s.ended.CompareAndSwap(0, record.Monotonic())
	s.Release()
}

// Ended returns when the strike was over; 0: it is not.
func (s *Strike) Ended() int64 { return s.ended.Load() }
