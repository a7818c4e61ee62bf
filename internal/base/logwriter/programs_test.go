package logwriter_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"whitewater/cmd/cmdtest"
	"whitewater/pkg/chaos/socket"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func command(t *testing.T, program string, args ...string) *exec.Cmd {
	t.Helper()
	if testing.Short() {
		t.Skip("builds the programs")
	}
	path := filepath.Join(cmdtest.Bin(t), program)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	t.Cleanup(cancel)
	cmd := exec.CommandContext(ctx, path, args...)
	cmd.Dir = t.TempDir()
	return cmd
}

func node(t *testing.T, address, events string) *exec.Cmd {
	t.Helper()
	return command(t, "raftnode", "--id=n1", "--local=1", "--rpc-listen=127.0.0.1:0", "--http-listen="+address, "--event-log="+events)
}

func freeAddress(t *testing.T) string {
	t.Helper()
	port, err := socket.Reserve()
	must(t, err)
	t.Cleanup(func() { must(t, port.Close()) })
	return port.Addr().String()
}

// serve starts a program whose output is a pipe that is full, or has no reader. After the test, it must stop cleanly.
func serve(t *testing.T, cmd *exec.Cmd, stalls bool, test func()) {
	t.Helper()
	r, w, err := os.Pipe()
	must(t, err)
	defer w.Close()
	defer r.Close()
	if stalls {
		must(t, w.SetWriteDeadline(time.Now().Add(200*time.Millisecond)))
		if _, err := w.Write(make([]byte, 4<<20)); !errors.Is(err, os.ErrDeadlineExceeded) {
			t.Fatalf("fill the pipe: %v", err)
		}
	} else {
		must(t, r.Close())
	}
	cmd.Stdout, cmd.Stderr = w, w
	must(t, cmd.Start())
	test()
	must(t, cmd.Process.Signal(syscall.SIGTERM))
	must(t, cmd.Wait())
}

// await repeats a request until it succeeds with a body that matches.
func await(t *testing.T, method, url, body, pattern string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	for tick := time.Tick(10 * time.Millisecond); ctx.Err() == nil; <-tick {
		request, err := http.NewRequestWithContext(ctx, method, "http://"+url, strings.NewReader(body))
		must(t, err)
		if response, err := http.DefaultClient.Do(request); err == nil {
			text, err := io.ReadAll(response.Body)
			must(t, errors.Join(err, response.Body.Close()))
			if response.StatusCode < 300 && regexp.MustCompile(pattern).Match(text) {
				return
			}
		}
	}
	t.Fatalf("%s %s: no success with %q", method, url, pattern)
}

func TestNode_LogsFail(t *testing.T) {
	t.Parallel()
	address := freeAddress(t)
	serve(t, node(t, address, "/dev/full"), false, func() {
		await(t, "PUT", address+"/v1/kv/k", "v", "")
		for _, output := range []string{"stdout", "stderr", "events"} {
			await(t, "GET", address+"/metrics", "", `raftnode_dropped_lines_total{output="`+output+`"} [1-9]`)
		}
	})
}

func TestNode_LogsStall(t *testing.T) {
	t.Parallel()
	address, fifo := freeAddress(t), filepath.Join(t.TempDir(), "events")
	must(t, syscall.Mkfifo(fifo, 0o600))
	serve(t, node(t, address, fifo), true, func() {
		for range 300 { // more events than a pipe holds
			await(t, "PUT", address+"/v1/kv/k", "v", "")
		}
	})
}

func TestNode_UnderTestDropsNoEvent(t *testing.T) {
	cmd := node(t, freeAddress(t), "/dev/full")
	cmd.Env = []string{"WHITEWATER_EVENTS=complete"}
	if said, err := cmd.CombinedOutput(); cmd.ProcessState.ExitCode() != 1 || !strings.Contains(string(said), "write event log") {
		t.Errorf("%v: %s", err, said)
	}
}

func TestProxy_LogsFailOrStall(t *testing.T) {
	t.Parallel()
	for _, stalls := range []bool{false, true} {
		address := freeAddress(t)
		serve(t, command(t, "chaosproxy", "--listen", address), stalls, func() {
			await(t, "POST", address+"/proxies", fmt.Sprintf(`{"name":"a","upstream":%q}`, address), "")
			if !stalls {
				await(t, "GET", address+"/metrics", "", `chaosproxy_dropped_lines_total{output="stderr"} [1-9]`)
			}
		})
	}
}
