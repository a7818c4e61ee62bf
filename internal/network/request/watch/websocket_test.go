package watch

import "testing"

func TestWebSocket_OnlyItsMessagesAreTurns(t *testing.T) {
	const ping, pong, closing, hello = "\x89\x00", "\x8a\x80mask", "\x88\x82maskno", "\x81\x85maskhello"
	for upgrade, parts := range map[string][]string{
		"WebSocket": {"GET /live: ok 101", "turn under 16 bytes: ok"},
		"other":     {"GET /live: ok 101", "turn under 16 bytes: ok", "turn under 16 bytes: open"},
	} {
		n := newNetwork()
		w := n.dial()
		w.send(caller, []byte("GET /live HTTP/1.1\r\nHost: db\r\nConnection: Upgrade\r\nUpgrade: "+upgrade+"\r\n\r\n"))
		w.send(callee, []byte("HTTP/1.1 101 Switching Protocols\r\n\r\n"))
		w.send(callee, []byte(ping))
		w.send(caller, []byte(pong))
		w.send(caller, []byte(hello))
		w.send(callee, []byte("\x81\x02hi"))
		w.send(caller, []byte(closing))
		want(t, n.story(), parts...)
		for _, r := range n.records {
			if r.WebSocket != (upgrade == "WebSocket") {
				t.Errorf("after an upgrade to %s: %+v", upgrade, r)
			}
		}
	}
}
