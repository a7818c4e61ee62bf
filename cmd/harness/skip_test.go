package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/cluster"
)

// skipProject writes a system with the server of testdata/skip/node.py and other roles of it, and returns the arguments that test it.
func skipProject(t testing.TB, timeline, check string, roles ...string) []string {
	python, err := exec.Command("python3", "-c", "import sys; print(end=sys.executable)").Output() // a wrapper can be slow
	if err != nil {
		t.Skip("needs python3")
	}
	if err := cluster.OwnClocksError(); err != nil {
		t.Skip(err)
	}
	dir, system := t.TempDir(), "name: long\ntests: tests\nrecovery: 1m\nenv: {DATA: '${data}'}\nroles:\n"
	program, _ := filepath.Abs("testdata/skip/node.py")
	for i, role := range append([]string{"serve"}, roles...) {
		system += fmt.Sprintf("  %c: {command: [%q, -uS, %q, %s], ready: {output: ready, within: 1m}}\n", 'a'+i, python, program, role)
	}
	for name, text := range map[string]string{
		"system.yaml": system, "plan.yaml": "name: plan\nneeds: tests\ntimeline: " + timeline, "tests/finally_check": "#!/bin/bash\n" + check,
	} {
		_ = os.Mkdir(dir+"/tests", 0o755)
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	return []string{"test", dir + "/system.yaml", dir + "/plan.yaml", "--control=false", "--tries=1"}
}

func TestSkip(t *testing.T) {
	harness := needMachines(t)
	const done, hour = "echo >/dev/tcp/b/7000", "--longest-timeout=1h"
	const asserted = `ok=true; ` + done + ` || ok=false
echo '{"antithesis_assert": {"hit": true, "must_hit": true, "assert_type": "always", "display_type": "Always", "message": "done", "id": "done", "condition": '$ok'}}' >>"$ANTITHESIS_SDK_LOCAL_OUTPUT"`
	args := func(timeline, check, role string, flags ...string) []string {
		return slices.Concat([]string{harness}, skipProject(t, timeline, check, strings.Split(role, ";")...), flags)
	}
	for name, c := range map[string]struct {
		args       []string
		code       int
		file, text string
	}{
		"work holds the jumps back": {args(`[{disk: {of: a, slow: 50ms}}, {toxic: {type: latency, attributes: {latency: 5}}},
  {toxic: {type: packet_loss, attributes: {loss_rate: 0.05}}}, skip: 10m]`, "", "ask, a;ask, localhost"), exitPass, "b/stdout.log", "answered 52\n"},
		"keep-alive finds a reboot":    {args("[skip: 1m, power: a, restart: a, skip: 1h]", "", "keep, a"), exitPass, "b/stdout.log", "ConnectionResetError after 1000.0"},
		"keep-alive runs out in a cut": {args("[skip: 1m, {partition: {groups: [a, b]}}, skip: 1h]", "", "keep, a"), exitPass, "b/stdout.log", "TimeoutError after 2000.0\nconnect: Connection timed out"},
		"a timeout after the skip": {args(`[skip: 1m, {partition: {groups: [a, b]}}, skip: 1994s,
  {await: {printed: {of: b, line: TimeoutError}}, within: 1m}]`, "", "keep, a"), exitPass, "b/stdout.log", "TimeoutError after 2000.0"},
		"timeouts up to the end":     {args("[{partition: {groups: [a, b]}}, skip: 7s]", "", "dial, a"), exitPass, "b/stdout.log", "timed out"},
		"a job that comes back":      {args("[pause: b, skip: 1m]", asserted, "work, 3600", hour), exitPass, "report.html", "passed only after the longest timeout"},
		"a job beside a poller":      {args("[pause: b]", done, "work, 3600;poll", "--longest-timeout=24h"), exitPass, "report.html", "timers fired up to 2m57s late"},
		"a check that waits":         {args("[pause: b]", "sleep 3000; "+done, "work, 6000", hour), exitPass, "report.html", "while a check waited"},
		"a wait in the disk model":   {args("[skip: 1h]\ncluster: {instruments: disks}", "", "aio"), exitPass, "b/stdout.log", "1000.0 2000.0 3000.0"},
		"the short timers of TCP":    {args("[skip: 10m]", "", "timers"), exitPass, "b/stdout.log", "got x"},
		"a job that is lost":         {args("[pause: b]", asserted, "work, 1e6", hour), exitFail, "result.json", "was false in finally_check.1"},
		"a failure by a stride":      {args("[skip: {for: 30m, stride: 10m}]", "", "punctual"), exitUnknown, "result.json", "merged-ticks"},
		"a failure despite a stride": {args("[skip: {for: 30m, stride: 10m}]", done, "work, 1e6"), exitFail, "result.json", "Connection refused"},
		"a thread that spins":        {args("[skip: 1h]", done, "spin"), exitUnknown, "result.json", `on b, the process \"python`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			run := startOnMachines(t, c.args...)
			if got := code(t, run.Wait()); got != c.code || !strings.Contains(run.file(c.file), c.text) {
				t.Errorf("exit code %d, want %d and %q in %s:\n%s\n%.500s", got, c.code, c.text, c.file, &run.said, run.file("b/stdout.log"))
			}
		})
	}
}

func TestSkip_AHuntKeepsALatePass(t *testing.T) {
	harness, dir := needMachines(t), filepath.Join(t.TempDir(), "hunt")
	system := skipProject(t, "", "echo >/dev/tcp/b/7000", "work, 3600")[1]
	said, _ := exec.Command(harness, "hunt", system, "--longest-timeout=1h", "--faults=pause", "--for=1s", "--parallel=1", "--seed=1", "--dir", dir).CombinedOutput()
	if kept, err := filepath.Glob(dir + "/warnings/test-command-*/report.html"); len(kept) == 0 || !strings.Contains(string(said), "finally_check passed only after") || strings.Contains(string(said), "no fault had an effect") {
		t.Errorf("seed 1: %v\n%s", err, said)
	}
}

func TestSkip_InImages(t *testing.T) {
	run := busyboxProjects(t)(`
  web: {BOX, healthcheck: {test: /get localhost}}
  cron: {BOX, restart: always, depends_on: {web: {condition: service_healthy}}, command: "sh -c 'sleep 1000; exec busybox timeout 60 /get web'"}`,
		"[skip: 1h]")
	if got, said := code(t, run.Wait()), run.file("cron/stdout.log"); got != exitPass || said != "hellohellohello" {
		t.Errorf("exit code %d, and the job printed %q:\n%s", got, said, &run.said)
	}
}

// The harness lists no processes after a command that has left none behind. It must still find those that were.
func TestCommands_LeaveNoOrphans(t *testing.T) {
	harness := needMachines(t)
	args := skipProject(t, "[pause: b]", `! grep -q '^State:.[RSD]' /proc/$(<orphan)/status && [ -s orphan ]`, "work, 1e6")
	if err := os.WriteFile(filepath.Join(filepath.Dir(args[1]), "tests/first_leave"), []byte("#!/bin/sh\nsleep 1000 >&- 2>&- &\necho $! >orphan"), 0o755); err != nil {
		t.Fatal(err)
	}
	if run := startOnMachines(t, append([]string{harness}, args...)...); code(t, run.Wait()) != exitPass {
		t.Error(&run.said)
	}
}
