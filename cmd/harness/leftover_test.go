package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"whitewater/cmd/cmdtest"
	"whitewater/internal/command/up"
	"whitewater/internal/launch"
	"whitewater/internal/report/console"
	"whitewater/internal/runfolder"
	"whitewater/pkg/bearer"
)

// patience is the limit of each wait. It is long, because the machine may be busy.
const patience = time.Minute

// marker is a variable in the environment of every process that a test starts, and of that process's children. Its value is the process
// of the tests.
const marker = "HARNESS_TEST"

// binaryFolder returns the folder of the programs.
func binaryFolder(t testing.TB) string {
	t.Helper()
	if testing.Short() {
		t.Skip("starts real clusters")
	}
	t.Setenv(marker, fmt.Sprint(os.Getpid()))
	return cmdtest.Bin(t)
}

// children returns the command lines of the running processes that the tests have started, except the harness.
func children(t *testing.T) []string {
	t.Helper()
	processes, err := filepath.Glob("/proc/[0-9]*")
	if err != nil {
		t.Fatal(err)
	}
	var found []string
	for _, p := range processes {
		environment, err := os.ReadFile(filepath.Join(p, "environ"))
		if err != nil || !slices.Contains(strings.Split(string(environment), "\x00"), fmt.Sprint(marker, "=", os.Getpid())) {
			continue // it has ended, or belongs to somebody else
		}
		text, err := os.ReadFile(filepath.Join(p, "cmdline"))
		if program, _, _ := strings.Cut(string(text), "\x00"); err == nil && program != "" && filepath.Base(program) != "harness" {
			found = append(found, strings.ReplaceAll(string(text), "\x00", " "))
		}
	}
	return found
}

// start starts the harness and waits until it has recorded an operation.
func start(t *testing.T, bin, out string, args ...string) (*exec.Cmd, *bytes.Buffer) {
	t.Helper()
	cmd := exec.Command(filepath.Join(bin, "harness"), append([]string{"run", "--out", out}, args...)...)
	var text bytes.Buffer
	cmd.Stdout, cmd.Stderr = &text, &text
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	eventually(t, "recorded operations", func() bool {
		files, err := filepath.Glob(filepath.Join(out, "*", "*", "history.jsonl"))
		if err != nil || len(files) == 0 {
			return false
		}
		info, err := os.Stat(files[0])
		return err == nil && info.Size() > 0
	})
	return cmd, &text
}

// eventually polls the file system or the process table, which send no events.
func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	ticker := time.NewTicker(20 * time.Millisecond)
	defer ticker.Stop()
	for deadline := time.Now().Add(patience); !holds(); <-ticker.C {
		if time.Now().After(deadline) {
			t.Fatalf("no %s after %v", what, patience)
		}
	}
}

func code(t *testing.T, err error) int {
	t.Helper()
	if err == nil {
		return 0
	}
	ended, ok := errors.AsType[*exec.ExitError](err)
	if !ok {
		t.Fatal(err)
	}
	return ended.ExitCode()
}

func TestRun_PassLeavesNothingButItsFolder(t *testing.T) {
	bin, out := binaryFolder(t), t.TempDir()
	token := filepath.Join(t.TempDir(), "token") // the proxy requires it of everything that the harness asks
	if err := os.WriteFile(token, []byte("0123456789abcdef"), 0o600); err != nil {
		t.Fatal(err)
	}
	text, err := exec.Command(filepath.Join(bin, "harness"), "run", "leader-kill", "--out", out, "--seed", "11", "--token-file", token).CombinedOutput()
	if got := code(t, err); got != exitPass {
		t.Fatalf("exit code %d\n%s", got, text)
	}
	if left := children(t); len(left) > 0 {
		t.Errorf("still running: %q", left)
	}
	if !strings.Contains(string(text), "seed 11") {
		t.Errorf("the verdict does not name its seed:\n%s", text)
	}
	folder, err := filepath.Glob(filepath.Join(out, "*-11", "leader-kill"))
	if err != nil || len(folder) != 1 {
		t.Fatalf("folders %v (%v)", folder, err)
	}
	for _, name := range []string{
		"scenario.yaml", "seed", "result.json", "history.jsonl", "samples.jsonl", "faults.jsonl", "logs.json", "harness.log",
		"n1/events.jsonl", "n1/stdout.log", "n1/stderr.log", "proxy/stdout.log", "../junit.xml",
	} {
		if _, err := os.Stat(filepath.Join(folder[0], name)); err != nil {
			t.Error(err)
		}
	}
	if _, err := os.Stat(filepath.Join(folder[0], "n1/data")); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("the data of n1 is still there (%v)", err)
	}
	if log, err := os.ReadFile(filepath.Join(folder[0], "proxy/stderr.log")); err != nil || !strings.Contains(string(log), "token=true") {
		t.Errorf("the proxy requires no token (%v):\n%s", err, log)
	}
	var result runfolder.Result
	data, err := os.ReadFile(filepath.Join(folder[0], "result.json"))
	if err := errors.Join(err, json.Unmarshal(data, &result)); err != nil || result.Seed != 11 || len(result.Findings) == 0 {
		t.Errorf("result.json: %+v (%v)", result, err)
	}
}

func TestRun_RefusedFlagsAreUsage(t *testing.T) {
	bin, dir := binaryFolder(t), t.TempDir()
	file := filepath.Join(dir, "broken.yaml")
	err := os.WriteFile(file, []byte("name: broken\ndescription: flags that no node starts with\ncluster: {nodes: 3, flags: {election-timeout: 1ms}}\nexpect: {ok: {get: 1}}\n"), 0o644)
	if err != nil {
		t.Fatal(err)
	}
	text, err := exec.Command(filepath.Join(bin, "harness"), "run", file, "--out", dir, "--seed", "3").CombinedOutput()
	if got := code(t, err); got != exitUsage {
		t.Errorf("exit code %d\n%s", got, text)
	}
	for _, want := range []string{"not run", "election-timeout", file + ": n", "correct flags"} {
		if !strings.Contains(string(text), want) {
			t.Errorf("the report does not say %q:\n%s", want, text)
		}
	}
	if left := children(t); len(left) > 0 {
		t.Errorf("still running: %q", left)
	}
}

func TestRun_SignalsStopAllAndSaySo(t *testing.T) {
	bin := binaryFolder(t)
	for _, sig := range []os.Signal{os.Interrupt, syscall.SIGHUP} {
		t.Run(sig.String(), func(t *testing.T) {
			if signal.Ignored(sig) {
				t.Skip("the tests ignore SIGHUP, for example because of nohup, and so do the processes that they start")
			}
			cmd, text := start(t, bin, t.TempDir(), "steady", "leader-kill", "--parallel", "1")
			if err := cmd.Process.Signal(sig); err != nil {
				t.Fatal(err)
			}
			if got := code(t, cmd.Wait()); got != exitUnknown {
				t.Errorf("exit code %d", got)
			}
			if left := children(t); len(left) > 0 {
				t.Errorf("still running: %q", left)
			}
			if !strings.Contains(text.String(), "steady") || strings.Count(text.String(), "interrupted") < 2 {
				t.Errorf("the report does not say what was interrupted:\n%s", text)
			}
		})
	}
}

func TestRun_KillNineLeavesNothing(t *testing.T) {
	bin := binaryFolder(t)
	cmd, _ := start(t, bin, t.TempDir(), "steady")
	if len(children(t)) == 0 {
		t.Fatal("no child is running before the harness is killed")
	}
	if err := cmd.Process.Signal(syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	if err := cmd.Wait(); err == nil {
		t.Error("the killed harness exited with code 0")
	}
	eventually(t, "end of all children", func() bool { return len(children(t)) == 0 })
}

// TestDown_EndsScenario: the processes of a scenario that the page started end with the cluster.
func TestDown_EndsScenario(t *testing.T) {
	bin, dir := binaryFolder(t), t.TempDir()
	harness := func(args ...string) {
		t.Helper()
		command := exec.Command(filepath.Join(bin, "harness"), append(args, "--dir", dir)...)
		command.Dir = dir // the run's folder is there
		if output, err := command.CombinedOutput(); err != nil {
			t.Fatalf("harness %s: %v\n%s", args[0], err, output)
		}
	}
	harness("up", "--free-ports")
	t.Cleanup(func() { harness("down") })
	own := len(children(t))
	state, _, err := up.ReadState(dir)
	token, tokenErr := bearer.ReadFile(up.TokenPath(dir))
	if err := errors.Join(err, tokenErr); err != nil {
		t.Fatal(err)
	}
	if _, err := console.Do(t.Context(), state.Metrics, token, console.Action{Do: console.StartScenario, Scenario: "steady"}); err != nil {
		t.Fatal(err)
	}
	eventually(t, "nodes of the scenario", func() bool { return len(children(t)) == 2*own })
	harness("down")
	if left := children(t); len(left) > 0 {
		t.Errorf("still running: %q", left)
	}
	results, err := filepath.Glob(filepath.Join(dir, launch.DefaultOut, "*", "steady", "result.json"))
	if err != nil || len(results) != 1 {
		t.Errorf("the scenario was killed before it could write its result: %q (%v)", results, err)
	}
}
