package maelstrom

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"strings"
	"sync"
	"testing"

	"go.uber.org/goleak"
)

// programVariable is set for the test binary when a relay starts it as its program. It says what the program does.
const programVariable = "MAELSTROM_TEST_PROGRAM"

func TestMain(m *testing.M) {
	if how := os.Getenv(programVariable); how != "" {
		os.Exit(actAsProgram(how))
	}
	goleak.VerifyTestMain(m)
}

// actAsProgram is a node that answers every request with the request. A request with the field to goes to that node or service first,
// and the response from there to the client.
func actAsProgram(how string) (exitCode int) {
	switch how {
	case "text":
		fmt.Println("hello")
		io.Copy(io.Discard, os.Stdin)
	case "exit":
		fmt.Fprintf(os.Stderr, "first\nno disk\n")
		return 7
	}
	clients := map[int64]Message{}
	in := newReader(os.Stdin)
	for {
		m, err := in.next()
		if err != nil {
			return 0
		}
		var body map[string]any
		if json.Unmarshal(m.Body, &body) != nil {
			return 1
		}
		h := m.header()
		reply := func(to Message, body map[string]any) {
			body["in_reply_to"] = to.header().MsgID
			os.Stdout.Write(newMessage(m.Dest, to.Src, body).line())
		}
		switch {
		case h.Type == "init" && how == "lonely" && len(body["node_ids"].([]any)) < 3:
			return 9
		case h.Type == "init" && how == "mute":
			reply(m, map[string]any{"type": "error", "code": 12})
		case h.InReplyTo != nil:
			reply(clients[*h.InReplyTo], map[string]any{"type": "answer", "answer": body})
		case body["to"] != nil:
			clients[*h.MsgID] = m
			to := body["to"].(string)
			delete(body, "to")
			os.Stdout.Write(newMessage(m.Dest, to, body).line())
		default:
			body["type"] = h.Type + "_ok"
			reply(m, body)
		}
	}
}

// output collects what a relay writes, and reports the line Ready.
type output struct {
	mu    sync.Mutex // guards text
	text  bytes.Buffer
	ready chan struct{}
}

func (o *output) Write(b []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if strings.TrimSpace(string(b)) == Ready && o.ready != nil {
		close(o.ready)
	}
	return o.text.Write(b)
}
