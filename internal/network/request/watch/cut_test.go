package watch_test

import (
	"slices"
	"strings"
	"testing"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/parsertest"
)

func TestMoment_CutsAReplyInItsData(t *testing.T) {
	const get, ok = "GET / HTTP/1.1\r\nHost: a\r\n\r\n", "HTTP/1.1 200 OK\r\n"
	const sized, chunked = ok + "Content-Length: 8\r\n\r\n", ok + "Transfer-Encoding: chunked\r\n\r\n"
	const key = "*2\r\n$3\r\nGET\r\n$1\r\na\r\n"
	const login, ready = "\x00\x00\x00\x10\x00\x03\x00\x00user\x00a\x00\x00", "Z\x00\x00\x00\x05I"
	const row = "D\x00\x00\x00\x0b\x00\x01\x00\x00\x00\x01x"
	for name, c := range map[string]struct {
		before  [2]string // a request and its reply
		request string
		replies []string // segments; a bar marks each cut
	}{
		"a body":                  {request: get, replies: []string{sized + "abcd|efgh"}},
		"a body after its head":   {request: get, replies: []string{sized, "ab|cd", "efgh"}},
		"chunks":                  {request: get, replies: []string{chunked + "a\r\nab|cdefghij\r\n", "0\r\n\r\n"}},
		"no body":                 {request: get, replies: []string{"HTTP/1.1 204 No Content\r\n\r\n"}},
		"a body without a size":   {request: get, replies: []string{ok + "\r\nabcdefgh"}},
		"a pipeline":              {request: key + key, replies: []string{"$2\r\n|ab\r\n$2\r\n|cd\r\n"}},
		"a turn":                  {request: "\x01\x02", replies: []string{"ab|cd", "efgh"}},
		"a turn with a sole byte": {request: "\x01\x02", replies: []string{"a"}},
		"rows": {
			before: [2]string{login, ready}, request: "Q\x00\x00\x00\x0dselect 1\x00",
			replies: []string{row + row + "|" + row + row, "C\x00\x00\x00\x0dSELECT 4\x00" + ready},
		},
	} {
		w := parsertest.NewNetwork().Dial()
		w.Send(parsertest.Caller, c.before[0])
		w.Send(parsertest.Callee, c.before[1])
		w.Send(parsertest.Caller, c.request)
		for _, want := range c.replies {
			got := strings.ReplaceAll(want, "|", "")
			for _, m := range slices.Backward(w.Send(parsertest.Callee, got)) {
				if m.Cut > 0 {
					got = got[:m.Cut] + "|" + got[m.Cut:]
				}
			}
			if got != want {
				t.Errorf("%s: got %q, want %q", name, got, want)
			}
		}
		records := w.Records()
		isCut := strings.Contains(strings.Join(c.replies, ""), "|")
		if allows := records[len(records)-1].Allows; slices.Contains(allows, request.CutReply) != isCut {
			t.Errorf("%s: it allows %v", name, allows)
		}
	}
}
