package monitoring_test

import (
	"bufio"
	"errors"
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
	_, port, _ := strings.Cut(reservePort(t), ":") // in case Grafana is installed
	command.Env = append(os.Environ(), "GF_SERVER_HTTP_PORT="+port)
	command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	return command
}

func TestWatch_RunsPrometheusUntilInterrupted(t *testing.T) {
	findPrometheus(t)
	address, temporary := reservePort(t), t.TempDir()
	command := watch(t, layOut(t, []targetGroup{}), address)
	command.Env = append(command.Env, "TMPDIR="+temporary)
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
}

// Grafana cannot be installed everywhere, so a script stands in for it. It shows how it was called, and waits for its end.
const fakeGrafana = `#!/bin/sh
{ echo "$@"; echo "$WHITEWATER_DASHBOARDS"; cat "$WHITEWATER_GRAFANA_STATE"/provisioning/datasources/*; } >called.new
mv called.new called
exec sleep 600
`

func TestWatch_StartsGrafanaWithoutItsWrapper(t *testing.T) {
	findPrometheus(t)
	root, home := layOut(t, nil), t.TempDir()
	err := errors.Join(
		os.RemoveAll(filepath.Join(root, ".up")), // no cluster is running yet
		os.CopyFS(filepath.Join(root, "deploy/grafana/provisioning"), os.DirFS("../../deploy/grafana/provisioning")),
		os.Mkdir(filepath.Join(home, "bin"), 0o755), os.Mkdir(filepath.Join(home, "conf"), 0o755),
	)
	if err != nil {
		t.Fatal(err)
	}
	putExecutables(t, home, map[string]string{"bin/grafana": fakeGrafana, "conf/defaults.ini": ""})
	t.Run("until Ctrl-C", func(t *testing.T) {
		s := startWatch(t, root, "GRAFANA_HOME="+home)
		var called []byte
		s.await("Grafana to start", func() bool {
			called, err = os.ReadFile(filepath.Join(root, "called"))
			return err == nil
		})
		for _, want := range []string{"server --homepath " + home + " --config " + root + "/deploy/grafana/watch.ini", root + "/deploy/grafana/dashboards", s.url} {
			if !strings.Contains(string(called), want) {
				t.Errorf("Grafana did not get %q:\n%s", want, called)
			}
		}
	})
	if _, err := os.Stat(filepath.Join(root, ".watch")); !errors.Is(err, os.ErrNotExist) {
		t.Errorf(".watch is left after Ctrl-C: %v", err)
	}
}

// startWatch runs make watch in root until the test ends. No process may be left then.
func startWatch(t *testing.T, root string, variables ...string) *server {
	t.Helper()
	address := reservePort(t)
	command := watch(t, root, address)
	command.Env = append(command.Env, variables...)
	command.Cancel = func() error { return syscall.Kill(-command.Process.Pid, syscall.SIGINT) }
	if err := command.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = command.Wait() // the end of the test interrupts it
		if err := syscall.Kill(-command.Process.Pid, 0); err != syscall.ESRCH {
			t.Errorf("a process is left after Ctrl-C: %v", err)
		}
	})
	s := &server{t: t, url: "http://" + address, client: &http.Client{Timeout: patience, Transport: &http.Transport{DisableKeepAlives: true}}}
	s.awaitReady()
	return s
}
