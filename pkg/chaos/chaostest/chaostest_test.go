package chaostest

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"go.uber.org/goleak"

	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/event"
	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/toxic"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// echo starts a server that sends back what it receives.
func echo(t *testing.T) string {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = ln.Close() })
	go func() {
		for {
			c, err := ln.Accept()
			if err != nil {
				return
			}
			go func() {
				_, _ = io.Copy(c, c)
				_ = c.Close()
			}()
		}
	}()
	return ln.Addr().String()
}

func dial(t *testing.T, addr string) net.Conn {
	t.Helper()
	c, err := net.Dial("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() })
	if err := c.SetDeadline(time.Now().Add(10 * time.Second)); err != nil {
		t.Fatal(err)
	}
	return c
}

func say(t *testing.T, c net.Conn, text string) {
	t.Helper()
	if _, err := io.WriteString(c, text); err != nil {
		t.Fatal(err)
	}
	back := make([]byte, len(text))
	if _, err := io.ReadFull(c, back); err != nil || string(back) != text {
		t.Fatalf("got %q, %v; want %q", back, err, text)
	}
}

func TestLink(t *testing.T) {
	link := NewLink(t, echo(t))
	events := link.Events(event.ConnectionOpened, event.ConnectionClosed)
	c := dial(t, link.Addr)
	say(t, c, "hello")

	const latency = 30 * time.Millisecond
	late := link.AddToxic(chaos.Toxic{Type: toxic.Latency, Attributes: json.RawMessage(`{"latency": 30}`)})
	began := time.Now()
	say(t, c, "late")
	if took := time.Since(began); took < latency {
		t.Errorf("the answer took %v, want at least %v", took, latency)
	}
	link.RemoveToxic(late.Name)

	link.ResetConnections()
	if _, err := c.Read(make([]byte, 1)); !errors.Is(err, syscall.ECONNRESET) {
		t.Errorf("read: %v, want a reset", err)
	}
	for _, want := range []string{event.ConnectionOpened, event.ConnectionClosed} {
		if e, err := events.Next(); err != nil || e.Kind != want {
			t.Errorf("event %v, %v; want %s", e, err, want)
		}
	}
	link.SetEnabled(false)
	if _, err := net.Dial("tcp", link.Addr); !errors.Is(err, syscall.ECONNREFUSED) {
		t.Errorf("dial: %v, want a refusal", err)
	}
	link.SetEnabled(true)
	say(t, dial(t, link.Addr), "again")
}

func TestAddLink_Messages(t *testing.T) {
	link := AddLink(t, NewServer(t, chaos.Options{}), chaos.Proxy{Name: "a", Upstream: echo(t), Protocol: chaos.ProtocolMsgpackRPC})
	f := link.AddFault(fault.Fault{Type: fault.Drop})
	if f.Name != "drop_request" || *f.Probability != 1 {
		t.Errorf("fault %+v", f)
	}
	link.RemoveFault(f.Name)
}

// fake is a testing.TB that records its failures and its log.
type fake struct {
	testing.TB
	failed   bool
	log      strings.Builder
	cleanups []func()
}

func (f *fake) Helper()          {}
func (f *fake) Failed() bool     { return f.failed }
func (f *fake) Cleanup(c func()) { f.cleanups = append(f.cleanups, c) }
func (f *fake) Logf(format string, args ...any) {
	fmt.Fprintf(&f.log, format+"\n", args...)
}

func (f *fake) Errorf(format string, args ...any) {
	f.failed = true
	f.Logf(format, args...)
}

func (f *fake) Fatalf(format string, args ...any) {
	f.Errorf(format, args...)
	runtime.Goexit()
}

// run runs a function as a test, with its cleanups.
func (f *fake) run(test func()) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		defer func() {
			for i := len(f.cleanups) - 1; i >= 0; i-- {
				f.cleanups[i]()
			}
		}()
		test()
	}()
	<-done
}

func TestNewServer_FailedTestShowsSeedAndLog(t *testing.T) {
	t.Setenv(seedVariable, "77")
	f := &fake{TB: t}
	addr := ""
	f.run(func() {
		link := NewLink(f, "127.0.0.1:1")
		addr = link.Addr
		link.RemoveToxic("nothing")
	})
	for _, want := range []string{`chaos.RemoveToxic {Link:link Name:nothing}: toxic not found`, "seed is 77: set CHAOSTEST_SEED", "link created"} {
		if !strings.Contains(f.log.String(), want) {
			t.Errorf("the failed test does not say %q:\n%s", want, f.log.String())
		}
	}
	if _, err := net.Dial("tcp", addr); !errors.Is(err, syscall.ECONNREFUSED) {
		t.Errorf("the link is still there: %v", err)
	}

	passed := &fake{TB: t}
	passed.run(func() { NewLink(passed, "127.0.0.1:1") })
	if passed.log.Len() > 0 {
		t.Errorf("a test that passes says %q", passed.log.String())
	}
	t.Setenv(seedVariable, "many")
	wrong := &fake{TB: t}
	wrong.run(func() { NewLink(wrong, "127.0.0.1:1") })
	if !strings.Contains(wrong.log.String(), `CHAOSTEST_SEED "many": must be a whole number`) {
		t.Errorf("a bad seed says %q", wrong.log.String())
	}
}

func TestTail(t *testing.T) {
	k := &tail{}
	line := strings.Repeat("x", 1023) + "\n"
	for range maxTailBytes/1024 + 3 {
		_, _ = io.WriteString(k, line)
	}
	if text := k.String(); !strings.HasPrefix(text, "(3 lines before)\nx") || len(text) > maxTailBytes+100 {
		t.Errorf("%d bytes kept, beginning %q", len(text), text[:40])
	}
}
