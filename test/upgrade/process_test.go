package upgrade

import (
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"
)

// patience is long, because it must be enough on a busy machine.
const patience = time.Minute

// await repeats check until it returns nil.
func await(t *testing.T, what string, check func() error) {
	t.Helper()
	tick := time.Tick(20 * time.Millisecond)
	for deadline := time.Now().Add(patience); ; <-tick {
		err := check()
		if err == nil {
			return
		}
		if time.Now().After(deadline) {
			t.Fatalf("waited %v for %s: %v", patience, what, err)
		}
	}
}

// freeAddress returns a free port on a random loopback host. Other tests use 127.0.0.1, so it stays free while a node restarts.
func freeAddress(t *testing.T) string {
	t.Helper()
	listener, err := net.Listen("tcp", fmt.Sprintf("127.%d.%d.%d:0", 1+rand.N(250), rand.N(250), 1+rand.N(250)))
	must(t, err)
	defer listener.Close()
	return listener.Addr().String()
}

// process is a running program.
type process struct {
	cmd    *exec.Cmd
	log    string
	exited chan struct{}
}

func startProcess(t *testing.T, program string, args ...string) *process {
	t.Helper()
	log, err := os.Create(filepath.Join(t.TempDir(), "output"))
	must(t, err)
	defer log.Close()
	p := &process{cmd: exec.Command(program, args...), log: log.Name(), exited: make(chan struct{})}
	p.cmd.Stdout, p.cmd.Stderr = log, log
	must(t, p.cmd.Start())
	go func() {
		_ = p.cmd.Wait() // ProcessState has the result
		close(p.exited)
	}()
	t.Cleanup(func() {
		p.stop(t, syscall.SIGKILL)
		if output := p.output(t); t.Failed() {
			t.Logf("%v\n%s", p.cmd, output[max(0, len(output)-2000):])
		}
	})
	return p
}

func (p *process) stop(t *testing.T, signal syscall.Signal) {
	t.Helper()
	_ = p.cmd.Process.Signal(signal) // it may have ended already
	p.wait(t)
}

// wait returns the exit code.
func (p *process) wait(t *testing.T) int {
	t.Helper()
	select {
	case <-p.exited:
	case <-time.After(patience):
		t.Fatalf("%v does not end", p.cmd)
	}
	return p.cmd.ProcessState.ExitCode()
}

func (p *process) output(t *testing.T) string {
	t.Helper()
	return string(readFile(t, p.log))
}

func readFile(t *testing.T, name string) []byte {
	t.Helper()
	data, err := os.ReadFile(name)
	must(t, err)
	return data
}

// server is the host and port of an HTTP API.
type server string

type response struct {
	status int
	header http.Header
	body   string
}

// request follows redirects. header has names and values in turn.
func (s server) request(method, path, body string, header ...string) (response, error) {
	r, err := http.NewRequest(method, "http://"+string(s)+path, strings.NewReader(body))
	if err != nil {
		return response{}, err
	}
	for i := 0; i < len(header); i += 2 {
		r.Header.Set(header[i], header[i+1])
	}
	got, err := (&http.Client{Timeout: 10 * time.Second}).Do(r)
	if err != nil {
		return response{}, err
	}
	defer got.Body.Close()
	text, err := io.ReadAll(got.Body)
	return response{got.StatusCode, got.Header, string(text)}, err
}

// expect repeats a request until it is answered with status.
func (s server) expect(t *testing.T, status int, method, path, body string, header ...string) (got response) {
	t.Helper()
	await(t, fmt.Sprintf("status %d of %s %s at %s", status, method, path, s), func() (err error) {
		if got, err = s.request(method, path, body, header...); err == nil && got.status != status {
			err = fmt.Errorf("status %d: %s", got.status, got.body)
		}
		return err
	})
	return got
}

func decode[T any](t *testing.T, text string) (v T) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), &v); err != nil {
		t.Fatalf("%v: %.300s", err, text)
	}
	return v
}

func get[T any](t *testing.T, s server, path string) T {
	t.Helper()
	return decode[T](t, s.expect(t, http.StatusOK, "GET", path, "").body)
}
