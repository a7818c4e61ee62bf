package watch

import (
	"fmt"
	"slices"
	"testing"

	"whitewater/internal/network/request"
	"whitewater/pkg/harness/record"
)

func TestWatcher_PutsARequestDownToItsCall(t *testing.T) {
	const own, other = "6f1c2a9e-3b7d-4c58-9a10-d2e4f6a8b0c1", "0b9d8c7e-1a2f-4e36-8b45-c7d9e1f3a5b2"
	const none, several = "none", "several"
	text := func(path, id string) []byte {
		body := `{"id":"` + id + `"}`
		return fmt.Appendf(nil, "POST %s HTTP/1.1\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s", path, len(body), body)
	}
	var n *network
	ask := func(from, to, path, id string) *wire {
		w := n.connect(from, to)
		w.send(caller, text(path, id))
		return w
	}
	call := func(to, path, id string) *wire { return ask(record.Clients, to, path, id) }
	for name, c := range map[string]struct {
		before func()
		want   string
	}{
		"no call":                  {func() {}, none},
		"the only call":            {func() { call("api", "/a", other) }, "POST /a"},
		"one that is answered":     {func() { call("api", "/a", own).send(callee, []byte(created)) }, none},
		"one that is given up":     {func() { call("api", "/a", own).send(caller, nil) }, none},
		"one at another service":   {func() { call("web", "/a", own) }, none},
		"through another service":  {func() { call("web", "/a", other); ask("web", "api", "/b", other) }, "POST /a"},
		"a job of another service": {func() { ask("web", "api", "/b", own) }, none},
		"one has the identifier":   {func() { call("api", "/a", other); call("api", "/b", own) }, "POST /b"},
		"both have it":             {func() { call("api", "/a", own); call("api", "/b", own) }, several},
		"neither has it":           {func() { call("api", "/a", other); call("api", "/b", other) }, several},
	} {
		n = newNetwork()
		c.before()
		m := n.Sent(n.dial().segment(caller, text("/work", own)))[0]
		n.Close()
		names := map[int64]string{request.NoCall: none, request.SeveralCalls: several}
		for _, r := range n.records {
			names[r.Sent] = r.Name
		}
		isRecorded := slices.ContainsFunc(n.records, func(r request.Record) bool { return r.Sent == m.Sent && r.Call == m.Call })
		isNamed := m.Call <= request.NoCall || m.CallName == c.want
		if names[m.Call] != c.want || !isRecorded || !isNamed {
			t.Errorf("%s: got %q as %q, want %q; recorded: %v", name, names[m.Call], m.CallName, c.want, isRecorded)
		}
	}
}
