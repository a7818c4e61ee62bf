package scenario

import "testing"

// Each key in the table belongs to a step, a trigger, or both, and appears once.
func TestActions(t *testing.T) {
	seen := map[string]bool{}
	for _, d := range actions() {
		_, step := d.action.(stepAction)
		_, trigger := d.action.(triggerAction)
		if !step && !trigger || seen[d.key] || d.does == "" {
			t.Errorf("%s: step %v, trigger %v, seen before %v, does %q", d.key, step, trigger, seen[d.key], d.does)
		}
		seen[d.key] = true
	}
}
