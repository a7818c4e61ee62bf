package plan

import (
	"cmp"
	"fmt"
	"time"

	"whitewater/internal/plan/selector"
)

// Advice implements yamlfile.Advising for steps that users expect from other tools.
func (Step) Advice(key, value string) string {
	switch key {
	case "isolate":
		return fmt.Sprintf("write `partition: {groups: [%s, rest]}`", cmp.Or(value, selector.Leader))
	case "sleep", "wait":
		if _, err := time.ParseDuration(value); err != nil {
			value = "2s"
		}
		return fmt.Sprintf("add `after: %s` to the next step, or wait for an event, as in `await: {ops: 100}`", value)
	}
	return ""
}
