package local

import (
	"errors"
	"net"
	"testing"

	"golang.org/x/sys/unix"
)

func reserved(t *testing.T) *reservation {
	r, err := reservePort()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = r.close() })
	return r
}

func TestReserve_RefusesThePortOfANodeThatIsStarting(t *testing.T) {
	r := reserved(t)
	if err := r.release(); err != nil {
		t.Fatal(err)
	}
	if _, err := reserve(r.port); !errors.Is(err, unix.EADDRINUSE) {
		t.Errorf("a second reservation of port %d gave %v", r.port, err)
	}
}

func TestRelease_FreesThePortWhileANewChildHasACopyOfTheSocket(t *testing.T) {
	r := reserved(t)
	inherited, err := unix.FcntlInt(uintptr(r.socket), unix.F_DUPFD_CLOEXEC, 0)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = unix.Close(inherited) })
	if err := r.release(); err != nil {
		t.Fatal(err)
	}
	node, err := net.Listen("tcp", r.address())
	if err != nil {
		t.Fatal(err)
	}
	_ = node.Close()
}
