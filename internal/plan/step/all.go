package step

import (
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/stage"
)

// All returns an empty value of every action that a step can have.
func All() []stage.Action {
	all := []stage.Action{&Await{}, &Bind{}}
	for _, f := range fault.All() {
		all = append(all, f)
	}
	return append(all,
		new(fault.Heal), new(fault.Release), &Restart{}, &Resume{}, &Wipe{}, &Start{}, &Sync{}, &Skip{}, &Survey{},
		&Members{}, &Transfer{}, &Snapshot{}, &Act{}, new(Load), &Fill{}, &Pin{}, new(Unpin), new(Checkpoint),
	)
}
