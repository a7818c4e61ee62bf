//go:build linux && (amd64 || arm64)

package disk

import (
	"fmt"
	"net"
	"testing"
)

func TestRedirect(t *testing.T) {
	t.Parallel()
	serve := func(text string) (port uint16) {
		l, err := net.Listen("tcp", "localhost:0")
		if err != nil {
			t.Fatal(err)
		}
		done := make(chan struct{})
		go func() {
			defer close(done)
			for {
				c, err := l.Accept()
				if err != nil {
					return
				}
				fmt.Fprint(c, text)
				c.Close()
			}
		}()
		t.Cleanup(func() {
			l.Close()
			<-done
		})
		return uint16(l.Addr().(*net.TCPAddr).Port)
	}
	from, to, other := serve("from"), serve("to"), serve("other")
	d, dir := newDisk(t)
	d.Redirect(map[uint16]uint16{from: to})
	called := make(chan uint16, 10)
	d.OnConnect = func(port uint16) { called <- port }
	errs := script(t, d, dir, fmt.Sprintf("dial 127.0.0.1:%d to", from), fmt.Sprintf("dial [::ffff:127.0.0.1]:%d to", from), fmt.Sprintf("dial 127.0.0.1:%d other", other),
		fmt.Sprintf("dial-udp 127.0.0.1:%d", from))
	if errs != "" {
		t.Error(errs)
	}
	if len(called) != 3 || <-called != from {
		t.Error("OnConnect must get the original port of each TCP connection, and of no other")
	}
}
