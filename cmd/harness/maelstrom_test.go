package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"golang.org/x/sync/errgroup"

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
	if out, err := cmdtest.Go(t, "build", "-o", proxy, "../../examples/maelstrom/proxy").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	if !cmdtest.UsePython(t) {
		t.Skip("needs python3: apt-get install python3")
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
		// Every message passes n0, whichever nodes the clients choose.
		{broken + "broadcast_once.py", "broadcast", "drop: {from: n0, method: broadcast, match: message > 0, count: 1}", `fail .* set\b(?s:.*)missing at n\d`, nil},
		{broken + "colliding_ids.py", "unique-ids", lossy, `fail .* unique-ids\b(?s:.*) returned the id \d+, which n\d had returned`, nil},
	}
	var group errgroup.Group
	group.SetLimit(5) // most of them wait for a message that never comes
	for _, tc := range tests {
		args := []string{"test", "--maelstrom", tc.program, "--workload", tc.workload, "--seed", "1", "--out", t.TempDir(), writeScenario(t, tc.fault)}
		group.Go(func() error {
			out, err := exec.Command(filepath.Join(bin, "harness"), append(args, tc.args...)...).CombinedOutput()
			want := exitPass
			if strings.HasPrefix(tc.verdict, "fail") {
				want = exitFail
			}
			if got := code(t, err); got != want || !regexp.MustCompile(tc.verdict).Match(out) {
				t.Errorf("%s: exit code %d, want %d and %s:\n%s", tc.program, got, want, tc.verdict, out)
			}
			return nil
		})
	}
	_ = group.Wait() // they report their own errors
	if left := children(t); len(left) > 0 {
		t.Errorf("still running: %q", left)
	}
}

// TestMaelstromCommand: the workloads and faults of "harness maelstrom test" pass with a sound node, and fail with an unsound one.
// scripts/gossip-glomers has the commands of the challenges in their full length.
func TestMaelstromCommand(t *testing.T) {
	bin, dir := binaryFolder(t), t.TempDir()
	sound, unsound := filepath.Join(dir, "glomers"), "testdata/maelstrom/unsound.py"
	if out, err := cmdtest.Go(t, "build", "-o", sound, "../../examples/maelstrom/glomers").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	if !cmdtest.UsePython(t) {
		t.Skip("needs python3: apt-get install python3")
	}
	if err := os.Symlink(filepath.Join(bin, "harness"), filepath.Join(dir, "maelstrom")); err != nil {
		t.Fatal(err)
	}
	var all sync.WaitGroup // most of their time is the wait before the final reads
	for _, c := range []struct{ program, flags, says string }{
		{sound, "-w broadcast --node-count 11 --latency 20 --nemesis partition,one-way,pause", `^pass (?s:.*):msgs-per-op \d(?s:.*):stable-latencies \{0 \d+, 0.5 [1-9]`},
		{sound, "-w pn-counter --node-count 2 --nemesis kill", `^pass `},
		{sound, "-w kafka --node-count 2 --nemesis kill", `^pass `},
		{sound, "-w txn-list-append --nodes n1 --log-net-send", `send c0 -> n1 .*"node_ids":\["n1"\](?s:.*)^pass `},
		{sound, "-w txn-rw-register --node-count 2 --consistency-models read-committed --nemesis partition", `^pass `},
		{sound, "-w txn-list-append --node-count 2", `^fail .* isolation`},
		{sound, "-w broadcast --node-count 1 --nemesis kill", `^fail .* set`},
		{"testdata/maelstrom/broadcast_once.py", "-w broadcast --node-count 2 --nemesis one-way", `^fail .* set`},
		{unsound, "-w g-counter --node-count 2", `^fail .* counter`},
		{unsound, "-w kafka --node-count 2", `^fail .* logs`},
	} {
		all.Go(func() {
			args := append([]string{"test", "--bin", c.program, "--store", dir, "--time-limit=6", "--rate=40", "--seed=1"}, strings.Fields(c.flags)...)
			out, err := exec.Command(filepath.Join(dir, "maelstrom"), args...).CombinedOutput()
			if !regexp.MustCompile("(?m)"+c.says).Match(out) || (err == nil) != strings.Contains(c.says, "^pass") {
				t.Errorf("seed 1: %s: %v, want %s:\n%s", c.flags, err, c.says, out)
			}
		})
	}
	all.Wait()
}
