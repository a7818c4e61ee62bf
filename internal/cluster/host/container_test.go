package host_test

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"syscall"
	"testing"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"whitewater/internal/base/ids"
	"whitewater/internal/cluster/host"
	"whitewater/internal/instrument/clock"
	"whitewater/internal/instrument/tracer"
	"whitewater/internal/system"
	"whitewater/internal/system/image/imagetest"
)

// running starts a script as the main process, and waits for its ready line.
func running(t *testing.T, h host.Host, c host.Command, script string) host.Process {
	t.Helper()
	c.Main = true
	p := start(t, h, c, script)
	t.Cleanup(func() { must(t, p.Kill()) })
	_, err := p.AwaitReady(t.Context())
	must(t, err)
	return p
}

// wantBeside runs a script as a health check runs.
func wantBeside(t *testing.T, h host.Host, script, want string) {
	t.Helper()
	var said strings.Builder
	end, err := h.Run(t.Context(), []string{"sh", "-ec", script}, &said, &said)
	if err != nil || end.Code != 0 || strings.Join(strings.Fields(said.String()), " ") != want {
		t.Errorf("%s\nhas printed %q (%+v, %v), want %q", script, &said, end, err, want)
	}
}

func isProcessOne(t *testing.T, c containers) {
	h := c.composed(t).host(t, system.Container{User: "db"})
	for range 2 {
		p := running(t, h, host.Command{}, `set -e; mkdir /dev/shm/$$; trap 'exit 5' VTALRM; sleep 600 & echo ready . >/proc/1/fd/1; wait`)
		wantBeside(t, h, "kill -KILL 1; echo /dev/shm/*; cat /proc/1/comm", "/dev/shm/1 sh")
		guest := start(t, h, host.Command{Logs: "guest."}, "sleep 600")
		must(t, p.Pause(t.Context()))
		if got := states(p.Members()); len(got) != 2 || strings.Trim(got, "TD") != "" {
			t.Errorf("after a pause, its processes are in the states %q", got)
		}
		must(t, errors.Join(p.Signal(syscall.SIGCONT), p.SignalGroup(syscall.SIGTERM), p.SignalGroup(syscall.SIGVTALRM)))
		if end := guest.End(); end.Code != -1 || !p.HasExited() || p.End().Code != 5 {
			t.Errorf("the guest has ended with %s, and the main process with %s", end.Text, p.End().Text)
		}
	}
	wantOutput(t, c.host(t, system.Container{}), host.Command{}, "echo $(($$ > 1))", "1") // in a system file
}

func hasAnInit(t *testing.T, c containers) {
	keys := system.Container{InitProcess: new(true)}
	if ids.Missing() == nil {
		keys.User = "db"
	}
	h := c.composed(t).host(t, keys)
	p := running(t, h, host.Command{}, `set -e; echo $(($$ > 1 && $$ < 30)) >/proc/1/fd/2; echo ready .; exec sleep 600`)
	guest := start(t, h, host.Command{Logs: "guest."}, "kill -USR1 1; exec sleep 600")
	if end := guest.End(); end.Code != -1 || !strings.Contains(p.End().Text, "user defined signal 1") {
		t.Errorf("the guest has ended with %s, and the main process with %s", end.Text, p.End().Text)
	}
	must(t, h.Close())
	wantFile(t, h, "stderr.log", "1\n")
}

func crashesUnderTheTracer(t *testing.T, c containers) {
	if err := clock.Unavailable(); err != nil {
		t.Skip(err)
	}
	traced, err := tracer.New()
	must(t, err)
	defer func() { must(t, traced.Close()) }()
	h := c.composed(t).host(t, system.Container{})
	const overflow = `ulimit -c 0; ulimit -s 64; kill -SEGV 1; echo alive; f() { { { { f; } && :; } && :; } && :; }; f`
	if end := start(t, h, host.Command{Main: true, Tracer: traced}, overflow).End(); !end.Crashed || end.Last != "alive" {
		t.Errorf("a stack overflow: %+v", end)
	}
}

func takesProcessKeys(t *testing.T, c containers) {
	c = c.composed(t)
	h := c.host(t, system.Container{Ulimits: []string{"nofile=100:200"}, Volumes: []string{"/dev/null:/shipped"}, Contents: map[string]string{"/run/key": "text"}})
	wantOutput(t, h, host.Command{}, "set -e; echo gone >/shipped; ulimit -Sn; ulimit -Hn; cat /shipped /run/key -", "100 200 text")
	wantBeside(t, h, "ulimit -n", "100")
	h = c.host(t, system.Container{Ulimits: []string{"nofile=-1"}})
	if end := start(t, h, host.Command{Main: true}, "exit 1").End(); !strings.Contains(end.Text, "nofile is only") {
		t.Errorf("with a limit that nobody can have: %s", end.Text)
	}
	h = c.host(t, system.Container{TTY: true, User: "db"})
	wantOutput(t, h, host.Command{}, "set -e; [ -t 1 ]; tty >/dev/tty; echo $TERM >/dev/stderr", "/dev/pts/0 xterm")
	wantFile(t, h, "stdout.log", "/dev/pts/0\nxterm\n")
	wantOutput(t, c.host(t, system.Container{StdinOpen: true}), host.Command{}, "echo later >/proc/1/fd/0 & read word; echo $word", "later")
}

func guardsTheKernel(t *testing.T, c containers) {
	const script = `while read what at kind options rest; do case $at in /sys|/proc/sys) echo $at;; esac
		case $at,$options in /sys*,rw*|/proc/sys,rw*) echo $at is writable;; esac; done </proc/mounts`
	for _, c := range []containers{c, c.composed(t)} {
		wantOutput(t, c.host(t, system.Container{}), host.Command{}, script, "/sys /proc/sys")
	}
}

func staysInItsRoot(t *testing.T, c containers) {
	mine, link := t.TempDir(), imagetest.Link
	must(t, os.Mkdir(mine+"/null", 0o700))
	top, _, _ := strings.Cut(mine[1:], "/") // it leads to the node's folder
	for _, links := range [][]imagetest.Entry{
		{link("dev", mine), link("etc", "etc")},
		{link("dev", mine), link(top, top)},
		{link("dev/null", mine+"/null"), link("work", "work")},
		{link("dev/null", mine+"/null"), link("volume", "volume")},
		{link("etc", mine), link("work", strings.Repeat("../", 30)+mine+"/work"), link("volume", "/proc/self/root"+mine+"/volume"), link("dev/shm", mine)},
	} {
		c.image = unpack(t, v1.Config{WorkingDir: "/work"}, links)
		h, err := c.composed(t).open(t, system.Container{Volumes: []string{"/volume"}})
		if err == nil {
			var p host.Process
			if p, err = h.Start(host.Command{Main: true, Program: "/absent"}); err == nil {
				p.End()
			}
		}
		if loops := len(links) == 2; loops && !strings.Contains(fmt.Sprint(err), "form a loop") {
			t.Errorf("a loop at %s: %v", links[1].Name, err)
		}
		outer, _ := os.ReadDir(mine)
		inner, _ := os.ReadDir(mine + "/null")
		if info, err := os.Stat(mine + "/null"); err != nil || info.Mode().Perm() != 0o700 || len(outer) != 1 || len(inner) != 0 {
			t.Fatalf("with a link at %s, the host's folder has %v and %v, or another mode: %v", links[1].Name, outer, inner, err)
		}
	}
}
