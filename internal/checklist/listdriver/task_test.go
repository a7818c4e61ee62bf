package listdriver

import (
	"testing"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/trial"
)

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
		if one.holdsBack(one) || one.isBusy() != c.isBusy || one.isToBeMade() != c.staysToBeMade {
			t.Errorf("%s: its state is %d", name, one.state)
		}
	}
}

func TestTask_OnlyRepeatsOfDifferentSitesRunSideBySide(t *testing.T) {
	here, there := listed.Attempt{Site: listed.Site{Call: "GET /a"}}, listed.Attempt{Site: listed.Site{Call: "GET /b"}}
	for name, c := range map[string]struct {
		running, waiting task
		isHeld           bool
	}{
		"repeats of two sites": {task{Attempt: here, isRepeat: true}, task{Attempt: there, isRepeat: true}, false},
		"repeats of one site":  {task{Attempt: here, isRepeat: true}, task{Attempt: here, isRepeat: true}, true},
		"a first attempt":      {task{Attempt: here}, task{Attempt: there, isRepeat: true}, true},
		"a wrong result":       {task{Attempt: here, isRepeat: true, wrong: &trial.Symptom{}}, task{Attempt: there, isRepeat: true}, true},
	} {
		c.running.entry, c.running.state = &entry{}, running
		if c.running.holdsBack(&c.waiting) != c.isHeld {
			t.Errorf("%s: want %v", name, c.isHeld)
		}
	}
}
