package main

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"maps"
	"net"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"whitewater/cmd/cmdtest"
	"whitewater/pkg/certs"
	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/record"
)

func TestScripts(t *testing.T) {
	cmdtest.UseBin(t)
	testscript.Run(t, testscript.Params{
		Dir:                 "testdata/script",
		RequireExplicitExec: true,
		Cmds: map[string]func(ts *testscript.TestScript, neg bool, args []string){
			"exits": exits, "serve": serveLinks, "taken": taken, "certs": makeCerts, "loopback": loopback, "awaitlog": awaitLog,
			"proxy": startProxy, "ctl": runCommand, "endproxy": endProxy, "listens": listens, "dial": dial, "interrupted": interrupted,
		},
	})
}

// exits CODE PROGRAM ARGS... runs a program to its end and wants that exit code.
func exits(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: exits CODE PROGRAM ARGS...")
	}
	err := ts.Exec(args[1], args[2:]...)
	code := "0"
	if err != nil {
		code = strings.TrimPrefix(err.Error(), "exit status ")
	}
	if code != args[0] {
		ts.Fatalf("exit code %s, want %s: %v", code, args[0], err)
	}
}

// taken NAME takes a port and puts its address into the variable NAME.
func taken(ts *testscript.TestScript, neg bool, args []string) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	ts.Check(err)
	ts.Defer(func() { _ = ln.Close() })
	ts.Setenv(args[0], ln.Addr().String())
}

// makeCerts DIR LIFETIME writes ca.crt, and proxy.crt and proxy.key for 127.0.0.1.
func makeCerts(ts *testscript.TestScript, neg bool, args []string) {
	lifetime, err := time.ParseDuration(args[1])
	ts.Check(err)
	ts.Check(certs.Create(certs.Set{Dir: ts.MkAbs(args[0]), Nodes: []string{"proxy"}, Hosts: []string{"127.0.0.1"}, Lifetime: lifetime}))
}

// loopback changes CHAOSPROXY_URL to 127.0.0.1:PORT, without a scheme.
func loopback(ts *testscript.TestScript, neg bool, args []string) {
	url := ts.Getenv("CHAOSPROXY_URL")
	ts.Setenv("CHAOSPROXY_URL", "127.0.0.1"+url[strings.LastIndex(url, ":"):])
}

// serveLinks ARGS... starts the program, lists its links once it is ready, sends it SIGTERM and wants exit code 0. Its
// stdout goes to the file stdout.txt, the links to links.txt.
func serveLinks(ts *testscript.TestScript, neg bool, args []string) {
	program := exec.Command("chaosproxy", args...)
	program.Dir = ts.MkAbs(".")
	program.Stderr = ts.Stderr()
	program.Env = os.Environ()
	for _, name := range []string{"CHAOSPROXY_PORT", "LOG_LEVEL"} {
		if value := ts.Getenv(name); value != "" {
			program.Env = append(program.Env, name+"="+value)
		}
	}
	pipe, err := program.StdoutPipe()
	ts.Check(err)
	ts.Check(program.Start())
	stop := time.AfterFunc(20*time.Second, func() { _ = program.Process.Kill() })
	defer stop.Stop()

	stdout := bufio.NewReader(pipe)
	line, err := stdout.ReadString('\n')
	ts.Check(err)
	ts.Check(os.WriteFile(ts.MkAbs("links.txt"), links(ts, strings.TrimPrefix(strings.TrimSpace(line), "ready api=")), 0o600))
	ts.Check(program.Process.Signal(syscall.SIGTERM))
	rest, err := io.ReadAll(stdout)
	ts.Check(err)
	ts.Check(program.Wait())
	ts.Check(os.WriteFile(ts.MkAbs("stdout.txt"), append([]byte(line), rest...), 0o600))
}

// links describes what the control API at addr has, once a replay, if there is one, has made all its changes.
func links(ts *testscript.TestScript, addr string) []byte {
	client := chaos.NewClient("http://" + addr)
	defer client.Close()
	deadline := time.Now().Add(20 * time.Second)
	for report, err := record.Fetch(context.Background(), client); err == nil && report.Made+len(report.Failed) < report.Steps; {
		if time.Now().After(deadline) {
			ts.Fatalf("the replay stands at %+v", report)
		}
		report, err = record.Fetch(context.Background(), client)
	}
	all, err := client.Proxies(context.Background())
	ts.Check(err)
	var text strings.Builder
	for _, name := range slices.Sorted(maps.Keys(all)) {
		p := all[name]
		fmt.Fprintf(&text, "%s enabled=%v upstream=%s protocol=%s\n", name, p.Enabled, p.Upstream, p.Protocol)
	}
	return []byte(text.String())
}
