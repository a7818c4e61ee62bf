package draw

import (
	"slices"
	"time"

	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

// episode is a fault from its beginning to its end.
type episode struct {
	move
	stage.Episode
	end   []plan.Step
	began time.Duration // see timeline.paused

	mayBeUnnamed bool // its nodes get their name only if they reach a failpoint
	deposed      bool // the plan has waited for a successor of its node
}

// episode returns an episode that has no steps yet.
func (t *timeline) episode(m move) *episode {
	e := &episode{move: m}
	e.Episode = stage.Episode{Timeline: &draft{t: t, e: e}, Dice: t.Dice, Scene: stage.Scene{
		Scope: t.drawer.scope, System: t.drawer.System, Nodes: t.style.nodes, Points: t.known.Points, Functions: t.known.Functions, Without: t.drawer.Without,
		Aimed: t.forced != "" || t.same != nil, Unguided: t.unguided, Rotating: t.style.pattern == rotating,
		Overlaps: len(t.active) > 0, DiskBroken: t.diskBroken(), CrashedFirst: t.crashedFirst,
	}}
	if t.slowDisks { // a disk has one fault at a time
		e.Without = append(slices.Clone(e.Without), "disk")
	}
	return e
}

// draw adds the steps that begin an episode.
func (t *timeline) draw(m move) *episode {
	e := t.episode(m)
	if m.act != nil {
		m.act(t, e)
	} else {
		m.Draw(&e.Episode)
	}
	if m.Stays {
		e.end = nil
	}
	return e
}

// draft is the [stage.Timeline] of one episode.
type draft struct {
	t  *timeline
	e  *episode
	as string // the name that Start gives to the nodes
}

func (d *draft) Start(f stage.Fault)                       { d.t.start(d.e, f, d.as) }
func (d *draft) Add(f stage.Fault)                         { d.t.add(plan.Step{Name: d.t.name(f), Action: f}) }
func (d *draft) MaybePin()                                 { d.t.pins.stay(d.t, d.e) }
func (d *draft) Pause(least, most float64)                 { d.t.pause += d.t.between(least, most) }
func (d *draft) Await(ops int, most float64)               { d.t.await(&step.Await{Ops: ops}, most) }
func (d *draft) Between(least, most float64) time.Duration { return d.t.between(least, most) }
func (d *draft) Times(factor float64) time.Duration        { return d.t.style.times(factor) }

func (d *draft) Aim(but ...string) string {
	if (d.e.AtPoint || d.e.AtFunction) && (d.t.forced != "" || len(d.t.active) == 0 && d.e.Halts) {
		return d.Bind(but...) // later steps need the name, even if the point is not reached
	}
	target := d.t.aim(d.e, but...)
	d.as, d.e.mayBeUnnamed = d.e.Bound, d.e.AtPoint || d.e.AtFunction
	return target
}

func (d *draft) Bind(but ...string) string {
	target := d.t.aim(d.e, but...)
	d.t.bind(target, d.e.Bound)
	return d.e.Bound
}

func (d *draft) AddFirst(f stage.Fault) {
	d.t.steps, d.t.crashedFirst = slices.Insert(d.t.steps, 0, plan.Step{Name: "first-start", Action: f}), true
}

func (d *draft) MaybeOneProcess() {
	if t, sys := d.t, d.e.System; sys.Has(system.Processes) && t.Chance(0.5) {
		t.steps[len(t.steps)-1].Process = stage.OneOf(t.Dice, t.drawer.processesOf(d.e.Target)...)
	}
}
