package fault

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"whitewater/internal/base/plural"
	toxics "whitewater/pkg/chaos/toxic"
)

// How implements [stage.Disturbing].
func (t *Toxic) How() string {
	switch {
	case t.OneConnection:
		return "a connection that hung"
	case t.Type == toxics.Latency:
		return t.delay()
	case t.Attributes["loss_rate"] > 0:
		return fmt.Sprintf("a packet loss of %.3g%%", 100*t.Attributes["loss_rate"])
	}
	var attributes []string
	for _, name := range slices.Sorted(maps.Keys(t.Attributes)) {
		attributes = append(attributes, fmt.Sprintf("%s %.10g", name, t.Attributes[name]))
	}
	if len(attributes) == 0 {
		return "the toxic " + t.Type
	}
	return fmt.Sprintf("the toxic %s (%s)", t.Type, strings.Join(attributes, ", "))
}

func (t *Toxic) delay() string {
	text := fmt.Sprintf("a delay of %.10g ms", t.Attributes["latency"])
	if t.Grow > 0 {
		text = fmt.Sprintf("a delay that grew to %.10g ms", t.Attributes["latency"])
	}
	if jitter := t.Attributes["jitter"]; jitter > 0 {
		text += fmt.Sprintf(" ± %.10g ms", jitter)
	}
	return text
}

// How implements [stage.Disturbing].
func (p *Preset) How() string { return "the preset " + string(*p) }

// How implements [stage.Disturbing].
func (t *Trigger) How() string {
	var actions []string
	for _, r := range t.Reactions {
		if !slices.Contains(actions, r.Action.Key()) {
			actions = append(actions, r.Action.Key())
		}
	}
	messages := strings.TrimSpace(t.When.Method + " " + cmp.Or(t.When.Kind, "request") + "s")
	return fmt.Sprintf("a trigger on %s (%s: %s)", messages, plural.Noun(len(actions), "action"), strings.Join(actions, ", "))
}
