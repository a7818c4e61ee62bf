package launch

import (
	"slices"
	"testing"
)

func TestChoose_RollingRestartOnlyByName(t *testing.T) {
	const name = "rolling-restart"
	for want, args := range map[bool][]string{false: nil, true: {name}} {
		chosen, err := Choose(args)
		got := slices.ContainsFunc(chosen, func(s Scenario) bool { return s.Name == name })
		if err != nil || got != want {
			t.Errorf("Choose(%q) has %s: %v, want %v; error: %v", args, name, got, want, err)
		}
	}
}
