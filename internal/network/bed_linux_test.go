package network_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http/httptest"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"

	"whitewater/internal/cluster/proxy"
	"whitewater/internal/network"
	"whitewater/internal/network/lan"
	"whitewater/internal/network/maelstrom"
	"whitewater/internal/network/relay"
	"whitewater/pkg/chaos"
)

// bed is a network with three nodes that note what they receive.
type bed struct {
	network.Network
	t       *testing.T
	ctx     context.Context
	layout  network.Layout
	carry   func(from, to, message string) // may block until the test ends; a fault may make it fail
	sent    int
	arrived sync.Map
}

func newBed(t *testing.T, promised network.Abilities) *bed {
	return &bed{t: t, ctx: t.Context(), layout: network.Layout{
		Nodes: []string{"n1", "n2", "n3"}, Peer: []string{"peer"}, Listen: map[string]map[string]string{},
		Clients: promised.Has(network.ClientFaults),
	}}
}

func (b *bed) must(err error) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
}

// send sends a new message in the background, and returns it. All messages have the same length.
func (b *bed) send(from, to string) string {
	b.sent++
	message := fmt.Sprintf("%s-%s-%04d", from, to, b.sent)
	go b.carry(from, to, message)
	return message
}

func (b *bed) hasArrived(message string) bool {
	_, ok := b.arrived.Load(message)
	return ok
}

// request returns a request of MessagePack-RPC whose method is the message.
func request(message string) []byte {
	return slices.Concat([]byte{0x94, 0, 1, 0xa0 | byte(len(message))}, []byte(message), []byte{0x91, 0x80})
}

// useSockets lets the nodes talk over TCP. "on" calls a function on a node's machine.
func (b *bed) useSockets(host func(i int) string, on func(node string, f func())) {
	for i, node := range b.layout.Nodes {
		var l net.Listener
		var err error
		on(node, func() { l, err = net.Listen("tcp4", host(i)+":0") })
		b.must(err)
		b.t.Cleanup(func() { l.Close() })
		b.layout.Listen[node] = map[string]string{"peer": l.Addr().String(), "service": b.serve(host(i), func(f func()) { on(node, f) })}
		go func() {
			for c, err := l.Accept(); err == nil; c, err = l.Accept() {
				context.AfterFunc(b.ctx, func() { c.Close() })
				go b.receive(node, c)
			}
		}()
	}
	b.carry = func(from, to, message string) {
		on(from, func() {
			if c, err := new(net.Dialer).DialContext(b.ctx, "tcp4", b.Address(b.layout.Link(from, to, "peer"))); err == nil {
				context.AfterFunc(b.ctx, func() { c.Close() })
				c.Write(request(message))
			}
		})
	}
}

func (b *bed) receive(node string, c net.Conn) {
	got := request("n1-n2-0000")
	if _, err := io.ReadFull(c, got); err == nil && strings.Contains(string(got), "-"+node+"-") {
		b.arrived.Store(string(got[4:len(got)-2]), true)
	}
}

func (b *bed) startProxy(protocol string) {
	b.useSockets(func(int) string { return "127.0.0.1" }, func(_ string, f func()) { f() })
	server := chaos.NewServer(chaos.Options{NoRuntimeMetrics: true})
	api := httptest.NewServer(server.Handler())
	b.t.Cleanup(func() {
		api.Close()
		server.Close()
	})
	control := proxy.Connect(api.URL, "")
	n, err := proxy.New(b.ctx, proxy.Options{
		Layout: b.layout, URL: api.URL, Control: control, Linker: control, Protocol: protocol, Log: slog.New(slog.DiscardHandler),
		Listen: func(int) string { return "127.0.0.1:0" }, Alive: func() bool { return true },
	})
	b.must(err)
	for _, node := range b.layout.Nodes {
		n.Ready(b.ctx, node)
	}
	b.Network = n
}

func (b *bed) startLAN() {
	l, err := lan.Connect(b.layout, 1)
	if errors.Is(err, os.ErrPermission) || errors.Is(err, unix.EOPNOTSUPP) {
		b.t.Skipf("needs networks in user namespaces: %v", err)
	}
	b.must(err)
	b.Network = l
	b.useSockets(func(i int) string { return lan.Address(i).String() }, func(node string, f func()) {
		var done sync.WaitGroup
		done.Go(func() {
			runtime.LockOSThread() // for ever, so that the thread ends with the goroutine
			if err := unix.Setns(int(l.Namespace(node).Fd()), unix.CLONE_NEWNET); err != nil {
				panic(err)
			}
			f()
		})
		done.Wait()
	})
}

func (b *bed) startRelay() {
	hub, err := maelstrom.NewHub()
	b.must(err)
	b.t.Cleanup(func() { hub.Close() })
	carrier, err := hub.NewNetwork("c", maelstrom.NetworkOptions{Nodes: b.layout.Nodes, Received: func(m maelstrom.Message) {
		_, rest, _ := strings.Cut(string(m.Body), `"type":"`)
		message, _, _ := strings.Cut(rest, `"`)
		b.arrived.Store(message, true)
	}})
	b.must(err)
	b.t.Cleanup(func() { carrier.Close() })
	b.layout.Peer = []string{""}
	b.Network = relay.Network{Layout: b.layout, Switch: carrier}
	if !b.Health().Silent {
		b.t.Error("not silent before the first message")
	}
	b.carry = func(from, to, message string) {
		if c, err := maelstrom.NewClient(b.ctx, hub.Address(), "c", from); err == nil {
			defer c.Close()
			c.Call(b.ctx, to, map[string]any{"type": message}) // nobody answers
			<-b.ctx.Done()
		}
	}
}

// inNamespaces reports whether the test has a user and a network namespace of its own. If not, it runs the test again in such.
func inNamespaces(t *testing.T) bool {
	const variable = "WHITEWATER_NETWORK_TEST"
	if os.Getenv(variable) != "" {
		return true
	}
	again := exec.Command("/proc/self/exe", "-test.v", "-test.timeout=2m", "-test.run=^"+t.Name()+"$")
	again.Env = append(os.Environ(), variable+"=1")
	again.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags:  syscall.CLONE_NEWUSER | syscall.CLONE_NEWNET,
		UidMappings: []syscall.SysProcIDMap{{HostID: os.Getuid(), Size: 1}},
		GidMappings: []syscall.SysProcIDMap{{HostID: os.Getgid(), Size: 1}},
	}
	switch said, err := again.CombinedOutput(); {
	case again.Process == nil || strings.Contains(string(said), "--- SKIP"):
		t.Skipf("needs user namespaces: %v\n%s", err, said)
	case err != nil:
		t.Errorf("%v\n%s", err, said)
	}
	return false
}
