package monitoring_test

import (
	"bufio"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// watch returns the command of `make watch`, for a cluster whose targets are laid out in root. Its process group is its own, so
// that the test can send it a Ctrl-C as a terminal does.
func watch(t *testing.T, root string, args ...string) *exec.Cmd {
	t.Helper()
	script, err := filepath.Abs("../../scripts/watch")
	if err != nil {
		t.Fatal(err)
	}
	command := exec.CommandContext(t.Context(), "/bin/sh", append([]string{script}, args...)...)
	command.Dir = root
	command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	return command
}

func TestWatch_RunsPrometheusUntilInterrupted(t *testing.T) {
	findPrometheus(t)
	address, temporary := reservePort(t), t.TempDir()
	command := watch(t, layOut(t, []targetGroup{}), address)
	command.Env = append(os.Environ(), "TMPDIR="+temporary)
	output, err := command.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := command.Start(); err != nil {
		t.Fatal(err)
	}
	if line, err := bufio.NewReader(output).ReadString('\n'); err != nil || !strings.Contains(line, "http://"+address) {
		t.Errorf("the first line is %q (%v), want the address http://%s", line, err, address)
	}
	s := &server{t: t, url: "http://" + address, client: &http.Client{Timeout: patience, Transport: &http.Transport{DisableKeepAlives: true}}}
	s.awaitReady()
	if err := syscall.Kill(-command.Process.Pid, syscall.SIGINT); err != nil {
		t.Fatal(err)
	}
	if err := command.Wait(); err != nil {
		t.Errorf("after Ctrl-C: %v, want exit code 0", err)
	}
	if err := syscall.Kill(-command.Process.Pid, 0); err != syscall.ESRCH {
		t.Errorf("a process is left after Ctrl-C: %v", err)
	}
	if left, err := os.ReadDir(temporary); err != nil || len(left) > 0 {
		t.Errorf("files are left after Ctrl-C: %v %v", left, err)
	}
}

func TestWatch_SaysWhatIsMissing(t *testing.T) {
	programs := t.TempDir()
	command := watch(t, layOut(t, []targetGroup{}))
	command.Env = []string{"PATH=" + programs}
	output, err := command.CombinedOutput()
	if err == nil || !strings.Contains(string(output), "apt-get install prometheus") {
		t.Errorf("without prometheus: %v, %q; want the package to install", err, output)
	}

	if err := os.WriteFile(filepath.Join(programs, "prometheus"), []byte("#!/bin/sh\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	command = watch(t, t.TempDir())
	command.Env = []string{"PATH=" + programs}
	output, err = command.CombinedOutput()
	if err == nil || !strings.Contains(string(output), "make up") {
		t.Errorf("without a cluster: %v, %q; want the command that starts one", err, output)
	}
}
