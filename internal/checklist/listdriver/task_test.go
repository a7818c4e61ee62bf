package listdriver

import "testing"

func TestTask_EndSteps(t *testing.T) {
	for name, c := range map[string]struct {
		state                 state
		isMade                bool
		isBusy, staysToBeMade bool
	}{
		"its fault is made":    {state: running, isMade: true, isBusy: true},
		"its fault has missed": {state: running, isBusy: true, staysToBeMade: true},
		"it is released":       {state: inNoRound, isMade: true, staysToBeMade: true},
	} {
		one := &task{entry: &entry{}, state: c.state}
		one.endSteps(c.isMade)
		if one.holdsBack() || one.isBusy() != c.isBusy || one.isToBeMade() != c.staysToBeMade {
			t.Errorf("%s: its state is %d", name, one.state)
		}
	}
}
