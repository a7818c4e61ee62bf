package draw

import (
	"errors"
	"slices"

	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

// namesPerRound keeps the names of steps in different rounds apart.
const namesPerRound = 100

// Round returns a plan with one more round, or nil if it can have none. "seed" is that from which the plan was drawn.
func (d Drawer) Round(p *plan.Plan, seed uint64, known repertoire.Known) *plan.Plan {
	const attempts = 20
	if plan.HasStep(p, isSkip) { // it has used the time-outs up, and may have to be repeated with exact skips
		return nil
	}
	have := p.Instruments(d.System)
	first := d.timeline(seed, known).style
	if !slices.Contains(have, "disks") {
		d.NoDisks = errors.New("the run has begun without the disk model")
	}
	if !slices.Contains(have, "clocks") {
		d.NoClocks = errors.New("the run has begun with the real clocks")
	}
	dice := source(seed, uint64(1000+len(p.Timeline)))
	for range attempts {
		t := d.timeline(dice.Uint64(), known)
		t.continues(first, len(plan.Rounds(WithRound(p, nil))))
		t.forgotten = forgottenIn(p)
		t.drawSteps()
		grown, err := WithRound(p, t.steps).Checked()
		if err == nil && slices.Equal(grown.Instruments(d.System), have) && canFollow(t.steps, p, d.System) {
			return grown
		}
	}
	return nil
}

// continues makes the timeline that of a further round, in a run that has begun with a style.
func (t *timeline) continues(first style, round int) {
	t.style.cluster = first.cluster
	t.style.load = first.load
	t.style.load.Preload = 0
	t.style.failover = first.failover
	t.round = round
	t.count = round * namesPerRound
	t.crashedFirst = true
}

// WithRound returns a plan with more steps, after a checkpoint if it has had a fault.
func WithRound(p *plan.Plan, steps []plan.Step) *plan.Plan {
	grown := *p
	grown.Timeline = slices.Clone(p.Timeline)
	if plan.HasStep(p, isFault) {
		grown.Timeline = append(grown.Timeline, plan.Step{Action: step.NewCheckpoint()})
	}
	grown.Timeline = append(grown.Timeline, steps...)
	return &grown
}

// canFollow reports whether steps test something, and need nothing that only the start of a run can prepare.
func canFollow(steps []plan.Step, p *plan.Plan, sys *system.System) bool {
	round := &plan.Plan{Timeline: steps}
	hitsClients := func(st *plan.Step) bool {
		return st.Action != nil && slices.Contains(st.Action.Needs(), system.ClientFaults)
	}
	seesClients := sys.Has(system.TestCommands) || plan.HasStep(p, hitsClients)
	return plan.HasStep(round, isFault) && (seesClients || !plan.HasStep(round, hitsClients))
}

func forgottenIn(p *plan.Plan) (n int) {
	plan.Walk(p.Timeline, func(st *plan.Step) {
		if list, is := st.Action.(*fault.Requests); is && list.Each[0].Then == request.Forget {
			n++
		}
	})
	return n
}

func isFault(st *plan.Step) bool {
	_, is := st.Action.(stage.Fault)
	return is
}

func isSkip(st *plan.Step) bool {
	_, is := st.Action.(*step.Skip)
	return is
}
