package parsertest

import (
	"io"
	"net"
	"sync"
	"testing"

	"whitewater/internal/network/request"
)

// Aborter stands between one caller and a real server, and carries out [request.Abort] as the switch does.
type Aborter struct {
	Address string

	mu      sync.Mutex
	wire    *Wire
	aim     string
	refusal request.Refusal // whose answer is still being swallowed
	answer  []byte
}

// Aborter returns one that accepts a single connection.
func (n *Network) Aborter(t *testing.T, server string) *Aborter {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	out, err := net.Dial("tcp", server)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = out.Close() })
	a := &Aborter{Address: listener.Addr().String(), wire: n.Dial()}
	go func() {
		in, err := listener.Accept()
		_ = listener.Close()
		if err == nil {
			go a.pass(in, out, a.fromCaller)
			a.pass(out, in, a.fromCallee)
		}
	}()
	return a
}

// Aim aborts the next request of a name for which the parser offers that.
func (a *Aborter) Aim(name string) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.aim = name
}

func (a *Aborter) pass(from io.Reader, to io.WriteCloser, change func(string) string) {
	defer func() { _ = to.Close() }()
	buffer := make([]byte, 1<<16)
	for {
		size, err := from.Read(buffer)
		if err != nil {
			return
		}
		a.mu.Lock()
		data := change(string(buffer[:size]))
		a.mu.Unlock()
		if _, err := io.WriteString(to, data); err != nil {
			return
		}
	}
}

func (a *Aborter) fromCaller(data string) string {
	for _, m := range a.wire.Send(Caller, data) {
		if m.Name != a.aim {
			continue
		}
		if r := m.Answer(request.Abort); r.Instead != "" {
			a.aim = ""
			a.refusal = r
			return r.Instead
		}
	}
	return data
}

func (a *Aborter) fromCallee(data string) string {
	if a.refusal.Instead != "" {
		a.answer = append(a.answer, data...)
		if !a.refusal.IsWhole(a.answer) {
			return ""
		}
		data = a.refusal.Reply
		a.refusal = request.Refusal{}
		a.answer = nil
	}
	a.wire.Send(Callee, data)
	return data
}
