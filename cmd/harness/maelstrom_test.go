package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"whitewater/cmd/cmdtest"
)

// writeScenario writes a scenario file with one fault of the messages between nodes.
func writeScenario(t *testing.T, fault string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "fault.yaml")
	text := `
name: fault
description: Messages between nodes meet a fault.
load: {clients: 6, keys: 2, rate: 200, request_timeout: 2s, deadline: 10s}
timeline:
  - ` + fault + `
    effect: {hits: 1}
  - await: {ops: 120}
    within: 60s
  - heal: all
  - await: {ops: 20}
    within: 60s
expect:
  ok: {get: 20, put: 10}
`
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}

// TestMaelstrom: sound nodes pass under faults, and each broken one is caught by the check for its workload.
func TestMaelstrom(t *testing.T) {
	bin := binaryFolder(t)
	proxy := filepath.Join(t.TempDir(), "proxy")
	if out, err := exec.Command("go", "build", "-o", proxy, "../../examples/maelstrom/proxy").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	if !cmdtest.UsePython(t) {
		t.Skip("no python3: apt-get install python3")
	}
	const (
		examples = "../../examples/maelstrom/"
		broken   = "testdata/maelstrom/"
		late     = "delay: {delay: 40ms, jitter: 40ms}"
		lossy    = "drop: {probability: 0.1}"
	)
	tests := []struct {
		program, workload, fault string
		verdict                  string   // a regular expression that the report matches
		args                     []string // further ones of harness test
	}{
		{examples + "raft.py", "lin-kv", lossy, `pass +\S*fault.yaml`, nil},
		{examples + "broadcast.py", "broadcast", lossy, `pass +\S*fault.yaml`, nil},
		{examples + "g_set.py", "g-set", late, `pass +\S*fault.yaml`, nil},
		{examples + "unique_ids.py", "unique-ids", lossy, `pass +\S*fault.yaml.*\n(?s:.*)link-faults`, nil},
		{proxy, "lin-kv", lossy, `pass +\S*fault.yaml`, nil},
		{proxy, "lin-kv", lossy, `fail .* linearizability`, []string{"--arg", "seq-kv"}},
		{broken + "stale_reads.py", "lin-kv", late, `fail .* linearizability`, nil},
		{broken + "broadcast_once.py", "broadcast", "drop: {from: n1, method: broadcast, match: message > 0, count: 1}", `fail .* set\b(?s:.*)missing at n\d`, nil},
		{broken + "colliding_ids.py", "unique-ids", lossy, `fail .* unique-ids\b(?s:.*) returned the id \d+, which n\d had returned`, nil},
	}
	t.Run("group", func(t *testing.T) { // returns when all have ended
		for _, tc := range tests {
			t.Run(filepath.Base(tc.program), func(t *testing.T) {
				t.Parallel()
				args := []string{"test", "--maelstrom", tc.program, "--workload", tc.workload, "--out", t.TempDir(), writeScenario(t, tc.fault)}
				out, err := exec.Command(filepath.Join(bin, "harness"), append(args, tc.args...)...).CombinedOutput()
				want := exitPass
				if strings.HasPrefix(tc.verdict, "fail") {
					want = exitFail
				}
				if got := code(t, err); got != want || !regexp.MustCompile(tc.verdict).Match(out) {
					t.Errorf("exit code %d, want %d and %s:\n%s", got, want, tc.verdict, out)
				}
			})
		}
	})
	if left := children(t); len(left) > 0 {
		t.Errorf("still running: %q", left)
	}
}
