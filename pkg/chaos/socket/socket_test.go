package socket

import (
	"bytes"
	"errors"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"syscall"
	"testing"
	"time"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// connection returns both ends of one over loopback.
func connection(t *testing.T) (client, server *net.TCPConn) {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	defer func() { must(t, ln.Close()) }()
	client, err = Dial(t.Context(), ln.Addr().String())
	must(t, err)
	accepted, err := ln.Accept()
	must(t, err)
	server = accepted.(*net.TCPConn)
	t.Cleanup(func() {
		_ = client.Close()
		_ = server.Close()
	})
	return client, server
}

func TestPort_StaysBound(t *testing.T) {
	port, err := Bind(&net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	must(t, err)
	refused := func(when string) {
		t.Helper()
		if c, err := Dial(t.Context(), port.Addr().String()); !errors.Is(err, syscall.ECONNREFUSED) {
			t.Errorf("%s: dialled %v, %v, want a refusal", when, c, err)
		}
		if _, err := net.ListenTCP("tcp", port.Addr()); !errors.Is(err, syscall.EADDRINUSE) {
			t.Errorf("%s: somebody else listens there: %v", when, err)
		}
	}
	refused("before it listens")
	for range 2 {
		ln, err := port.Listen()
		must(t, err)
		c, err := Dial(t.Context(), ln.Addr().String())
		must(t, err)
		must(t, c.SetLinger(0))
		must(t, c.Close())
		must(t, port.Unlisten())
		refused("after it has listened")
	}
	must(t, port.Close())
	ln, err := net.ListenTCP("tcp", port.Addr())
	must(t, err)
	must(t, ln.Close())
}

// counted is a Counter.
type counted int

func (c *counted) Add(bytes int) { *c += counted(bytes) }

// TestMove_Interrupted moves a stream by turns in the kernel and through memory, and interrupts every wait at random:
// no byte is lost, doubled or out of place.
func TestMove_Interrupted(t *testing.T) {
	sender, src := connection(t)
	dst, receiver := connection(t)
	sent := make([]byte, 16<<20)
	_, _ = rand.NewChaCha8([32]byte{1}).Read(sent)
	go func() {
		pieces := rand.New(rand.NewPCG(1, 2))
		for rest := sent; len(rest) > 0; {
			n, err := sender.Write(rest[:min(len(rest), 1+pieces.IntN(300_000))])
			if rest = rest[n:]; err != nil {
				break
			}
		}
		_ = sender.CloseWrite()
	}()
	received := make(chan []byte, 1)
	go func() {
		all, _ := io.ReadAll(receiver)
		received <- all
	}()

	var pipes Pipes
	var buffers Buffers
	defer pipes.Close()
	m := mover{t: t, rng: rand.New(rand.NewPCG(3, 4)), src: src, dst: dst, splicer: Splicer{Pipes: &pipes}, reader: Reader{Buffers: &buffers}}
	for turn := 0; !m.ended; turn++ {
		must(t, src.SetReadDeadline(m.soon()))
		if turn%20 < 10 {
			m.throughKernel()
		} else {
			m.throughMemory()
		}
	}
	must(t, dst.CloseWrite())
	if got := <-received; !bytes.Equal(got, sent) {
		t.Errorf("%d bytes arrived of %d, or others", len(got), len(sent))
	}
	if int(m.in) != len(sent) || int(m.out) != len(sent) {
		t.Errorf("counted %d in and %d out, want %d", m.in, m.out, len(sent))
	}
}

type mover struct {
	t        *testing.T
	rng      *rand.Rand
	src, dst *net.TCPConn
	splicer  Splicer
	reader   Reader
	writer   Writer
	in, out  counted
	ended    bool
}

// soon is when the next wait is interrupted.
func (m *mover) soon() time.Time {
	return time.Now().Add(time.Duration(m.rng.IntN(500)) * time.Microsecond)
}

func (m *mover) throughKernel() {
	must(m.t, m.dst.SetWriteDeadline(m.soon()))
	srcErr, dstErr := m.splicer.Copy(m.dst, m.src, &m.in, &m.out, func() bool { return m.rng.IntN(10) == 0 })
	m.note(srcErr)
	m.note(dstErr)
	if m.ended || m.rng.IntN(2) == 0 {
		rest, err := m.splicer.TakeBack()
		must(m.t, err)
		m.write(rest)
	}
}

func (m *mover) throughMemory() {
	rest, err := m.splicer.TakeBack()
	must(m.t, err)
	m.write(rest)
	data, buffer, err := m.reader.Read(m.src, 1+m.rng.IntN(2*ReadBytes))
	m.in.Add(len(data))
	m.write(data)
	m.reader.Recycle(buffer, data)
	m.note(err)
}

// write writes all of b, however often it is interrupted.
func (m *mover) write(b []byte) {
	for len(b) > 0 {
		must(m.t, m.dst.SetWriteDeadline(m.soon()))
		n, err := m.writer.Write(m.dst, b)
		m.out.Add(n)
		b = b[n:]
		m.note(err)
	}
}

func (m *mover) note(err error) {
	m.t.Helper()
	switch {
	case errors.Is(err, io.EOF):
		m.ended = true
	case !errors.Is(err, os.ErrDeadlineExceeded):
		must(m.t, err)
	}
}

func TestReset_IsSeen(t *testing.T) {
	client, server := connection(t)
	Reset(client)
	if _, err := server.Read(make([]byte, 1)); !errors.Is(err, syscall.ECONNRESET) {
		t.Errorf("read: %v, want a reset", err)
	}
}

// A reserved port stays bound while its server is down, and the server can listen there again.
func TestReserve(t *testing.T) {
	port, err := Reserve()
	must(t, err)
	defer port.Close()
	for range 2 {
		dialer := net.Dialer{LocalAddr: port.Addr()}
		if _, err := dialer.Dial("tcp", "127.0.0.1:1"); !errors.Is(err, syscall.EADDRINUSE) {
			t.Errorf("dial from the reserved port: got %v, want EADDRINUSE", err)
		}
		server, err := net.ListenTCP("tcp", port.Addr())
		must(t, err)
		must(t, server.Close())
	}
}
