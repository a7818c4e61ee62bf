package main

import (
	"bufio"
	"context"
	"net"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/ctl"
)

// startProxy starts a proxy in the background and names it to the commands behind it, in CHAOSPROXY_URL. It ends with the script.
// Its log goes to the file proxy.log.
func startProxy(ts *testscript.TestScript, neg bool, args []string) {
	program := exec.Command("chaosproxy", append([]string{"--listen", "127.0.0.1:0"}, args...)...)
	program.Dir = ts.MkAbs(".")
	log, err := os.Create(ts.MkAbs("proxy.log"))
	ts.Check(err)
	defer func() { _ = log.Close() }() // the proxy has its own descriptor
	program.Stderr = log
	pipe, err := program.StdoutPipe()
	ts.Check(err)
	ts.Check(program.Start())
	ts.Defer(func() {
		_ = program.Process.Kill()
		_ = program.Wait()
	})
	line, err := bufio.NewReader(pipe).ReadString('\n')
	ts.Check(err)
	addr := strings.TrimPrefix(strings.TrimSpace(line), "ready api=")
	ts.Setenv("ADDR", addr)
	ts.Setenv("CHAOSPROXY_URL", "http://"+addr)
	ts.Setenv("PROXY_PID", strconv.Itoa(program.Process.Pid))
}

// awaitLog TEXT waits until proxy.log contains TEXT.
func awaitLog(ts *testscript.TestScript, neg bool, args []string) {
	ticker := time.NewTicker(20 * time.Millisecond)
	defer ticker.Stop()
	for deadline := time.Now().Add(time.Minute); !strings.Contains(ts.ReadFile("proxy.log"), args[0]); <-ticker.C {
		if time.Now().After(deadline) {
			ts.Fatalf("the log has no %q after a minute:\n%s", args[0], ts.ReadFile("proxy.log"))
		}
	}
}

// runCommand CODE ARGS... runs chaosproxy ctl inside this process, which spares starting one, and wants that exit code.
func runCommand(ts *testscript.TestScript, neg bool, args []string) {
	environment := ctl.Environment{Getenv: ts.Getenv, Stdin: strings.NewReader(""), Stdout: ts.Stdout(), Stderr: ts.Stderr()}
	if code := ctl.Run(context.Background(), args[1:], environment); strconv.Itoa(code) != args[0] {
		ts.Fatalf("exit code %d, want %s", code, args[0])
	}
}

// endProxy kills the proxy.
func endProxy(ts *testscript.TestScript, neg bool, args []string) {
	pid, err := strconv.Atoi(ts.Getenv("PROXY_PID"))
	ts.Check(err)
	ts.Check(syscall.Kill(pid, syscall.SIGKILL))
}

// listens LINK NAME puts the link's address into the variable NAME.
func listens(ts *testscript.TestScript, neg bool, args []string) {
	client := chaos.NewClient(ts.Getenv("CHAOSPROXY_URL"))
	defer client.Close()
	p, err := client.Proxy(context.Background(), args[0])
	ts.Check(err)
	ts.Setenv(args[1], p.Listen)
}

// dial ADDR opens a connection that stands until the script's end.
func dial(ts *testscript.TestScript, neg bool, args []string) {
	c, err := net.Dial("tcp", args[0])
	ts.Check(err)
	ts.Defer(func() { _ = c.Close() })
}

// interrupted PROGRAM ARGS... runs the program until its first line, sends it SIGINT and wants exit code 0.
func interrupted(ts *testscript.TestScript, neg bool, args []string) {
	program := exec.Command("chaosproxy", args[1:]...)
	program.Env = append(os.Environ(), "CHAOSPROXY_URL="+ts.Getenv("CHAOSPROXY_URL"))
	program.Stderr = ts.Stderr()
	pipe, err := program.StdoutPipe()
	ts.Check(err)
	ts.Check(program.Start())
	stop := time.AfterFunc(20*time.Second, func() { _ = program.Process.Kill() })
	defer stop.Stop()
	_, err = bufio.NewReader(pipe).ReadString('\n')
	ts.Check(err)
	ts.Check(program.Process.Signal(syscall.SIGINT))
	ts.Check(program.Wait())
}
