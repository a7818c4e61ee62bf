package lan

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/trap"
	"whitewater/internal/network/request/watch"
)

// shop is an HTTP server on n2, and its client on n1. The server echoes the body.
type shop struct {
	*trap.Set
	lan    *LAN
	client *http.Client
	served chan string // paths
}

func startShop(t *testing.T, version int, rule trap.Rule) *shop {
	l, watcher, versions := start(t), watch.New(func(request.Record) {}), &http.Protocols{}
	Watch(l, watcher)
	t.Cleanup(watcher.Close)
	versions.SetHTTP1(version == 1)
	versions.SetUnencryptedHTTP2(version == 2)
	rule.From, rule.To, rule.Name = []string{"n1"}, []string{"n2"}, "POST /charges"
	s := &shop{lan: l, Set: l.Trap().Arm([]trap.Rule{rule}), served: make(chan string, 10)}
	listener, err := on(l, 1, func() (net.Listener, error) { return net.Listen("tcp4", ":80") })
	must(t, err)
	server := &http.Server{Protocols: versions, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		s.served <- r.URL.Path
		w.Write(body)
	})}
	go server.Serve(listener)
	t.Cleanup(func() { s.End(); server.Close() })
	s.client = &http.Client{Timeout: patience, Transport: &http.Transport{
		Protocols:   versions,
		DialContext: func(context.Context, string, string) (net.Conn, error) { return tryDial(l, 0, "tcp4", at(1, 80)) },
	}}
	return s
}

// post returns the status, or the error.
func (s *shop) post(ctx context.Context, path string, size int) string {
	body := strings.Repeat("0123456", size/7)
	r, _ := http.NewRequestWithContext(ctx, http.MethodPost, "http://shop"+path, io.MultiReader(strings.NewReader(body))) // it cannot be repeated
	response, err := s.client.Do(r)
	if err != nil {
		return err.Error()
	}
	defer response.Body.Close()
	if got, err := io.ReadAll(response.Body); response.StatusCode == http.StatusOK && string(got) != body {
		return fmt.Sprint("another body: ", err)
	}
	return response.Status
}

// begin makes the request of the rule, and waits for its strike.
func (s *shop) begin(ctx context.Context, t *testing.T, size int) <-chan string {
	answer := make(chan string, 1)
	go func() { answer <- s.post(ctx, "/charges", size) }()
	for began := time.Now(); len(s.Strikes()) == 0; runtime.Gosched() {
		if time.Since(began) > patience {
			t.Fatal("no strike")
		}
	}
	return answer
}

// roundTrips sends more on another connection than a request that is not held would need.
func (s *shop) roundTrips(t *testing.T) {
	echo(t, s.lan)
	must(t, ping(dial(t, s.lan, "tcp4", 0, 1), 100*maxHeld))
}

func TestStrike_BreaksOneRequest(t *testing.T) {
	for then, want := range map[request.Action]string{request.Lose: "", request.LoseReply: "reset", request.Refuse: "503"} {
		t.Run(string(then), func(t *testing.T) {
			s := startShop(t, 1, trap.Rule{Then: then, Nth: 2})
			got := []string{s.post(t.Context(), "/charges", 0), s.post(t.Context(), "/charges", 0), s.post(t.Context(), "/charges", 0)}
			if got[0] != "200 OK" || got[1] == got[0] || !strings.Contains(got[1], want) || got[2] != got[0] || len(s.served) == 3 != then.AtReply() {
				t.Errorf("the client got %q, and the server %d requests", got, len(s.served))
			}
		})
	}
}

func TestStrike_CutsRepliesShort(t *testing.T) {
	for _, version := range []int{1, 2} {
		for _, size := range []int{70, 3500} { // the larger one has chunks
			t.Run(fmt.Sprint(version, "/", size), func(t *testing.T) {
				s := startShop(t, version, trap.Rule{Then: request.CutReply, Times: 2})
				for i, want := range []string{"unexpected EOF", "unexpected EOF", "200 OK"} {
					if got := s.post(t.Context(), "/charges", size); !strings.Contains(got, want) {
						t.Errorf("request %d: got %q, want %q", i+1, got, want)
					}
				}
			})
		}
	}
}

func TestStrike_HoldsWithoutLosingAByte(t *testing.T) {
	for _, version := range []int{1, 2} {
		for _, then := range []request.Action{request.Hold, request.HoldReply} {
			t.Run(fmt.Sprint(then, version), func(t *testing.T) {
				s := startShop(t, version, trap.Rule{Then: then})
				answer := s.begin(t.Context(), t, 20*maxHeld)
				if s.roundTrips(t); len(answer) > 0 || (len(s.served) > 0) != then.AtReply() {
					t.Errorf("%d answers and %d served requests during the hold", len(answer), len(s.served))
				}
				s.End()
				if got := <-answer + s.post(t.Context(), "/charges", 70); got != "200 OK200 OK" {
					t.Error(got)
				}
			})
		}
	}
}

func TestStrike_ALateRequestArrivesAfterItsCallerHasLeft(t *testing.T) {
	s := startShop(t, 1, trap.Rule{Then: request.Late, For: time.Hour})
	ctx, giveUp := context.WithCancel(t.Context())
	s.begin(ctx, t, 0)
	if got := s.post(ctx, "/refunds", 0); got != "200 OK" || <-s.served != "/refunds" {
		t.Errorf("the next request has not overtaken it: %s", got)
	}
	giveUp()
	select {
	case <-s.served:
	case <-time.After(patience):
		t.Error("it has not arrived")
	}
}

func TestStrike_ADeadConnectionIsSilentUntilTheCallerSends(t *testing.T) {
	s := startShop(t, 1, trap.Rule{Then: request.LeaveDead})
	c, err := s.client.Transport.(*http.Transport).DialContext(t.Context(), "", "")
	must(t, err)
	defer c.Close()
	must(t, c.(*net.TCPConn).SetKeepAlive(false))
	io.WriteString(c, "POST /charges HTTP/1.1\r\nHost: shop\r\n\r\n")
	<-s.served
	c.SetDeadline(time.Now().Add(300 * time.Millisecond)) // longer than a retransmission takes
	if _, err := c.Read(make([]byte, 1)); !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Fatal(err)
	}
	must(t, c.(*net.TCPConn).SetKeepAliveConfig(net.KeepAliveConfig{Enable: true, Idle: time.Second}))
	c.SetDeadline(time.Now().Add(patience))
	if _, err := c.Read(make([]byte, 1)); !errors.Is(err, syscall.ECONNRESET) {
		t.Errorf("after a keep-alive probe: %v", err)
	}
}

func TestStrike_ADeadConnectionIgnoresALateAcknowledgement(t *testing.T) {
	s := startShop(t, 1, trap.Rule{Then: request.LeaveDead})
	c, err := s.client.Transport.(*http.Transport).DialContext(t.Context(), "", "")
	must(t, err)
	defer c.Close()
	raw, err := c.(*net.TCPConn).SyscallConn()
	must(t, err)
	must(t, raw.Control(func(fd uintptr) {
		must(t, syscall.SetsockoptInt(int(fd), syscall.IPPROTO_TCP, syscall.TCP_QUICKACK, 0))
	}))
	io.WriteString(c, "GET / HTTP/1.1\r\nHost: shop\r\n\r\nPOST /charges HTTP/1.1\r\nHost: shop\r\n\r\n")
	<-s.served
	<-s.served
	c.SetDeadline(time.Now().Add(100 * time.Millisecond)) // the first reply is acknowledged after 40 ms
	if _, err := io.ReadAll(c); !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Error(err)
	}
}

func TestStrike_ARefusedConnectionStopsAcceptingData(t *testing.T) {
	if testing.Short() {
		t.Skip("it waits for a second")
	}
	s := startShop(t, 1, trap.Rule{Then: request.Refuse})
	c, err := s.client.Transport.(*http.Transport).DialContext(t.Context(), "", "")
	must(t, err)
	defer c.Close()
	for c.SetDeadline(time.Now().Add(linger + patience)); err == nil; {
		_, err = io.WriteString(c, "POST /charges HTTP/1.1\r\nHost: shop\r\n\r\n")
	}
	if errors.Is(err, os.ErrDeadlineExceeded) {
		t.Error("a caller that only writes never learns that the connection has ended")
	}
}
