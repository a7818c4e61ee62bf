package scenario

import (
	"context"
	"fmt"
	"slices"

	"whitewater/pkg/chaos"
)

// heal ends a link fault, a disk fault or a trigger. Its value is the name of the step that began it, or "all".
type heal string

const healAll heal = "all"

func (c *heal) validate(v value, _ *Step) {
	inTrigger := slices.Contains(v.Path(), "do")
	if *c == healAll && !inTrigger {
		return
	}
	faults := "a fault of links or disks"
	if inTrigger {
		faults = "a fault of links"
	}
	v.namesStep(string(*c), faults, func(st *Step) bool {
		f, ok := st.action.(faultAction)
		_, notByProxy := f.(endingAction)
		return ok && f.endedBy() == byHeal && !(inTrigger && notByProxy)
	})
}

// changes returns the changes with which a trigger ends a link fault.
func (c *heal) changes(_ context.Context, r *run, _ *Step, _ string, _ Duration) (chaos.Changes, error) {
	e, err := r.ledger.active(string(*c))
	if err != nil {
		return nil, err
	}
	return e.undo, nil
}

func (c *heal) do(ctx context.Context, r *run, _ *Step) ([]string, error) {
	if *c == healAll {
		return nil, r.heal(ctx, r.ledger.endedBy(byHeal))
	}
	e, err := r.ledger.active(string(*c))
	if err != nil {
		return nil, err
	}
	return nil, r.heal(ctx, []*entry{e})
}

// heal ends faults.
func (r *run) heal(ctx context.Context, faults []*entry) error {
	r.setMark()
	for _, e := range faults {
		var err error
		if a, ok := e.action.(endingAction); ok {
			err = a.end(ctx, r, e)
		} else if err = r.net.apply(ctx, e.undo...); isGone(err) { // a trigger has ended it
			err = nil
		}
		if err != nil {
			return fmt.Errorf("heal %s: %w", e.Name, err)
		}
	}
	return r.end(ctx, faults)
}
