package zoo

import (
	"encoding/json"
	"slices"
	"testing"

	"whitewater/cmd/cmdtest"
)

type finding struct{ Check, Verdict, Excuse string }

// findingsByTry returns the findings of each try of the harness in a folder, the first try first.
func findingsByTry(t *testing.T, dir string) [][]finding {
	var tries [][]finding
	results := append(readAll(t, dir, "runs/*/plan*/result.json"), readAll(t, dir, "runs/*/stop-restart*/result.json")...)
	for _, text := range results {
		var result struct{ Findings []finding }
		must(t, json.Unmarshal([]byte(text), &result))
		tries = append(tries, result.Findings)
	}
	return tries
}

// lastFindings returns the findings of the last try.
func lastFindings(t *testing.T, dir string) []finding {
	tries := findingsByTry(t, dir)
	if len(tries) == 0 {
		return nil
	}
	return tries[len(tries)-1]
}

// countBusyTries notes each try that the harness has repeated by itself because of a busy host.
func countBusyTries(t *testing.T, dir string) {
	tries := findingsByTry(t, dir)
	for i, findings := range tries {
		if i < len(tries)-1 && hasBusyHost(findings) {
			cmdtest.RepeatOnBusyHost(t, "a try of the harness gave unknown")
		}
	}
}

func hasBusyHost(findings []finding) bool {
	return slices.ContainsFunc(findings, func(f finding) bool { return oneOf(f.Excuse, "busy-host", "stalled-tracer", "dropped-packets") })
}
