package drivertest

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"os/exec"
	"strings"
	"testing"
	"time"
)

// Needs skips the test in the quick suite, and unless a program is installed.
func Needs(t *testing.T, program, install string) {
	if testing.Short() {
		t.Skip("starts another project's server")
	}
	if _, err := exec.LookPath(program); err != nil {
		t.Skipf("%v: %s", err, install)
	}
}

// StartServer starts an installed program and returns the address on which it listens. args gets a free port. ready is in the line of output
// that says that it can serve.
func StartServer(t *testing.T, ready, debianPackage, program string, args func(port string) []string) (address string, cmd *exec.Cmd) {
	t.Helper()
	Needs(t, program, "apt-get install "+debianPackage)
	for range 5 { // another process may take the port
		ln, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		address = ln.Addr().String()
		_, port, _ := net.SplitHostPort(address)
		if err := ln.Close(); err != nil {
			t.Fatal(err)
		}
		cmd = exec.Command(program, args(port)...)
		output, writer := io.Pipe()
		cmd.Stdout, cmd.Stderr = writer, writer
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		ended := make(chan struct{})
		go func() {
			defer close(ended)
			writer.CloseWithError(fmt.Errorf("%s ended: %w", program, cmd.Wait()))
		}()
		t.Cleanup(func() {
			cmd.Process.Kill()
			<-ended
		})
		lines := bufio.NewScanner(output)
		for lines.Scan() {
			if strings.Contains(lines.Text(), ready) {
				go io.Copy(io.Discard, output)
				return address, cmd
			}
		}
		t.Log(lines.Err())
	}
	t.Fatalf("%s does not start", program)
	return "", nil
}

// Eventually waits for a state of a server that announces it in no way.
func Eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	tick, deadline := time.Tick(20*time.Millisecond), time.After(time.Minute)
	for !holds() {
		select {
		case <-tick:
		case <-deadline:
			t.Fatalf("timed out until %s", what)
		}
	}
}

// ServeOnce accepts connections and sends each the same text after its first bytes.
func ServeOnce(t *testing.T, text string) (address string) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	done := make(chan struct{})
	go func() {
		defer close(done)
		for {
			conn, err := ln.Accept()
			if err != nil {
				return
			}
			if _, err := conn.Read(make([]byte, 1024)); err == nil {
				conn.Write([]byte(text))
			}
			conn.Close()
		}
	}()
	t.Cleanup(func() {
		ln.Close()
		<-done
	})
	return ln.Addr().String()
}
