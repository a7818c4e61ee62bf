package attach

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/host/local"
	"whitewater/internal/system"
)

func serveAs(t *testing.T, owner int) Address {
	t.Helper()
	launcher := local.NewLauncher()
	t.Cleanup(launcher.Close)
	node, nodeErr := local.New(local.Config{Launcher: launcher, Programs: local.Programs{System: &system.System{}}, Place: system.Place{Dir: t.TempDir()}})
	socket, address, err := Listen()
	if err := errors.Join(nodeErr, err); err != nil {
		t.Fatal(err)
	}
	stop, err := server{owner: owner, nodes: func([]string) (host.Visitable, error) { return node, nil }}.serve(socket)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	return address
}

func script(text string) Command { return Command{Words: []string{"sh", "-c", text}} }

func TestExec(t *testing.T) {
	address, large := serveAs(t, os.Geteuid()), strings.Repeat("\x00\xff\n", maxBuffered)
	for _, c := range []struct {
		script, in, out, err string
		terminal             *Size
		code                 int
	}{
		{script: "cat; echo \xe9 >&2; exit 7", in: large, out: large, err: "\xe9\n", code: 7},
		{script: "kill -9 $$", in: large, code: 137},
		{script: "(while echo >&2; do sleep 0.01; done) & echo left", out: "left\n"},
		{script: "read a </dev/tty; echo $a $(stty size) >&2", terminal: &Size{Row: 5, Col: 9}, in: "a\r", out: "a\r\na 5 9\r\n"},
	} {
		var out, said bytes.Buffer
		command := script(c.script)
		command.Terminal = c.terminal
		code, err := address.Exec(t.Context(), nil, command, Streams{strings.NewReader(c.in), &out, &said})
		if err != nil || code != c.code || out.String() != c.out || !strings.HasPrefix(said.String(), c.err) {
			t.Errorf("%q: exit code %d (%v), output %.50q and %.50q", c.script, code, err, &out, &said)
		}
	}
}

func TestExec_TheCommandEndsWithItsClient(t *testing.T) {
	address, fifo := serveAs(t, os.Geteuid()), filepath.Join(t.TempDir(), "fifo")
	if err := syscall.Mkfifo(fifo, 0o600); err != nil {
		t.Fatal(err)
	}
	ctx, leave := context.WithCancel(t.Context())
	defer leave()
	go func() {
		_, _ = address.Exec(ctx, nil, script("exec >"+fifo+"; sleep 60; echo survived"), Streams{&bytes.Buffer{}, io.Discard, io.Discard})
	}()
	from, err := os.Open(fifo)
	if err != nil {
		t.Fatal(err)
	}
	defer from.Close()
	leave()
	if said, err := io.ReadAll(from); len(said) > 0 || err != nil {
		t.Errorf("%q, %v", said, err)
	}
}

func TestServe_OnlyItsOwner(t *testing.T) {
	for owner, allowed := range map[int]bool{os.Geteuid(): true, os.Geteuid() + 1: false} {
		if _, err := serveAs(t, owner).Secrets(t.Context()); (err == nil) != allowed {
			t.Errorf("owner %d: %v", owner, err)
		}
	}
}
