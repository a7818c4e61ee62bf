package stage

import (
	"context"
	"time"

	"whitewater/internal/base/sleep"
)

// Pausable is load that steps can hold back.
type Pausable interface {
	// Pause prevents new work. What has begun continues.
	Pause()
	Resume()
	// Drain waits for the work that has begun. It must be called after Pause.
	Drain(context.Context) error
}

// Drivers are those of the user's test commands that make load.
type Drivers interface {
	Pausable
	// Driven returns how many have succeeded.
	Driven() int
	// AwaitDriven waits until more than n have succeeded, or the context ends. It returns at once if none is repeated.
	AwaitDriven(ctx context.Context, n int)
}

// Flooding is [Drivers] of which many more can start at once, each for one time.
type Flooding interface{ Flood() error }

// Observed is implemented by [Drivers] whose services are observed until the first fault.
type Observed interface {
	// AwaitRegular waits, for a limited time, until the load has shown which requests of the services are regular.
	AwaitRegular(context.Context) error
}

// Meter sees the requests of the drivers.
type Meter interface {
	// Served returns how many are known to have been served.
	Served() int
	// AwaitService waits while they are refused, or until the context ends.
	AwaitService(context.Context)
}

// Loads returns the clients and the drivers, as far as the run has them.
func (s *Stage) Loads() (all []Pausable) {
	if s.Load != nil {
		all = append(all, s.Load)
	}
	if s.Drivers != nil {
		all = append(all, s.Drivers)
	}
	return all
}

// MarkLoad moves the baseline of operations to now.
func (s *Stage) MarkLoad() {
	if s.Load != nil {
		s.Mark.OK = s.Load.Stats().Total.OK
	} else if s.Drivers != nil {
		s.Mark.OK, s.Mark.Driven = s.requestsServed(), s.Drivers.Driven()
	}
}

// AwaitDrivers waits for n served requests in a run without clients. Drivers keep no rate, so it lasts at least as long as n operations
// would take at the scenario's. They may also be slow or invisible, so it settles for fewer once a driver has ended. It always ends before
// "within". The time since the mark does not count, because a restart may have taken all of it.
func (s *Stage) AwaitDrivers(ctx context.Context, n int, within time.Duration) error {
	const longestCount = 3 * time.Second
	long := time.Duration(min(float64(n)/s.Rate, within.Seconds()/2) * float64(time.Second))
	if s.Drivers == nil {
		return sleep.For(ctx, long)
	}
	limited, cancel := context.WithTimeout(ctx, within*3/4)
	defer cancel()
	most := long + longestCount
	if s.Lenient { // a hunt gains more from further faults
		most = min(most, 2*long)
	}
	if s.countServed(limited, n, long, most) {
		return ctx.Err()
	}
	longer, cancel := context.WithTimeout(limited, within/4)
	defer cancel()
	s.Drivers.AwaitDriven(longer, s.Mark.Driven)
	if s.Meter != nil && s.requestsServed() == s.Mark.OK && len(s.Ledger.Open()) == 0 { // the system may be warming up
		if s.Meter.AwaitService(limited); s.requestsServed() > s.Mark.OK {
			s.countServed(limited, n, long, most)
		}
	}
	return ctx.Err()
}

// countServed waits for "least", and then for n served requests since the mark, while their pace promises them within "most". It reports
// whether they have come.
func (s *Stage) countServed(ctx context.Context, n int, least, most time.Duration) bool {
	const poll = 10 * time.Millisecond
	began, before := time.Now(), s.requestsServed()
	needed := s.Mark.OK + n - before
	for pause := least; sleep.For(ctx, pause) == nil; pause = poll {
		if got := s.requestsServed() - before; got >= needed || float64(got)/float64(needed) < time.Since(began).Seconds()/most.Seconds() {
			return got >= needed
		}
	}
	return false
}

func (s *Stage) requestsServed() int {
	if s.Meter == nil {
		return 0
	}
	return s.Meter.Served()
}
