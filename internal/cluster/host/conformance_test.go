package host_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/prometheus/procfs"

	"whitewater/internal/base/ids"
	"whitewater/internal/base/reexec"
	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/host/container"
	"whitewater/internal/cluster/host/local"
	"whitewater/internal/cluster/host/machine"
	"whitewater/internal/instrument/clock"
	"whitewater/internal/instrument/disk"
	"whitewater/internal/instrument/tracer"
	"whitewater/internal/network/lan"
	"whitewater/internal/system"
	"whitewater/internal/system/image"
	"whitewater/internal/system/image/imagetest"
)

// TestMain lets this executable also be a server that listens on an address.
func TestMain(m *testing.M) {
	disk.Main()
	reexec.Main(slices.Concat(machine.Helpers(), container.Helpers(), image.Helpers(), ids.Helpers())...)
	if len(os.Args) == 3 && os.Args[1] == "listen" {
		listener, err := net.Listen("tcp", os.Args[2])
		if err == nil {
			fmt.Println("ready .")
			_, err = listener.Accept()
		}
		fmt.Println(err)
		return
	}
	os.Exit(m.Run())
}

func TestConformance_Local(t *testing.T) {
	t.Parallel()
	conform(t, func(c local.Config) (host.Host, error) { return local.New(c) })
}

func TestConformance_Machine(t *testing.T) {
	t.Parallel()
	if network := inSite(t, (*exec.Cmd).Start); network != nil {
		conform(t, func(c local.Config) (host.Host, error) { return machine.NewHost(c, "n1", lan.Address(0), network) })
	}
}

func TestConformance_Image(t *testing.T) {
	t.Parallel()
	network := inSite(t, ids.Start)
	if network == nil {
		return
	}
	self, err := os.Executable()
	must(t, err)
	img := unpack(t, v1.Config{}, imagetest.Programs(t, "sh", "cat", "sleep", "setsid", "date"), imagetest.Libraries(t, self))
	conform(t, func(c local.Config) (host.Host, error) {
		c.System.WorkingDir = c.Place.Dir
		for _, dir := range []string{c.System.Path[0], filepath.Dir(self)} {
			c.System.Volumes = append(c.System.Volumes, dir+":"+dir+":ro")
		}
		return container.NewHost(container.Config{Config: c, Image: img, Name: "n1", Address: lan.Address(0), Network: network})
	})
}

// inSite runs a test again in a site, and returns nil. There, it returns what gives the network namespace of n1.
func inSite(t *testing.T, start func(*exec.Cmd) error) func() *os.File {
	if os.Args[0] != "site" {
		again(t, start, "-test.v", "-test.run=^"+t.Name()+"$")
		return nil
	}
	return settle(t)
}

// again runs this executable in a site.
func again(t testing.TB, start func(*exec.Cmd) error, args ...string) string {
	if err := machine.Probe(machine.Machines); err != nil {
		t.Skipf("needs machines: %v", err)
	}
	var said strings.Builder
	cmd := machine.Site(append([]string{"site", "-test.timeout=10m"}, args...)...)
	cmd.Stdout, cmd.Stderr = &said, &said
	must(t, start(cmd))
	if err := cmd.Wait(); err != nil {
		t.Fatalf("%v:\n%s", err, &said)
	}
	if test, ok := t.(*testing.T); ok {
		test.Log(&said)
	}
	return said.String()
}

func settle(t testing.TB) func() *os.File {
	nodes := []string{"n1"}
	must(t, machine.Settle([][]string{nodes}))
	network, err := lan.New(nodes, 0)
	must(t, err)
	t.Cleanup(func() { must(t, network.Close()) })
	return func() *os.File { return network.Namespace(nodes[0]) }
}

// conform tries each promise of the interface on a new host.
func conform(t *testing.T, open func(local.Config) (host.Host, error)) {
	for name, test := range map[string]func(*testing.T, host.Host){
		"finds programs": findsPrograms, "runs commands": runsCommands, "keeps output": keepsOutput, "reports ends": reportsEnds,
		"signals descendants": signalsDescendants, "gives addresses": givesAddresses, "loses unsynced data": losesUnsyncedData, "moves its clock": movesItsClock,
	} {
		t.Run(name, func(t *testing.T) {
			programs, launcher := t.TempDir(), local.NewLauncher()
			defer launcher.Close()
			must(t, os.WriteFile(filepath.Join(programs, "own-program"), []byte("#!/bin/sh\necho \"$@\"; echo said >&2; exit 3\n"), 0o755))
			sys := &system.System{Ports: []string{"client", "peer"}, Path: []string{programs}, Install: "make install"}
			h, err := open(local.Config{
				Programs: local.Programs{System: sys}, Launcher: launcher, Place: system.Place{Name: "n1", Dir: t.TempDir()}, Logger: slog.New(slog.DiscardHandler),
			})
			must(t, err)
			test(t, h)
			must(t, h.Close())
		})
	}
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func start(t testing.TB, h host.Host, c host.Command, script string) host.Process {
	t.Helper()
	sh, err := h.Find("sh")
	must(t, err)
	c.Name, c.Program, c.Args = "n1", sh, []string{"-c", script}
	p, err := h.Start(c)
	must(t, err)
	return p
}

func wantFile(t *testing.T, h host.Host, name, want string) {
	t.Helper()
	if got, err := h.Files().Read(name); string(got) != want {
		t.Errorf("%s has %q (%v), want %q", name, got, err, want)
	}
}

func findsPrograms(t *testing.T, h host.Host) {
	path, err := h.Find("own-program")
	must(t, err)
	if text, err := os.ReadFile(h.File(path)); !filepath.IsAbs(path) || !strings.HasPrefix(string(text), "#!") {
		t.Errorf("%s has %q: %v", path, text, err)
	}
	if end := start(t, h, host.Command{}, "own-program").End(); end.Code != 3 {
		t.Errorf("a script does not find the system's program: %+v", end)
	}
	if _, err := h.Find("absent-program"); err == nil || !strings.Contains(err.Error(), "run make install") {
		t.Errorf("a missing program: %v", err)
	}
}

func runsCommands(t *testing.T, h host.Host) {
	path, err := h.Find("own-program")
	must(t, err)
	h.PowerOff(false)
	var stdout, stderr strings.Builder
	if end, err := h.Run(t.Context(), []string{path, "a", "b"}, &stdout, &stderr); err != nil || end.Code != 3 || stdout.String() != "a b\n" || stderr.String() != "said\n" {
		t.Errorf("%+v, %v, with the output %q and %q", end, err, &stdout, &stderr)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Millisecond)
	defer cancel()
	if _, err := h.Run(ctx, []string{"sleep", "600"}, io.Discard, io.Discard); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("a command that hangs: %v", err)
	}
}

func keepsOutput(t *testing.T, h host.Host) {
	must(t, h.Files().Write("etc/word", "one"))
	start(t, h, host.Command{Logs: "job.", Env: []string{"WORD=two"}}, `cat etc/word; echo $WORD >&2; echo three >made`).End()
	h.PowerOff(false)
	start(t, h, host.Command{Logs: "job.", Dir: h.Place().Dir + "/etc"}, `cat word`).End()
	wantFile(t, h, "job.stdout.log", "oneone")
	wantFile(t, h, "job.stderr.log", "two\n")
	wantFile(t, h, "made", "three\n")
}

func reportsEnds(t *testing.T, h host.Host) {
	for _, c := range []struct {
		script, how string
		code        int
	}{
		{"echo ready .; exit 7", "exit status 7", 7},
		{"echo ready .; kill -ABRT $$", "signal: aborted", -1},
		{"echo ready .; exec sleep 600", "signal: terminated", -1},
		{"(sleep 600 >/dev/null 2>&1 &); echo ready done", "keep it in the foreground", 0},
	} {
		p := start(t, h, host.Command{Main: true}, "ulimit -c 0; "+c.script)
		_, err := p.AwaitReady(t.Context())
		if must(t, err); strings.Contains(c.script, "exec") {
			must(t, p.Signal(syscall.SIGTERM))
		}
		if end := p.End(); end.Code != c.code || !strings.Contains(end.Text, c.how) || !p.HasExited() {
			t.Errorf("%s: %+v, want %s", c.script, end, c.how)
		}
		must(t, p.Signal(syscall.SIGKILL))
	}
}

// states returns the kernel's letter for each process that has not ended.
func states(members []int) (letters string) {
	for _, id := range members {
		if p, err := procfs.NewProc(id); err == nil {
			stat, _ := p.Stat() // empty if it has just ended
			letters += strings.Trim(stat.State, "ZX")
		}
	}
	return letters
}

func signalsDescendants(t *testing.T, h host.Host) {
	if _, err := h.Find("setsid"); err != nil {
		t.Skip("needs setsid")
	}
	// The substitution ends when the daemon has left its parent and its group, and has closed its output.
	p := start(t, h, host.Command{}, `: $(setsid sh -c 'exec sleep 600 >/dev/null 2>&1' &); echo ready .; exec sleep 600`)
	_, err := p.AwaitReady(t.Context())
	must(t, err)
	must(t, p.Pause(t.Context()))
	members := p.Members()
	if got := states(members); len(got) != 2 || strings.Trim(got, "TD") != "" || !slices.Contains(members, p.Pid()) {
		t.Errorf("after a pause, the processes %v of %d are in the states %q", members, p.Pid(), got)
	}
	must(t, p.Aim()(syscall.SIGCONT))
	if got := states(members); len(got) != 2 || strings.Contains(got, "T") {
		t.Errorf("after SIGCONT they are in the states %q", got)
	}
	must(t, p.Kill())
	if got := states(members); got != "" || len(p.Members()) > 0 {
		t.Errorf("after a kill they are in the states %q", got)
	}
}

func givesAddresses(t *testing.T, h host.Host) {
	self, err := os.Executable()
	must(t, err)
	listen := h.Place().Listen
	if len(listen) != 2 || listen["client"] == listen["peer"] {
		t.Fatalf("the addresses are %v", listen)
	}
	for range 2 { // a restarted process has the same address
		p, err := h.Start(host.Command{Name: "n1", Program: self, Args: []string{"listen", listen["client"]}, Ports: []string{"client"}})
		must(t, err)
		_, err = p.AwaitReady(t.Context())
		must(t, err)
		conn, err := (&net.Dialer{}).DialContext(t.Context(), "tcp", listen["client"])
		must(t, err)
		<-p.Exited()
		must(t, conn.Close())
	}
}

func losesUnsyncedData(t *testing.T, h host.Host) {
	must(t, h.Files().Write("data/old", "kept"))
	nodeDisk, err := h.Disk()
	if errors.Is(err, errors.ErrUnsupported) {
		t.Skip("needs a host with disk faults")
	}
	must(t, err)
	p, err := h.Start(host.Command{Name: "n1", Program: "/bin/sh", Args: []string{"-c", "echo lost >data/new"}, Disk: nodeDisk})
	if errors.Is(err, disk.ErrUnsupported) {
		t.Skipf("needs seccomp: %v", err)
	}
	must(t, err)
	<-p.Exited()
	wantFile(t, h, "data/new", "lost\n")
	h.PowerOff(false)
	_, err = nodeDisk.LoseSome(t.Context(), disk.KeepNothing, 0)
	must(t, errors.Join(err, nodeDisk.Forget()))
	wantFile(t, h, "data/old", "kept")
	wantFile(t, h, "data/new", "")
}

func movesItsClock(t *testing.T, h host.Host) {
	if err := clock.Unavailable(); err != nil {
		t.Skip(err)
	}
	traced, err := tracer.New()
	must(t, err)
	defer func() { must(t, traced.Close()) }()
	own, err := clock.New(traced, clock.Config{File: h.Files().Path("clock")})
	must(t, err)
	var want time.Duration
	for _, by := range []time.Duration{3 * time.Hour, -5 * time.Hour} {
		want += by
		if must(t, own.Jump(by)); own.Reads().Any {
			t.Error("the clock was read before any process ran")
		}
		seconds, err := strconv.ParseInt(start(t, h, host.Command{Tracer: traced}, "date +%s").End().Last, 10, 64)
		must(t, err)
		if moved := time.Until(time.Unix(seconds, 0)); (moved-want).Abs() > time.Hour || !own.Reads().Wall {
			t.Errorf("the clock is wrong by %v, want %v, and that it is seen to be read", moved, want)
		}
	}
}
