package listdriver

import (
	"testing"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/trial"
)

func TestTask_EndSteps(t *testing.T) {
	for name, c := range map[string]struct {
		phase                 phase
		isMade                bool
		isBusy, staysToBeMade bool
	}{
		"its fault is made":    {phase: running, isMade: true, isBusy: true},
		"its fault has missed": {phase: running, isBusy: true, staysToBeMade: true},
		"it is released":       {phase: idle, isMade: true, staysToBeMade: true},
	} {
		one := &task{entry: &entry{}, phase: c.phase}
		one.endSteps(c.isMade)
		if one.holdsBack(one) || one.isBusy() != c.isBusy || one.isToBeMade() != c.staysToBeMade {
			t.Errorf("%s: its phase is %d", name, one.phase)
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
		"a wrong result":       {task{Attempt: here, isRepeat: true, suspicion: suspicion{wrong: &trial.Symptom{}}}, task{Attempt: there, isRepeat: true}, true},
	} {
		c.running.entry, c.running.phase = &entry{}, running
		if c.running.holdsBack(&c.waiting) != c.isHeld {
			t.Errorf("%s: want %v", name, c.isHeld)
		}
	}
}
