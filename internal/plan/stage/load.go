package stage

import (
	"context"
	"time"

	"whitewater/internal/sleep"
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
		s.Mark.OK = s.Drivers.Driven()
	}
}

// AwaitDrivers stands for a wait for n operations in a run without clients, because nobody knows how many operations a driver makes. It
// lasts as long as they would take at the scenario's rate, and a little longer if no driver has ended in that time. It always ends
// before "within". The time since the mark does not count, because a restart may have taken all of it.
func (s *Stage) AwaitDrivers(ctx context.Context, n int, within time.Duration) error {
	long := time.Duration(min(float64(n)/s.Rate, within.Seconds()/2) * float64(time.Second))
	if err := sleep.For(ctx, long); err != nil || s.Drivers == nil {
		return err
	}
	longer, cancel := context.WithTimeout(ctx, within/4)
	defer cancel()
	s.Drivers.AwaitDriven(longer, s.Mark.OK)
	return ctx.Err()
}
