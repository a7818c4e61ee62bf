package lan

import (
	"errors"
	"io"
	"net"
	"net/netip"
	"os"
	"os/exec"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"whitewater/internal/network"
)

const (
	insideVariable = "WHITEWATER_LAN_TEST"
	patience       = 20 * time.Second
	port7          = 7
)

// TestMain runs the tests again in a new user and network namespace. Where that is forbidden, those that need a network skip.
func TestMain(m *testing.M) {
	if os.Getenv(insideVariable) != "" {
		os.Exit(m.Run())
	}
	again := exec.Command("/proc/self/exe", os.Args[1:]...)
	again.Env, again.Stdout, again.Stderr = append(os.Environ(), insideVariable+"=1"), os.Stdout, os.Stderr
	again.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags:  syscall.CLONE_NEWUSER | syscall.CLONE_NEWNET,
		UidMappings: []syscall.SysProcIDMap{{HostID: os.Getuid(), Size: 1}},
		GidMappings: []syscall.SysProcIDMap{{HostID: os.Getgid(), Size: 1}},
	}
	if again.Start() != nil {
		os.Exit(m.Run())
	}
	_ = again.Wait() // the exit code says it all
	os.Exit(again.ProcessState.ExitCode())
}

// start returns a network of n1, n2 and n3.
func start(t testing.TB) *LAN {
	t.Helper()
	return startWith(t, network.Layout{})
}

func startWith(t testing.TB, y network.Layout) *LAN {
	t.Helper()
	if os.Getenv(insideVariable) == "" {
		t.Skip("this machine forbids user namespaces")
	}
	y.Nodes = []string{"n1", "n2", "n3"}
	l, err := Connect(y, 1)
	if errors.Is(err, os.ErrPermission) || errors.Is(err, unix.EOPNOTSUPP) {
		t.Skipf("this machine forbids networks in user namespaces: %v", err)
	}
	must(t, err)
	t.Cleanup(func() { must(t, l.Close()) })
	return l.LAN
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// on calls f in the namespace of the i-th node. A socket stays in the namespace in which it was made.
func on[T any](l *LAN, i int, f func() (T, error)) (made T, err error) {
	err = elsewhere(func(*os.File) error {
		if err := unix.Setns(int(l.Namespace(l.nodes[i]).Fd()), unix.CLONE_NEWNET); err != nil {
			return err
		}
		made, err = f()
		return err
	})
	return made, err
}

func at(i int, port uint16) string { return netip.AddrPortFrom(Address(i), port).String() }

// echo serves TCP and UDP on port 7 of every node.
func echo(t testing.TB, l *LAN) {
	for i := range l.nodes {
		listener, err := on(l, i, func() (net.Listener, error) { return net.Listen("tcp4", ":7") })
		must(t, err)
		socket := listenUDP(t, l, i, port7)
		t.Cleanup(func() { listener.Close() })
		go serveEcho(listener)
		go func() {
			buffer := make([]byte, 1<<16)
			for {
				n, from, err := socket.ReadFrom(buffer)
				if err != nil {
					return
				}
				socket.WriteTo(buffer[:n], from)
			}
		}()
	}
}

func serveEcho(l net.Listener) {
	for {
		c, err := l.Accept()
		if err != nil {
			return
		}
		go func() {
			defer c.Close()
			io.Copy(c, c)
		}()
	}
}

func listenUDP(t testing.TB, l *LAN, i, port int) *net.UDPConn {
	t.Helper()
	c, err := on(l, i, func() (*net.UDPConn, error) { return net.ListenUDP("udp4", &net.UDPAddr{Port: port}) })
	must(t, err)
	t.Cleanup(func() { c.Close() })
	return c
}

func tryDial(l *LAN, from int, network, address string) (net.Conn, error) {
	return on(l, from, func() (net.Conn, error) { return net.DialTimeout(network, address, patience) })
}

// dial connects one node to the echo server of another one.
func dial(t testing.TB, l *LAN, network string, from, to int) net.Conn {
	t.Helper()
	c, err := tryDial(l, from, network, at(to, port7))
	must(t, err)
	t.Cleanup(func() { c.Close() })
	return c
}

// ping sends bytes and reads their echo.
func ping(c net.Conn, size int) error {
	sent, got := make([]byte, size), make([]byte, size)
	for i := range sent {
		sent[i] = byte(i % 251)
	}
	c.SetDeadline(time.Now().Add(patience))
	written := make(chan error, 1)
	go func() {
		_, err := c.Write(sent)
		written <- err
	}()
	_, err := io.ReadFull(c, got)
	if err = errors.Join(err, <-written); err == nil && string(got) != string(sent) {
		return errors.New("the echo differs")
	}
	return err
}
