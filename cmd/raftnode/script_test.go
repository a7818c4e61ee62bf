package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"whitewater/cmd/cmdtest"
)

// startTimeout is long because a busy machine may take seconds to start a process.
const startTimeout = 30 * time.Second

// process is a raftnode started by a test.
type process struct {
	cmd            *exec.Cmd
	lines          chan string // stdout, closed at its end
	stdout, stderr string      // files
	rpc, http      string      // from the ready line
}

// startProcess starts a raftnode. Its output goes to two files in dir.
func startProcess(dir, name string, env []string, args ...string) (*process, error) {
	p := &process{
		cmd:    exec.Command("raftnode", args...),
		lines:  make(chan string, 1024),
		stdout: filepath.Join(dir, name+".out"),
		stderr: filepath.Join(dir, name+".err"),
	}
	stdout, err := os.Create(p.stdout)
	if err != nil {
		return nil, err
	}
	stderr, err := os.Create(p.stderr)
	if err != nil {
		return nil, err
	}
	defer stderr.Close()
	pipe, err := p.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	p.cmd.Dir, p.cmd.Env, p.cmd.Stderr = dir, env, stderr
	p.cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := p.cmd.Start(); err != nil {
		return nil, err
	}
	go func() {
		defer close(p.lines)
		defer stdout.Close()
		scanner := bufio.NewScanner(pipe)
		for scanner.Scan() {
			fmt.Fprintln(stdout, scanner.Text())
			p.lines <- scanner.Text()
		}
	}()
	return p, nil
}

// awaitLine returns the next line that begins with prefix.
func (p *process) awaitLine(prefix string) (string, error) {
	deadline := time.After(startTimeout)
	for {
		select {
		case line, ok := <-p.lines:
			if !ok {
				log, err := os.ReadFile(p.stderr)
				return "", fmt.Errorf("the process ended without a line %q; stderr: %s (%v)", prefix, log, err)
			}
			if strings.HasPrefix(line, prefix) {
				return line, nil
			}
		case <-deadline:
			return "", fmt.Errorf("timed out waiting for a line %q", prefix)
		}
	}
}

func (p *process) awaitReady() error {
	line, err := p.awaitLine("ready ")
	if err != nil {
		return err
	}
	for _, field := range strings.Fields(line) {
		if address, ok := strings.CutPrefix(field, "rpc="); ok {
			p.rpc = address
		}
		if address, ok := strings.CutPrefix(field, "http="); ok {
			p.http = "http://" + address
		}
	}
	return nil
}

// stop sends a signal and returns the exit code, or -1 if the signal killed the process.
func (p *process) stop(signal os.Signal) (int, error) {
	if err := p.cmd.Process.Signal(signal); err != nil {
		return 0, err
	}
	return p.end()
}

// end waits for the process to end and returns its exit code.
func (p *process) end() (int, error) {
	for range p.lines { // Wait must be called after the pipe is read
	}
	err := p.cmd.Wait()
	if p.cmd.ProcessState == nil {
		return 0, err
	}
	return p.cmd.ProcessState.ExitCode(), nil
}

// awaitAnswer repeats a request until the response has the status. It tries again after 503, 504, and a connection that a stopping node
// refused or had not accepted yet. headers are pairs of name and value.
func awaitAnswer(method, url, body string, status int, headers ...string) (*http.Response, string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), startTimeout)
	defer cancel()
	client := newClient()
	pause := time.NewTicker(10 * time.Millisecond)
	defer pause.Stop()
	for {
		resp, text, err := ask(ctx, client, method, url, body, headers)
		switch {
		case errors.Is(err, syscall.ECONNREFUSED), errors.Is(err, syscall.ECONNRESET):
		case err != nil:
			return nil, "", err
		case resp.StatusCode == status:
			return resp, text, nil
		case resp.StatusCode != http.StatusServiceUnavailable && resp.StatusCode != http.StatusGatewayTimeout:
			return nil, "", fmt.Errorf("%s %s: %d %s", method, url, resp.StatusCode, text)
		}
		select {
		case <-pause.C:
		case <-ctx.Done():
			return nil, "", fmt.Errorf("%s %s: timed out waiting for status %d: %s: %w", method, url, status, text, errors.Join(err, ctx.Err()))
		}
	}
}

// newClient opens a connection for each request, so that a restarted node gets it.
func newClient() *http.Client {
	return &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
}

func ask(ctx context.Context, client *http.Client, method, url, body string, headers []string) (*http.Response, string, error) {
	request, err := http.NewRequestWithContext(ctx, method, url, strings.NewReader(body))
	if err != nil {
		return nil, "", err
	}
	for pair := range slices.Chunk(headers, 2) {
		request.Header.Set(pair[0], pair[1])
	}
	resp, err := client.Do(request)
	if err != nil {
		return nil, "", err
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	return resp, string(text), err
}

// TestScripts runs testdata/script. The scripts have these additional commands:
//
//	start NAME args…            starts raftnode and waits for its ready line; its output goes to NAME.out and NAME.err
//	terminate NAME CODE         sends SIGTERM and checks the exit code
//	code CODE args…             runs raftnode to its end and checks the exit code
//	damage FILE OFFSET          inverts a byte; FILE may be a pattern
//	await NAME stderr|PATH REGEXP  waits until the log or the response to GET PATH matches
//	http NAME METHOD PATH STATUS [BODY]  sends a request, repeats it after 503, and prints ETag and body
func TestScripts(t *testing.T) {
	bin := cmdtest.Bin(t)
	testscript.Run(t, testscript.Params{
		Dir: "testdata/script",
		Setup: func(env *testscript.Env) error {
			processes := map[string]*process{}
			env.Values["processes"] = processes
			env.Setenv("GORACE", os.Getenv("GORACE"))
			env.Setenv("PATH", bin+":"+env.Getenv("PATH")) // for commands that end at once: the race detector would delay each
			env.Defer(func() {
				for _, p := range processes {
					if p.cmd.ProcessState == nil {
						_, _ = p.stop(os.Kill) // the process may already have ended
					}
				}
			})
			return nil
		},
		Cmds: map[string]func(ts *testscript.TestScript, neg bool, args []string){
			"start":     scriptStart,
			"terminate": scriptStop,
			"http":      scriptHTTP,
			"await":     scriptAwait,
			"code":      scriptCode,
			"damage":    scriptDamage,
		},
	})
}

func scriptProcesses(ts *testscript.TestScript) map[string]*process {
	return ts.Value("processes").(map[string]*process)
}

func scriptStart(ts *testscript.TestScript, _ bool, args []string) {
	env := []string{"PATH=" + ts.Getenv("PATH"), "HOME=" + ts.Getenv("HOME"), "GORACE=" + ts.Getenv("GORACE")}
	p, err := startProcess(ts.MkAbs("."), args[0], env, args[1:]...)
	ts.Check(err)
	scriptProcesses(ts)[args[0]] = p
	ts.Check(p.awaitReady())
}

func scriptStop(ts *testscript.TestScript, _ bool, args []string) {
	code, err := scriptProcesses(ts)[args[0]].stop(syscall.SIGTERM)
	ts.Check(err)
	if fmt.Sprint(code) != args[1] {
		ts.Fatalf("%s ended with %d, want %s", args[0], code, args[1])
	}
}

func scriptCode(ts *testscript.TestScript, _ bool, args []string) {
	err := ts.Exec("raftnode", args[1:]...)
	code := 0
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		code, err = exit.ExitCode(), nil
	}
	ts.Check(err)
	if fmt.Sprint(code) != args[0] {
		ts.Fatalf("ended with %d, want %s", code, args[0])
	}
}

func scriptDamage(ts *testscript.TestScript, _ bool, args []string) {
	offset, err := strconv.Atoi(args[1])
	ts.Check(err)
	files, err := filepath.Glob(ts.MkAbs(args[0]))
	ts.Check(err)
	if len(files) != 1 {
		ts.Fatalf("%s are %d files, want one", args[0], len(files))
	}
	data, err := os.ReadFile(files[0])
	ts.Check(err)
	data[offset] ^= 0xff
	ts.Check(os.WriteFile(files[0], data, 0o644))
}

func scriptAwait(ts *testscript.TestScript, _ bool, args []string) {
	p, source := scriptProcesses(ts)[args[0]], args[1]
	pattern, err := regexp.Compile("(?m)" + args[2])
	ts.Check(err)
	read := func() string {
		if source == "stderr" {
			return ts.ReadFile(p.stderr)
		}
		_, body, err := awaitAnswer("GET", p.http+source, "", http.StatusOK)
		ts.Check(err)
		return body
	}
	pause := time.NewTicker(10 * time.Millisecond)
	defer pause.Stop()
	for deadline := time.Now().Add(startTimeout); !pattern.MatchString(read()); <-pause.C {
		if time.Now().After(deadline) {
			ts.Fatalf("timed out waiting for %q in:\n%s", args[2], read())
		}
	}
}

func scriptHTTP(ts *testscript.TestScript, _ bool, args []string) {
	status, err := strconv.Atoi(args[3])
	ts.Check(err)
	url := scriptProcesses(ts)[args[0]].http + args[2]
	resp, body, err := awaitAnswer(args[1], url, strings.Join(args[4:], " "), status)
	ts.Check(err)
	_, err = fmt.Fprintf(ts.Stdout(), "ETag: %s\n%s\n", resp.Header.Get("ETag"), body)
	ts.Check(err)
}
