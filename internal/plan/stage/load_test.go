package stage

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/internal/base/sleep"
)

// steadyDrivers are refused until a moment, and then served at a rate.
type steadyDrivers struct {
	Drivers
	from time.Time
	rate float64
}

func (d steadyDrivers) Served() int                      { return int(max(0, time.Since(d.from).Seconds()*d.rate)) }
func (d steadyDrivers) AwaitDriven(context.Context, int) {}
func (d steadyDrivers) AwaitService(ctx context.Context) {
	_ = sleep.For(ctx, time.Until(d.from)+10*time.Millisecond)
}

func TestAwaitDrivers_CountsServedRequests(t *testing.T) {
	for _, c := range []struct{ refused, rate, want time.Duration }{{0, 5000, 1}, {0, 50, 2}, {0, 2, 1}, {0, 0, 1}, {8, 5000, 9}, {99, 50, 15}} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			d := steadyDrivers{from: began.Add(c.refused * time.Second), rate: float64(c.rate)}
			s := &Stage{Rate: 100, Drivers: d, Meter: d}
			if err := s.AwaitDrivers(t.Context(), 100, 20*time.Second); err != nil || time.Since(began).Round(time.Second) != c.want*time.Second {
				t.Errorf("%d: took %v (%v)", c, time.Since(began), err)
			}
		})
	}
}
