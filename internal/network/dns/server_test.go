package dns

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"runtime"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/dns/dnsmessage"
)

// shop is a zone in which all queries come from the machine web.
type shop struct{}

func (shop) Machine(netip.Addr) string { return "web" }

func (shop) Records(string) []Record {
	all := []Record{
		{"db", netip.MustParseAddr("10.0.0.1"), []string{"shop-db-1.back", "db"}},
		{"db", netip.MustParseAddr("10.0.1.1"), []string{"not..valid", "db", "Store"}},
	}
	for i := range byte(60) {
		all = append(all, Record{fmt.Sprint("api-", i), netip.AddrFrom4([4]byte{10, 0, 2, i}), []string{"api.back"}})
	}
	return all
}

func start(t testing.TB) *Server {
	s, err := Listen(netip.MustParseAddrPort("127.0.0.1:0"), shop{}, 1)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	return s
}

func query(name string, kind dnsmessage.Type) []byte {
	m := dnsmessage.Message{Questions: []dnsmessage.Question{{Name: dnsmessage.MustNewName(name), Type: kind, Class: dnsmessage.ClassINET}}}
	packed, _ := m.Pack()
	return packed
}

// ask describes the reply to a datagram.
func ask(s *Server, name string, kind dnsmessage.Type) string {
	var reply dnsmessage.Message
	if err := reply.Unpack(s.reply(context.Background(), "web", query(name, kind), true)); err != nil {
		return err.Error()
	}
	text := strings.TrimPrefix(reply.RCode.String(), "RCode")
	if reply.Truncated {
		text += " truncated"
	}
	for _, answer := range reply.Answers {
		switch body := answer.Body.(type) {
		case *dnsmessage.AResource:
			text += " " + netip.AddrFrom4(body.A).String()
		case *dnsmessage.PTRResource:
			text += " " + body.PTR.String()
		}
	}
	return text
}

func TestServer_Answers(t *testing.T) {
	s := start(t)
	for _, c := range []struct {
		name string
		kind dnsmessage.Type
		want string
	}{
		{"DB.", dnsmessage.TypeA, "Success 10.0.0.1"},
		{"store.", dnsmessage.TypeA, "Success 10.0.1.1"},
		{"db.", dnsmessage.TypeAAAA, "Success"}, // after a NameError, musl would drop the other answer too
		{"elsewhere.test.", dnsmessage.TypeA, "NameError"},
		{"1.0.0.10.in-addr.arpa.", dnsmessage.TypePTR, "Success shop-db-1.back."},
		{"1.1.0.10.in-addr.arpa.", dnsmessage.TypePTR, "ServerFailure"},
		{"2.0.0.10.in-addr.arpa.", dnsmessage.TypePTR, "NameError"},
	} {
		if got := ask(s, c.name, c.kind); got != c.want {
			t.Errorf("%s %v: %s, want %s", c.name, c.kind, got, c.want)
		}
	}
	if first, second := ask(s, "api.back.", dnsmessage.TypeA), ask(s, "api.back.", dnsmessage.TypeA); first == second || !strings.Contains(first, "truncated") {
		t.Errorf("want two truncated answers in different orders:\n%s\n%s", first, second)
	}
}

func TestServer_ServesGosResolver(t *testing.T) {
	s := start(t)
	for _, at := range []net.Addr{s.socket.LocalAddr(), s.listener.Addr()} {
		r := net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) { return net.Dial(at.Network(), at.String()) }}
		if all, err := r.LookupHost(t.Context(), "api.back."); len(all) != 60 {
			t.Errorf("%s: %d addresses (%v), want 60", at.Network(), len(all), err)
		}
	}
}

func TestFault_HitsOnlyItsMachinesUntilItEnds(t *testing.T) {
	s := start(t)
	s.Begin(Fault{Name: "other", Machines: []string{"db"}, Error: ServerFailure})
	for failure, want := range map[Failure]string{ServerFailure: "ServerFailure", NoSuchName: "NameError", "": "Success 10.0.0.1"} {
		const delay = 5 * time.Millisecond
		s.Begin(Fault{Name: "own", Machines: []string{"web"}, Delay: delay, Error: failure})
		began := time.Now()
		if got := ask(s, "db.", dnsmessage.TypeA); got != want || time.Since(began) < delay {
			t.Errorf("%q: %s after %v, want %s", failure, got, time.Since(began), want)
		}
		s.End("own")
	}
	if s.Hits("own") != 3 || s.Hits("other") != 0 {
		t.Errorf("hits: %v", s.hits)
	}
	s.Begin(Fault{Name: "long", Machines: []string{"web"}, Delay: time.Hour, Error: NoSuchName})
	go func() {
		for s.Hits("long") == 0 {
			runtime.Gosched()
		}
		s.End("long")
	}()
	if got := ask(s, "db.", dnsmessage.TypeA); got != "Success 10.0.0.1" {
		t.Errorf("a query that waited until the end of its fault: %s", got)
	}
}

func FuzzReply(f *testing.F) {
	s := start(f)
	f.Add(query("api.back.", dnsmessage.TypeA))
	f.Add(make([]byte, 12))
	f.Add([]byte("GET /"))
	f.Fuzz(func(t *testing.T, message []byte) {
		if reply := s.reply(t.Context(), "web", message, true); reply != nil {
			if err := new(dnsmessage.Message).Unpack(reply); err != nil {
				t.Errorf("reply %x: %v", reply, err)
			}
		}
	})
}
