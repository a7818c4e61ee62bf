package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"whitewater/internal/cluster"
)

// panics is a system that prints a panic at its start if a condition holds.
const panics = `
name: panics
nodes: 1
ports: [client]
command: [sh, -c, 'if %s; then printf "panic: boom\n\ngoroutine 1 [running]:\n"; fi; touch "${dir}/started"; echo ready; exec sleep 1000']
ready: {output: ready, within: 60s}
client: {driver: redis, url: "redis://${listen.client}"}
`

const tracedRestart = "{name: traced, cluster: {instruments: clocks}, load: {off: true}, timeline: [kill: n1, restart: n1]}"

func TestControl_SaysWhatAFailureNeeds(t *testing.T) {
	bin := binaryFolder(t)
	if err := cluster.OwnClocksError(); err != nil {
		t.Skip(err)
	}
	for name, c := range map[string]struct{ condition, verdict, says string }{
		"faults":      {`test -e "${dir}/started"`, "fail", "it needs the faults"},
		"nothing":     {"true", "fail", "it fails without any fault, also without"},
		"instruments": {`grep -q "TracerPid:.[1-9]" /proc/self/status`, "unknown", "5 of 5 control runs failed with it"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			for name, text := range map[string]string{"system.yaml": fmt.Sprintf(panics, c.condition), "scenario.yaml": tracedRestart} {
				if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
					t.Fatal(err)
				}
			}
			harness := func(args ...string) {
				run := exec.CommandContext(t.Context(), filepath.Join(bin, "harness"), args...)
				run.Dir = dir
				if output, err := run.CombinedOutput(); !regexp.MustCompile("(?ms)^" + c.verdict + " .*" + c.says).Match(output) {
					t.Fatalf("%v: %s(%v), want %+v", args, output, err, c)
				}
			}
			harness("test", "system.yaml", "scenario.yaml", "--control")
			reports, _ := filepath.Glob(filepath.Join(dir, "runs/*/*/report.html"))
			if len(reports) != 1 {
				t.Fatalf("the reports are %v", reports)
			}
			harness("check", filepath.Dir(reports[0]))
			if page, err := os.ReadFile(reports[0]); !strings.Contains(string(page), c.says) || !strings.Contains(string(page), "panic: boom") {
				t.Errorf("the report lacks the outcome or the finding (%v)", err)
			}
		})
	}
}
