package parsertest

import (
	"io"
	"net"
	"slices"
	"testing"
)

// Relay returns an address that leads to a real server through the network. All but the first bytes of a connection are seen in small
// parts.
func (n *Network) Relay(t *testing.T, server string) string {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	go func() {
		for {
			in, err := listener.Accept()
			if err != nil {
				return
			}
			n.connect(in, server)
		}
	}()
	return listener.Addr().String()
}

func (n *Network) connect(in net.Conn, server string) {
	out, err := net.Dial("tcp", server)
	if err != nil {
		_ = in.Close()
		return
	}
	w := n.Dial()
	go w.pass(Caller, in, out)
	go w.pass(Callee, out, in)
}

func (w *Wire) pass(side Side, from io.Reader, to io.WriteCloser) {
	defer func() { _ = to.Close() }()
	buffer := make([]byte, 1<<16)
	for part := 64; ; part = part%7 + 1 {
		size, err := from.Read(buffer)
		if err != nil {
			return
		}
		for data := range slices.Chunk(buffer[:size], max(part, size/50)) {
			w.Send(side, string(data))
		}
		if _, err := to.Write(buffer[:size]); err != nil {
			return
		}
	}
}
