package link

import (
	"slices"

	"whitewater/pkg/chaos/trigger"
)

// sighting is a match of a trigger on one message. In phase After, it is counted only once the message has been written.
type sighting struct {
	trigger *trigger.Trigger
	value   string
	firing  trigger.Firing
}

// count reports the match to the trigger, which can then fire.
func (s sighting) count() { s.trigger.Count(s.value, s.firing) }

// trigger counts m, as it was received, for each trigger that it matches.
func (f *frameFlow) trigger(m *message) {
	link := f.conn.link
	for _, t := range f.policy.Triggers {
		if t.NeedsRequest(m.frame, m.method) {
			m.requestMatched = append(m.requestMatched, t)
		}
		if !t.Matches(m.frame, m.method, slices.Contains(m.requestMatched, t)) {
			continue
		}
		s := sighting{t, t.Value(m.frame.Body), trigger.Firing{
			Link: link.Name, Source: link.Source, Target: link.Target, Connection: f.conn.number, Kind: m.frame.Kind, Method: m.method,
		}}
		if t.Phase == trigger.After {
			m.after = append(m.after, s)
		} else {
			s.count()
		}
	}
}

// forwarded counts the matches of a message that has been written completely.
func forwarded(after []sighting) {
	for _, s := range after {
		s.count()
	}
}
