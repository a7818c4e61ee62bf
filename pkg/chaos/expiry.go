package chaos

import (
	"fmt"
	"slices"
	"time"
)

// expiry is the time at which a toxic, a message fault or a partition is removed automatically; zero: never.
type expiry struct{ at time.Time }

const maxDurationMS = 30 * 24 * 60 * 60 * 1000

func newExpiry(now time.Time, durationMS int64) expiry {
	if durationMS == 0 {
		return expiry{}
	}
	return expiry{now.Add(time.Duration(durationMS) * time.Millisecond)}
}

func validateDuration(ms int64) error {
	if ms < 0 || ms > maxDurationMS {
		return fmt.Errorf("duration_ms %d: must be from 1 to %d, or absent for no time limit", ms, int64(maxDurationMS))
	}
	return nil
}

func (e expiry) isOver(now time.Time) bool { return !e.at.IsZero() && !e.at.After(now) }

// leftMS returns the remaining time in milliseconds, at least 1. It returns 0 if there is no time limit.
func (e expiry) leftMS() int64 {
	if e.at.IsZero() {
		return 0
	}
	return max(1, time.Until(e.at).Milliseconds())
}

// expiries returns the expiry of everything that can have a duration.
func (s *state) expiries() []expiry {
	var ends []expiry
	for _, p := range s.partitions {
		ends = append(ends, p.expiry)
	}
	for _, l := range s.links {
		for _, t := range l.toxics {
			ends = append(ends, t.expiry)
		}
		for _, f := range l.faults {
			ends = append(ends, f.expiry)
		}
	}
	return slices.DeleteFunc(ends, func(e expiry) bool { return e.at.IsZero() })
}

// scheduleExpiryLocked sets the timer to the earliest expiry.
func (s *Server) scheduleExpiryLocked() {
	if s.expiry != nil {
		s.expiry.Stop()
		s.expiry = nil
	}
	if ends := s.state.expiries(); len(ends) > 0 && !s.closed {
		first := slices.MinFunc(ends, func(a, b expiry) int { return a.at.Compare(b.at) })
		s.expiry = time.AfterFunc(time.Until(first.at), s.expire)
	}
}

// expire ends, in one step, everything whose duration is over.
func (s *Server) expire() {
	if _, err := s.run(Applied{Cause: CauseExpiry}, nil, []func(*step) (any, error){expire}); err != nil {
		s.log.Debug("expiry", "err", err)
	}
}

func expire(st *step) (any, error) {
	for name, p := range st.partitions {
		if p.isOver(st.now) {
			st.also = append(st.also, Heal{name})
		}
	}
	for _, l := range st.sortedLinks() {
		for _, t := range l.toxics {
			if t.isOver(st.now) {
				st.also = append(st.also, RemoveToxic{l.Name, t.Name})
			}
		}
		for _, f := range l.faults {
			if f.isOver(st.now) {
				st.also = append(st.also, RemoveFault{l.Name, f.Name})
			}
		}
	}
	for _, c := range st.also {
		k, err := kindOf(c)
		if err != nil {
			return nil, err
		}
		if _, err := k.apply(c, st); err != nil {
			return nil, err
		}
	}
	return nil, nil
}
