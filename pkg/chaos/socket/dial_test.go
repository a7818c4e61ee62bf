package socket

import (
	"context"
	"io"
	"net"
	"testing"
	"time"
)

// meanwhile runs a function when a dial asks for Done, which it does between its connect and its look at the result.
type meanwhile struct {
	context.Context
	run func()
}

func (m meanwhile) Done() <-chan struct{} {
	m.run()
	return nil
}

func TestDial_KeepsWhatCameBeforeAReset(t *testing.T) {
	for _, c := range []struct {
		greeting string
		ends     bool
	}{{"too many clients", false}, {"goodbye", true}, {"", false}} {
		ln, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
		must(t, err)
		served := make(chan struct{})
		go func() {
			defer close(served)
			if server, err := ln.AcceptTCP(); err == nil { // the client notices every error
				_, _ = io.WriteString(server, c.greeting)
				if c.ends {
					_ = server.CloseWrite()
				}
				Reset(server)
			}
		}()
		client, err := Dial(meanwhile{t.Context(), func() {
			select {
			case <-served:
			case <-time.After(50 * time.Millisecond):
			}
		}}, ln.Addr().String())
		must(t, err)
		if got, _ := io.ReadAll(client); string(got) != c.greeting {
			t.Errorf("got %q, want %q", got, c.greeting)
		}
		must(t, client.Close())
		must(t, ln.Close())
	}
}
