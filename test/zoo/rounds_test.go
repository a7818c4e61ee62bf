package zoo

import (
	"flag"
	"hash/crc32"
	"slices"
	"strings"
	"testing"
)

var roundsFlag = flag.String("zoo.rounds", "", "add harmless rounds before the fault, after it, both or none; by default, some get both")

// roundsEvery is how many combinations there are for one that gets rounds without the flag.
const roundsEvery = 10

// roundsOf says where a combination gets harmless rounds. Another harness may be a release without checkpoints.
func roundsOf(c combination) string {
	switch {
	case *roundsFlag != "":
		return *roundsFlag
	case *harnessFlag == "" && crc32.ChecksumIEEE([]byte(c.String()))%roundsEvery == 0:
		return "both"
	}
	return "none"
}

// scenarioInRounds returns the scenario with further rounds, which must not change its verdict.
func scenarioInRounds(t *testing.T, c combination) string {
	const item = "\n  - "
	where := roundsOf(c)
	if !oneOf(where, "none", "before", "after", "both") {
		t.Fatal("-zoo.rounds must be none, before, after or both")
	}
	parts := strings.Split(strings.TrimSuffix(scenario(c), "\n"), item)
	head, steps := parts[:1], parts[1:]
	checkpoint := []string{"checkpoint: true"}
	if oneOf(where, "before", "both") {
		steps = slices.Concat(firstRound(c), checkpoint, steps)
	}
	if oneOf(where, "after", "both") {
		steps = slices.Concat(steps, checkpoint, lastRound(c))
	}
	return strings.Join(slices.Concat(head, steps), item) + "\n"
}

// firstRound triggers no reaction. It has a fault only if the service is sure to notice one.
func firstRound(c combination) []string {
	steps := someLoad(c)
	if c.style != "plain" || c.isPooled() || !c.callsDatabase() || c.kind == "loop" {
		return steps
	}
	const delay = "{toxic: {from: app, to: db, type: latency, attributes: {latency: 20}}, name: delay}"
	return append(steps, delay, awaitLine(hitReplicas(c)[0], "worked"), "{heal: delay, after: 1s}")
}

// lastRound restarts the service. That would mend a hang, if the checkpoint had missed it.
func lastRound(c combination) []string {
	steps := someLoad(c)
	if oneOf(c.kind, "job", "loop") || c.style == "recycles" { // its process may have ended
		return steps
	}
	first := hitReplicas(c)[0]
	return append(steps, "{kill: "+first+", name: last-kill}", "{restart: "+first+", name: last-restart}")
}

func someLoad(c combination) []string {
	if !c.hasLoad() {
		return nil
	}
	return []string{"await: {ops: 2}"}
}
