package fault

import (
	"context"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/instrument/clock"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// Drift makes all clocks and timers of nodes run fast or slow. After a heal they keep what they have gained or lost.
type Drift struct {
	onClocks
	Nodes selector.Selector `yaml:"nodes"`
	// Rate is how many seconds pass on the nodes in one true second, from 0.1 to 10.
	Rate float64 `yaml:"rate"`
}

func (*Drift) Key() string                { return check.FaultDrift }
func (*Drift) Does() string               { return "makes the clocks of nodes run fast or slow" }
func (d *Drift) Needs() []system.Ability  { return d.Nodes.Needs() }
func (*Drift) Prepare(o *cluster.Options) { o.Clocks, o.Drift = true, true }
func (*Drift) EndedBy() stage.Ending      { return stage.ByHeal }

func (*Drift) Words() stage.Words {
	return stage.Words{Began: "the clock of % began to drift", During: "the clock of % drifted", Ended: "the clock of % ran at the true rate again"}
}

func (d *Drift) Validate(v stage.Value) {
	v.At("nodes").Nodes(d.Nodes)
	if inRange := clock.MinRate <= d.Rate && d.Rate <= clock.MaxRate; !inRange || d.Rate == 1 {
		v.At("rate").Wrong("write a rate from %v to %v other than 1, such as 1.1 for a clock that is 10 %% fast", clock.MinRate, clock.MaxRate)
	}
}

func (d *Drift) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	e, err := s.BeginOnNodes(ctx, d, st, d.Nodes)
	if err != nil {
		return nil, err
	}
	e.Rate = d.Rate
	return e.Nodes, setRates(s, e.Nodes, nil)
}

// Measure counts the nodes that have read a clock since its rate was changed.
func (*Drift) Measure(s *stage.Stage, e *stage.Entry) {
	countReaders(s, e, func(seen cluster.Seen) int64 { return seen.Drift })
}

func (d *Drift) End(_ context.Context, s *stage.Stage, e *stage.Entry) error {
	d.Measure(s, e)
	return setRates(s, e.Nodes, e)
}

// setRates gives each node the rate of its newest drift, apart from one that is ending.
func setRates(s *stage.Stage, nodes []string, ending *stage.Entry) error {
	for _, n := range nodes {
		rate := 1.0
		for _, e := range s.Ledger.Open() {
			if e != ending && e.Kind == check.FaultDrift && slices.Contains(e.Nodes, n) {
				rate = e.Rate
			}
		}
		s.Journal.Add(runfolder.Entry{Clock: &runfolder.ClockMove{Node: n, Mono: record.Monotonic(), Rate: rate}})
		if err := s.Cluster.SetClockRate(n, rate); err != nil {
			return err
		}
	}
	return nil
}

func (*Drift) Moves() []stage.Move {
	unfair := func(s *system.System) string {
		if s.IsForeign() && s.Has(system.EventLog) {
			return "checks compare the times of its events with real time"
		}
		return ""
	}
	return []stage.Move{{Weight: 1, Draw: drawDrift, OnClock: true, OnRate: true, Companion: check.FaultClock, Unfair: unfair}}
}

// drawDrift keeps the rates of two nodes within the 10 % that leases usually allow for.
func drawDrift(e *stage.Episode) {
	const slow, fast = 0.96, 1.04
	rate := stage.OneOf(e.Dice, slow, fast)
	if e.System.Has(system.Heartbeats) { // their limit counts true seconds
		rate = slow
	}
	e.Start(&Drift{Nodes: selector.Of(e.Aim()), Rate: rate})
}
