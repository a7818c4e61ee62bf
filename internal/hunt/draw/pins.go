package draw

import (
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

// pins keeps some clients at a node in trouble. By themselves they would leave it, and nobody would see its answers.
type pins struct {
	held  bool
	crowd bool // nearly all clients stay with the next node
}

// stay often lets some clients stay with the node of an episode.
func (p *pins) stay(t *timeline, e *episode) {
	if all := t.style.load.Clients; p.crowd {
		p.hold(t, e, all-all/8, false)
	} else if t.Chance(0.6) {
		p.hold(t, e, (all-t.style.load.Readers)/stage.OneOf(t.Dice, 2, 4), t.Chance(0.4))
	}
}

// readFrom sometimes lets a few clients read from a node that will have to catch up, unless they stay with another.
func (p *pins) readFrom(t *timeline, e *episode) {
	if !p.held && t.Chance(0.5) {
		p.hold(t, e, t.style.load.Clients/4, true)
	}
}

// hold binds some clients to the node of an episode, if it has only one.
func (p *pins) hold(t *timeline, e *episode, clients int, reads bool) {
	if t.drawer.servesAlone(e.Target) && !t.unguided && t.drawer.System.Has(system.Clients) {
		p.held = true
		t.add(plan.Step{Action: &step.Pin{Node: stage.On(e.Bound).Selector, Clients: max(1, clients), Reads: reads}})
	}
}

// release frees the clients once no fault is active.
func (p *pins) release(t *timeline) {
	if len(t.active) == 0 {
		p.free(t)
	}
}

func (p *pins) free(t *timeline) {
	if p.held {
		p.held = false
		t.add(plan.Step{Action: new(step.Unpin(true))})
	}
}
