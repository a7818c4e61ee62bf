package console

import (
	"slices"
	"sync/atomic"
)

// outsideChanges notices the changes of links that no action of the console has made, such as those of chaosproxy ctl.
type outsideChanges struct {
	actions atomic.Int64 // rises when an action begins and when it ends, so it is odd during one

	problems []string // of the links, in the last state
	// earlier has the values of actions at the last two states. The links of a state were read at some time after the state before it.
	earlier [2]int64
}

// during marks the time of an action.
func (o *outsideChanges) during() (end func()) {
	o.actions.Add(1)
	return func() { o.actions.Add(1) }
}

// see returns an event for each change since the last state.
func (o *outsideChanges) see(s *State) []Event {
	if s.linksUnknown {
		return nil
	}
	var now []string
	for _, p := range s.linkProblems() {
		now = append(now, p.Text)
	}
	before := o.problems
	o.problems = now
	actions := o.actions.Load()
	hasActed := actions%2 == 1 || actions != o.earlier[0]
	o.earlier = [2]int64{o.earlier[1], actions}
	if hasActed {
		return nil
	}
	var events []Event
	if len(before) > 0 && len(now) == 0 {
		return []Event{{At: s.At, Text: "Another program healed all links."}}
	}
	for _, text := range before {
		if !slices.Contains(now, text) {
			events = append(events, Event{At: s.At, Text: "Another program ended this: " + text})
		}
	}
	for _, text := range now {
		if !slices.Contains(before, text) {
			events = append(events, Event{At: s.At, Text: "Another program changed the links. " + text})
		}
	}
	return events
}
