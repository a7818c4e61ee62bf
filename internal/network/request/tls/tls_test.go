package tls_test

import (
	"encoding/binary"
	"strings"
	"testing"

	"whitewater/internal/network/request/parsertest"
	"whitewater/internal/network/request/tls"
)

const (
	client = parsertest.Caller
	server = parsertest.Callee

	changeCipher = "\x14\x03\x03\x00\x01\x01"
	wantsTickets = "\x00\x2d\x00\x02\x01\x01"
	version13    = "\x00\x2b\x00\x02\x03\x04"
	finished     = 53
	alert        = 19
)

func sized(text string) string {
	return string(binary.BigEndian.AppendUint16(nil, uint16(len(text)))) + text
}

func hello(kind, suites, extensions string) string {
	return "\x16\x03\x03" + sized(kind+"\x00"+sized("\x03\x03"+strings.Repeat("r", 32)+"\x00"+suites+sized(extensions)))
}

func clientHello(extensions string) string {
	return hello("\x01", sized("\x13\x01")+"\x01\x00", extensions)
}
func serverHello(extensions string) string { return hello("\x02", "\x13\x01\x00", extensions) }

func encrypted(lengths ...int) (all string) {
	for _, length := range lengths {
		all += "\x17\x03\x03" + sized(strings.Repeat("x", length))
	}
	return all
}

// step is a segment, with the moments that it must have.
type step struct {
	side    parsertest.Side
	data    string
	moments string
}

func play(t *testing.T, steps ...step) *parsertest.Wire {
	t.Helper()
	w := parsertest.NewNetwork().Dial()
	for i, s := range steps {
		var got []string
		for _, m := range w.Send(s.side, s.data) {
			if m.Reply {
				got = append(got, "reply")
			} else {
				got = append(got, strings.Join(append([]string{m.Name}, m.Formerly.All()...), " or "))
			}
		}
		if strings.Join(got, ", ") != s.moments {
			t.Errorf("segment %d has the moments %q, want %q", i, got, s.moments)
		}
	}
	return w
}

const short, first, later = "turn under 64 bytes", "turn under 512 bytes or " + short, "turn under 512 bytes"

// upToRequest ends with the first request. "more" is further records in the server's part of the handshake.
func upToRequest(extensions string, more ...int) []step {
	return []step{
		{client, clientHello(extensions), short},
		{server, serverHello(version13) + changeCipher + encrypted(30, 900, 280, finished) + encrypted(more...), "reply"},
		{client, encrypted(finished), ""},
		{client, encrypted(300), first},
	}
}

func TestTickets(t *testing.T) {
	for name, steps := range map[string][]step{
		"two of one length": append(upToRequest(wantsTickets), step{server, encrypted(250), ""}, step{server, encrypted(250), ""}),
		"one":               append(upToRequest(wantsTickets), step{server, encrypted(1200), ""}),
		"unasked":           append(upToRequest(""), step{server, encrypted(234), ""}, step{server, encrypted(250), ""}),
		"none":              upToRequest(""),
		"in the handshake":  upToRequest(wantsTickets, 139),
	} {
		t.Run(name, func(t *testing.T) {
			steps = append(steps, step{server, encrypted(200), "reply"}, step{client, encrypted(300), later}, step{server, encrypted(250), "reply"})
			play(t, append(steps, step{client, encrypted(alert), ""})...).Want(t, short+": ok", later+": ok", later+": ok")
		})
	}
}

func TestTickets_InTheSegmentOfTheReply(t *testing.T) {
	play(t, append(upToRequest(wantsTickets), step{server, encrypted(250, 250, 90), "reply"})...)
}

func TestReply_ThatLooksLikeATicketIsNoMoment(t *testing.T) {
	steps := append(upToRequest(wantsTickets), step{server, encrypted(200), ""}, step{client, encrypted(300), later}, step{server, encrypted(90), "reply"})
	play(t, steps...).Want(t, short+": ok", later+": ok", later+": ok")
}

func TestReply_IsNeitherTicketsNorAnAlert(t *testing.T) {
	for _, lengths := range [][]int{{250, 250}, {alert}} {
		steps := append(upToRequest(wantsTickets), step{server, encrypted(lengths...), ""}, step{client, encrypted(alert), ""})
		play(t, steps...).Want(t, short+": ok", later+": open")
	}
}

func TestHandshake_AfterAnotherProtocol(t *testing.T) {
	t.Run("PostgreSQL", func(t *testing.T) {
		w := parsertest.NewNetwork().Dial()
		w.Send(client, "\x00\x00\x00\x08\x04\xd2\x16\x2f")
		w.Send(server, "S")
		wantNoReplyInTickets(t, w, "")
	})
	for _, together := range []bool{false, true} {
		w := parsertest.NewNetwork().Dial()
		w.Send(server, "\x2f\x00\x00\x00\x0a8\x00"+strings.Repeat("\xff", 44)) // MySQL, with all abilities
		asks := "\x20\x00\x00\x01\x00\x0a" + strings.Repeat("\x00", 30)
		if !together {
			w.Send(client, asks)
			asks = ""
		}
		wantNoReplyInTickets(t, w, asks)
	}
}

func wantNoReplyInTickets(t *testing.T, w *parsertest.Wire, prelude string) {
	t.Helper()
	steps := upToRequest(wantsTickets)
	steps[0].data = prelude + steps[0].data
	for _, s := range steps {
		w.Send(s.side, s.data)
	}
	inTickets := w.Send(server, encrypted(250, 250))
	inReply := w.Send(server, encrypted(90))
	if len(inTickets) != 0 || len(inReply) != 1 {
		t.Errorf("the tickets have the moments %+v, and the reply has %+v", inTickets, inReply)
	}
}

func TestHandshake_OfVersion12(t *testing.T) {
	finish := changeCipher + "\x16\x03\x03" + sized(strings.Repeat("x", 40))
	request := []step{{server, encrypted(200), "reply"}, {client, "\x15\x03\x03" + sized(strings.Repeat("x", 26)), ""}}
	play(t, append([]step{
		{client, clientHello(""), short},
		{server, serverHello(""), "reply"},
		{client, finish, short},
		{client, encrypted(300), later},
		{server, finish, "reply"},
	}, request...)...).Want(t, short+": ok", short+": ok", later+": ok")
	play(t, append([]step{ // a session is resumed
		{client, clientHello(""), short}, {server, serverHello("") + finish, "reply"}, {client, finish, ""}, {client, encrypted(300), first},
	}, request...)...).Want(t, short+": ok", later+": ok")
}

func FuzzFollower(f *testing.F) {
	f.Add(clientHello(wantsTickets), serverHello(version13)+encrypted(30, finished), encrypted(finished, 9), encrypted(74, 74, alert))
	f.Fuzz(func(t *testing.T, hello, answer, request, reply string) {
		tls.Find([]byte(hello))
		w := parsertest.NewNetwork().Dial()
		for i, segment := range []string{hello, answer, request, reply, request} {
			w.Send(parsertest.Side(i%2), segment)
		}
		for _, r := range w.Records() {
			if r.Outcome == "" {
				t.Errorf("%+v has no outcome", r)
			}
		}
	})
}
