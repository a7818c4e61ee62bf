package fault

import (
	"whitewater/internal/check"
	"whitewater/internal/plan/stage"
	message "whitewater/pkg/chaos/fault"
)

// All returns an empty value of every fault. Their order decides which plan a hunt draws from a seed.
func All() []stage.Drawn {
	return []stage.Drawn{
		&Kill{},
		&Stop{},
		&Pause{},
		&Power{},
		&Failpoint{},
		&Disk{},
		&Damage{},
		&Clock{},
		&Drift{},
		&Partition{},
		&Toxic{},
		&Message{Type: message.Drop},
		&Message{Type: message.Error},
		&Message{Type: message.Delay},
		&Message{Type: message.Duplicate},
		&Message{Type: message.Reorder},
		&Message{Type: message.Hold},
		&Message{Type: message.Corrupt},
		new(Preset),
		&Trigger{},
		&DNS{},
		&Readdress{},
		&Request{},
		&Requests{},
	}
}

// Reactions returns an empty value of everything that a trigger can do.
func Reactions() []stage.Reaction {
	var all []stage.Reaction
	for _, f := range All() {
		if r, ok := f.(stage.Reaction); ok {
			all = append(all, r)
		}
	}
	return append(all, new(Release), new(Heal), &Reset{})
}

// WordsOf returns how reports speak of a kind of fault that a run has recorded, and false if no fault has that kind.
func WordsOf(kind string) (stage.Words, bool) {
	if kind == check.FaultRestart { // releases recorded a stop under this kind
		kind = check.FaultStop
	}
	for _, f := range All() {
		if f.Key() == kind {
			return f.Words(), true
		}
	}
	return stage.Words{}, false
}

// WordsFor is like WordsOf, but also knows what a failpoint or a fault at a request did, and where.
func WordsFor(f check.Fault) (stage.Words, bool) {
	if f.Request != nil {
		return requestWords(f), true
	}
	if f.Kind == check.FaultFailpoint {
		return failpointWords(f.Then, f.Target), true
	}
	return WordsOf(f.Kind)
}
