package steady

import (
	"slices"
	"time"
)

const (
	// slot is the resolution in which the tracker counts requests.
	slot = 50 * time.Millisecond
	// regularSlots is how often a request must be seen until it counts as regular. After manySlots, one long pause does not matter.
	regularSlots, manySlots = 3, 8
)

// series is the times of some requests.
type series struct {
	first, last int64
	slots       int
	longestGap  time.Duration
	recent      []int64 // the last manySlots
}

func (s *series) add(when int64) {
	gap := time.Duration(when - s.last)
	if s.slots == 0 {
		*s = series{first: when}
	} else if gap < slot {
		return
	} else {
		s.longestGap = max(s.longestGap, gap)
	}
	s.last = when
	s.slots++
	s.recent = append(s.recent[max(0, len(s.recent)+1-manySlots):], when)
}

// isEven reports whether the requests have come at even intervals, and twice or more since their caller was ready.
func (s *series) isEven(ready int64) bool {
	const leastSpan = 800 * time.Millisecond
	early, _ := slices.BinarySearch(s.recent, ready)
	since := len(s.recent) - early
	if since < 2 || s.slots < regularSlots || time.Duration(s.last-s.first) < leastSpan {
		return false
	}
	times := s.recent[len(s.recent)-max(since, regularSlots):]
	var gaps []int64
	for i := range len(times) - 1 {
		gaps = append(gaps, times[i+1]-times[i])
	}
	slices.Sort(gaps)
	return since == manySlots || 2*gaps[len(gaps)-2] >= gaps[len(gaps)-1]
}

// isRecent reports whether something that recurs after such pauses has not stopped.
func isRecent(last int64, pause time.Duration, now int64) bool {
	return time.Duration(now-last) <= 2*pause+500*time.Millisecond
}

// samples is the latest requests of a poll.
type samples []sample

type sample struct {
	ended int64
	took  time.Duration
}

func (all *samples) add(r Request) {
	const most = 12
	*all = append((*all)[max(0, len(*all)+1-most):], sample{r.Ended, r.Took})
}

// vigour is how hard a service polls.
type vigour struct {
	rate    float64 // requests in a second
	waiters float64 // the mean number of requests that are open
}

// vigour returns zero if there are too few samples.
func (all samples) vigour() vigour {
	const least = 4
	if len(all) < least {
		return vigour{}
	}
	span := max(slot, time.Duration(all[len(all)-1].ended-all[0].ended))
	var open time.Duration
	for _, one := range all {
		open += one.took
	}
	return vigour{rate: float64(len(all)-1) / span.Seconds(), waiters: open.Seconds() / (span + all[0].took).Seconds()}
}

// isFarBelow compares the waiters of a poll that blocks, because the load sets its rate. A rate that only the host's speed limits says nothing.
func (v vigour) isFarBelow(usual vigour) bool {
	const share, blocks, spins = 0.6, 0.9, 20
	if usual.waiters >= blocks {
		return v.waiters < share*usual.waiters
	}
	return usual.rate < spins && v.rate < share*usual.rate
}
