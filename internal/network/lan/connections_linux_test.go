package lan

import (
	"bufio"
	"errors"
	"io"
	"net"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/trap"
	"whitewater/internal/network/request/watch"
)

const charge = "POST /charges HTTP/1.1\r\nHost: shop\r\n\r\n"

// line is a connection to the shop.
type line struct {
	net.Conn
	replies *bufio.Reader
}

func (s *shop) line(t *testing.T) line {
	t.Helper()
	c, err := tryDial(s.lan, 0, "tcp4", at(1, 80))
	must(t, err)
	t.Cleanup(func() { _ = c.Close() })
	must(t, c.SetDeadline(time.Now().Add(patience)))
	return line{c, bufio.NewReader(c)}
}

// call sends a request, and reads a reply without a body.
func (c line) call(text string) error {
	_, err := io.WriteString(c, text)
	for header := ""; err == nil && header != "\r\n"; {
		header, err = c.replies.ReadString('\n')
	}
	return err
}

// keptCalls is how many requests show that a connection is not about to end.
const keptCalls = 5

func (c line) keep(t *testing.T) {
	t.Helper()
	for range keptCalls {
		must(t, c.call(charge))
	}
}

func TestStrike_ClosesCleanly(t *testing.T) {
	for _, then := range []request.Action{request.Close, request.CloseReply} {
		t.Run(string(then), func(t *testing.T) {
			s := startShop(t, 1, trap.Rule{Then: then})
			err := s.line(t).call(charge)
			if !errors.Is(err, io.EOF) || (len(s.served) == 1) != then.AtReply() {
				t.Errorf("the client got %v, and the server %d requests", err, len(s.served))
			}
		})
	}
}

func TestOfferIdle_EndsAnIdleConnection(t *testing.T) {
	for then, want := range map[request.Action]error{request.CloseIdle: io.EOF, request.ResetIdle: syscall.ECONNRESET} {
		t.Run(string(then), func(t *testing.T) {
			s := startShop(t, 1, trap.Rule{Then: then})
			c, other := s.line(t), s.line(t)
			c.keep(t)
			must(t, other.call(strings.Replace(charge, "charges", "refunds", 1)))
			OfferIdle(s.lan)
			if _, err := c.replies.ReadByte(); !errors.Is(err, want) {
				t.Errorf("the client got %v", err)
			}
			must(t, other.call(charge))
		})
	}
}

func TestOfferIdle_ForgetsForGood(t *testing.T) {
	s := startShop(t, 1, trap.Rule{Then: request.Forget})
	c := s.line(t)
	c.keep(t)
	OfferIdle(s.lan)
	strike := s.Strikes()[0]
	s.End()
	if used := ForgottenUse(s.lan); !used.IsZero() {
		t.Errorf("before any use, it was used at %v", used)
	}
	must(t, c.SetDeadline(time.Now().Add(300*time.Millisecond))) // longer than a retransmission takes
	if err := c.call(charge); !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Errorf("the client got %v", err)
	}
	must(t, s.line(t).call(charge))
	if len(s.served) != keptCalls+1 || strike.Hits() == 0 {
		t.Errorf("%d requests were served, and %d segments have vanished", len(s.served), strike.Hits())
	}
	if ForgottenUse(s.lan).IsZero() {
		t.Error("its use was not noted")
	}
}

func TestStrike_ALateReplyOutlastsOtherCallsOnItsConnection(t *testing.T) {
	s := startShop(t, 2, trap.Rule{Then: request.LateReply, For: time.Hour})
	s.begin(t.Context(), t, 0)
	<-s.served
	s.Strikes()[0].At -= int64(time.Minute)
	s.lan.mu.Lock()
	for _, g := range s.lan.grips {
		g.(*held).asked = time.Now().Add(-time.Minute)
	}
	s.lan.mu.Unlock()
	go s.post(t.Context(), "/health", 0)
	<-s.served
	if s.roundTrips(t); s.Strikes()[0].Hit().GaveUp > 0 || s.Strikes()[0].Ended() != 0 {
		t.Error("the caller is said to have given up")
	}
}

func TestStrike_CountsTheOtherCallsThatItEnds(t *testing.T) {
	s := startShop(t, 1, trap.Rule{Then: request.Lose})
	_ = s.line(t).call(charge + strings.Replace(charge, "charges", "refunds", 1))
	if hit := s.Strikes()[0].Hit(); hit.Others != 1 {
		t.Error(hit)
	}
}

// Each side counts the bytes differently afterwards, and by more with each further splice.
func TestSplice_LetsTheConnectionGoOn(t *testing.T) {
	const login, ready = "\x00\x00\x00\x10\x00\x03\x00\x00user\x00a\x00\x00", "Z\x00\x00\x00\x05I"
	l, watcher := start(t), watch.New(func(request.Record) {})
	Watch(l, watcher)
	t.Cleanup(watcher.Close)
	listener, err := on(l, 1, func() (net.Listener, error) { return net.Listen("tcp4", ":5432") })
	must(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	client, err := tryDial(l, 0, "tcp4", at(1, 5432))
	must(t, err)
	server, err := listener.Accept()
	must(t, err)
	pass := func(from, to net.Conn, text string) string {
		must(t, to.SetDeadline(time.Now().Add(patience)))
		_, err := io.WriteString(from, text)
		must(t, err)
		got := make([]byte, 1000)
		n, err := to.Read(got)
		must(t, err)
		return string(got[:n])
	}
	pass(client, server, login)
	pass(server, client, ready)
	for range 3 {
		const update = "Q\x00\x00\x00\x17UPDATE t SET a = 1\x00"
		l.Trap().Arm([]trap.Rule{{From: []string{"n1"}, To: []string{"n2"}, Then: request.Abort}})
		instead := pass(client, server, update)
		reply := pass(server, client, "E\x00\x00\x00\x0cC40P01\x00\x00"+ready)
		if instead == update || !strings.Contains(reply, "deadlock") {
			t.Fatalf("the server got %q, and the client %q", instead, reply)
		}
		if pass(client, server, update) != update || pass(server, client, ready) != ready {
			t.Fatal("the next request or its reply was changed")
		}
	}
}
