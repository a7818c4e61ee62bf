package step

import (
	"context"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// Load changes how much the clients do.
type Load string

// The values of a Load.
const (
	LoadPause   Load = "pause"
	LoadDrain   Load = "drain"
	LoadResume  Load = "resume"
	LoadBurst   Load = "burst"
	LoadTrickle Load = "trickle"
	LoadFlood   Load = "flood"
	// LoadEachTest is carried out by the runner, which has the suite.
	LoadEachTest Load = "each-test"
)

func (*Load) Key() string { return "load" }
func (*Load) Does() string {
	return "`pause`: clients begin no operation; `drain`: the same, and the step waits for running operations; " +
		"`trickle`: they [do very little](#how-a-run-ends); `resume`: they continue as usual; `burst`: the same, and each begins an operation now; " +
		"`flood`: the same, and 32 parallel drivers start at once; `each-test`: like `drain`, and then each test of the suite runs alone"
}
func (*Load) Needs() []system.Ability { return nil }

func (l *Load) Validate(v stage.Value) {
	yamlfile.OneOf(v.Value, "word", *l, []Load{LoadPause, LoadDrain, LoadResume, LoadBurst, LoadTrickle, LoadFlood, LoadEachTest})
}

func (l *Load) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	switch {
	case s.Load == nil: // test commands have their own pace
	case *l == LoadTrickle:
		s.Load.Pace().Trickle()
	case *l == LoadResume:
		s.Load.Pace().Steady()
	case *l == LoadBurst, *l == LoadFlood:
		s.Load.Pace().Steady()
		s.Load.Pace().Burst()
	}
	for _, load := range s.Loads() {
		if *l != LoadPause && *l != LoadDrain {
			load.Resume()
		} else {
			load.Pause()
		}
	}
	if drivers, can := s.Drivers.(stage.Flooding); can && *l == LoadFlood {
		return nil, drivers.Flood()
	}
	if *l != LoadDrain {
		return nil, nil
	}
	ctx, cancel := context.WithTimeout(ctx, st.Within)
	defer cancel()
	for _, load := range s.Loads() {
		if err := load.Drain(ctx); err != nil {
			return nil, err
		}
	}
	return nil, nil
}
