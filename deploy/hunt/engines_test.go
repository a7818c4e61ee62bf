package hunt

import (
	"bytes"
	"errors"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"whitewater/internal/campaign/campaignfolder"
)

var engines = flag.Bool("engines", false, "test the recipes and --on slurm against real servers")

// inside is set for a test that runs in its own namespaces.
const inside = "WHITEWATER_TEST_ISOLATED"

// need skips the test without -engines or without one of the programs. It puts the harness into PATH.
func need(t *testing.T, programs ...string) {
	t.Helper()
	if !*engines {
		t.Skip("only with the flag -engines, as in make slurm-test")
	}
	if os.Getenv(inside) != "" {
		return
	}
	bin, _ := filepath.Abs("../../bin")
	if _, err := os.Stat(bin + "/harness"); err != nil {
		t.Fatalf("%v: run make build", err)
	}
	t.Setenv("PATH", bin+":"+os.Getenv("PATH")+":/usr/sbin:/sbin")
	for _, program := range programs {
		if _, err := exec.LookPath(program); err != nil {
			t.Skipf("needs %s", program)
		}
	}
}

// isolated runs the test again in namespaces that have only a loopback interface, and returns true there. So its servers can use fixed
// ports, nobody else can reach them, and all processes end with the test.
func isolated(t *testing.T, programs ...string) bool {
	t.Helper()
	need(t, append(programs, "unshare", "ip")...)
	if os.Getenv(inside) != "" {
		return true
	}
	unshare := []string{"--net", "--uts", "--pid", "--fork", "--kill-child", "--mount-proc"}
	if os.Getuid() != 0 {
		unshare = append(unshare, "--map-current-user", "--keep-caps")
	}
	if output, err := exec.Command("unshare", append(unshare, "true")...).CombinedOutput(); err != nil {
		t.Skipf("needs namespaces: %s", output)
	}
	// With only 127.0.0.1, getaddrinfo finds no address under AI_ADDRCONFIG. The shell stays, to reap orphans.
	const setup = `ip link set lo up && ip address add 127.0.0.2/8 dev lo && hostname localhost && "$@"; exit`
	_, subtests, _ := strings.Cut(flag.Lookup("test.run").Value.String(), "/")
	cmd := exec.Command("unshare", append(unshare, "sh", "-c", setup, "sh", os.Args[0], "-engines", "-test.v", "-test.run=^"+t.Name()+"$/"+subtests)...)
	cmd.Env = append(os.Environ(), inside+"=1")
	cmd.Stdout, cmd.Stderr = t.Output(), t.Output()
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := cmd.Run(); err != nil {
		t.Error(err)
	}
	return false
}

// serve starts a server for the rest of the test. If the test fails, it shows the end of the server's output.
func serve(t *testing.T, words ...string) {
	t.Helper()
	var output bytes.Buffer
	cmd := exec.Command(words[0], words[1:]...)
	cmd.Stdout, cmd.Stderr, cmd.WaitDelay = &output, &output, time.Second
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
		if t.Failed() {
			t.Logf("%s:\n%s", words[0], output.Bytes()[max(0, output.Len()-2000):])
		}
	})
}

// run returns the output and the exit code of a command.
func run(t *testing.T, words ...string) (string, int) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), words[0], words[1:]...)
	output, err := cmd.CombinedOutput()
	if _, exited := errors.AsType[*exec.ExitError](err); err != nil && !exited {
		t.Fatal(err)
	}
	return string(output), cmd.ProcessState.ExitCode()
}

func succeed(t *testing.T, words ...string) string {
	t.Helper()
	output, code := run(t, words...)
	if code != 0 {
		t.Fatalf("%q: exit code %d:\n%s", words, code, output)
	}
	return output
}

func await(t *testing.T, what string, done func() bool) {
	t.Helper()
	deadline, tick := time.After(4*time.Minute), time.Tick(200*time.Millisecond)
	for !done() {
		select {
		case <-deadline:
			t.Fatalf("waited in vain for %s", what)
		case <-tick:
		}
	}
}

func write(t *testing.T, path, text string, mode os.FileMode) string {
	t.Helper()
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(text), mode)); err != nil {
		t.Fatal(err)
	}
	return path
}

func read(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// merged checks that a merged folder has its page, and runs of exactly these shards. It returns the summary.
func merged(t *testing.T, dir, shards string) campaignfolder.Summary {
	t.Helper()
	folder, err := campaignfolder.Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	if got := campaignfolder.NameShards(folder.Manifest.Merged); got != shards {
		t.Errorf("%s has runs of %s, want %s", dir, got, shards)
	}
	summary, err := folder.Summary()
	if err != nil {
		t.Fatal(err)
	}
	read(t, filepath.Join(dir, campaignfolder.PageFile))
	return summary
}
