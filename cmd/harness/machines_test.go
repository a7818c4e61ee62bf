package main

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"whitewater/cmd/cmdtest"
	"whitewater/internal/cluster/host/machine"
)

// machinesRun is a harness that tests testdata/machines.yaml.
type machinesRun struct {
	*exec.Cmd
	out  string
	said bytes.Buffer
}

// forbidden runs the command that follows it where no user namespace can be made. The limit belongs to a namespace of its own.
func forbidden() []string {
	return []string{"unshare", "--map-root-user", "sh", "-c", `echo 0 >/proc/sys/user/max_user_namespaces && exec "$@"`, "sh"}
}

func needMachines(t *testing.T) (harness string) {
	t.Helper()
	harness = filepath.Join(binaryFolder(t), "harness")
	cmdtest.UseBin(t)
	if err := machine.Probe(machine.Machines); err != nil {
		t.Skipf("needs machines: %v", err)
	}
	return harness
}

func startOnMachines(t *testing.T, args ...string) *machinesRun {
	t.Helper()
	r := &machinesRun{out: t.TempDir()}
	r.Cmd = exec.Command(args[0], append(args[1:], "--out", r.out, "--seed", "5")...)
	r.Stdout, r.Stderr = &r.said, &r.said
	if err := r.Start(); err != nil {
		t.Fatal(err)
	}
	return r
}

// file returns a file of the latest try; "" if there is none.
func (r *machinesRun) file(name string) string {
	paths, _ := filepath.Glob(filepath.Join(r.out, "*", "*", name))
	if len(paths) == 0 {
		return ""
	}
	text, _ := os.ReadFile(paths[len(paths)-1])
	return string(text)
}

func (r *machinesRun) ends(t *testing.T, want int, saying string) {
	t.Helper()
	if got := code(t, r.Wait()); got != want || !strings.Contains(r.said.String(), saying) {
		t.Fatalf("exit code %d, want %d and %q:\n%s", got, want, saying, &r.said)
	}
	eventually(t, "end of all processes", func() bool { return len(children(t)) == 0 })
}

const (
	machinesFile = "testdata/machines.yaml"
	endless      = "testdata/machines-endless.yaml"
)

func TestMachines_FaultsLand(t *testing.T) {
	r := startOnMachines(t, needMachines(t), "test", machinesFile, "testdata/machines-faults.yaml")
	r.ends(t, exitPass, "1 passed")
	if who := r.file("n2/who"); who != "n2 nobody\n" || strings.Contains(r.said.String(), "proxy") {
		t.Errorf("n2 ran as %q:\n%s", who, &r.said)
	}
}

func TestMachines_EndWithTheHarness(t *testing.T) {
	harness := needMachines(t)
	for sig, want := range map[syscall.Signal]struct {
		code   int
		saying string
	}{syscall.SIGINT: {exitUnknown, "interrupted"}, syscall.SIGKILL: {-1, "endless"}} {
		r := startOnMachines(t, harness, "test", machinesFile, endless)
		eventually(t, "recorded operations", func() bool { return r.file("history.jsonl") != "" })
		if err := r.Process.Signal(sig); err != nil {
			t.Fatal(err)
		}
		r.ends(t, want.code, want.saying)
		if sig == syscall.SIGINT && !strings.Contains(r.file("result.json"), `"findings": [`) {
			t.Errorf("the interrupted run was not judged: %s", r.file("result.json"))
		}
	}
}

func TestMachines_RefusedFlagsAreUsage(t *testing.T) {
	startOnMachines(t, needMachines(t), "test", machinesFile, endless, "--arg=--no-such-flag").ends(t, exitUsage, "no-such-flag")
}

func TestMachines_Forbidden(t *testing.T) {
	harness := append(forbidden(), needMachines(t))
	if said, err := exec.Command(harness[0], append(forbidden()[1:], "true")...).CombinedOutput(); err != nil {
		t.Skipf("cannot forbid namespaces: %v: %s", err, said)
	}
	with := func(args ...string) *machinesRun { return startOnMachines(t, slices.Concat(harness, args)...) }
	with("test", machinesFile, endless, "--machines=on").ends(t, exitUsage, "harness doctor")
	with("test", machinesFile, endless, "--tries=1").ends(t, exitUsage, "run the harness as another user than root") // only root is mapped

	plain, err := os.ReadFile(machinesFile)
	here, absErr := filepath.Abs("testdata")
	file := filepath.Join(t.TempDir(), "plain.yaml")
	if err != nil || absErr != nil || os.WriteFile(file, []byte(strings.NewReplacer("ordinary_user: true", "", "${here}", here).Replace(string(plain))), 0o644) != nil {
		t.Fatal(err, absErr)
	}
	r := with("test", file, endless)
	eventually(t, "recorded operations", func() bool { return r.file("history.jsonl") != "" })
	if err := r.Process.Signal(syscall.SIGINT); err != nil {
		t.Fatal(err)
	}
	r.ends(t, exitUnknown, "interrupted")
	for name, text := range map[string]string{"the terminal": r.said.String(), "the manifest": r.file("manifest.json"), "the report": r.file("report.html")} {
		if !strings.Contains(text, "limit on namespaces is 0") {
			t.Errorf("%s does not say why the nodes use the proxy", name)
		}
	}

	said, err := exec.Command(harness[0], append(harness[1:], "doctor")...).CombinedOutput()
	if err != nil || !bytes.Contains(said, []byte("no   user namespaces")) || bytes.Count(said, []byte("sysctl user.max_user_namespaces")) != 1 {
		t.Errorf("doctor: %v\n%s", err, said)
	}
}
