package maelstrom

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"

	"whitewater/internal/driver/drivertest"
	"whitewater/internal/network/maelstrom"
	"whitewater/pkg/harness/load"
)

// maelstromNode is a node that answers each request with the body that respond returns; nil: not at all. It returns the URL for clients.
func maelstromNode(t *testing.T, name string, respond func(request string) map[string]any) string {
	t.Helper()
	hub, err := maelstrom.NewHub()
	if err != nil {
		t.Fatal(err)
	}
	conn, err := net.Dial("tcp", hub.Address())
	if err != nil {
		t.Fatal(err)
	}
	ended := make(chan struct{})
	t.Cleanup(func() {
		if err := errors.Join(conn.Close(), hub.Close()); err != nil {
			t.Error(err)
		}
		<-ended
	})
	in, out := json.NewDecoder(conn), json.NewEncoder(conn)
	var joined maelstrom.Message
	err = errors.Join(out.Encode(maelstrom.Message{Src: name, Dest: "c", Body: json.RawMessage(`{"type":"join"}`)}), in.Decode(&joined))
	if err != nil {
		t.Fatal(err)
	}
	go func() {
		defer close(ended)
		for {
			var m maelstrom.Message
			if in.Decode(&m) != nil {
				return
			}
			var request map[string]any
			if json.Unmarshal(m.Body, &request) != nil {
				return
			}
			id := request["msg_id"]
			delete(request, "msg_id")
			text, err := json.Marshal(request)
			if err != nil {
				return
			}
			body := respond(string(text))
			if body == nil {
				continue
			}
			body["in_reply_to"] = id
			if text, err = json.Marshal(body); err != nil || out.Encode(maelstrom.Message{Src: name, Dest: m.Src, Body: text}) != nil {
				return
			}
		}
	}()
	return hub.Address() + "/c"
}

func TestMaelstrom_RequestsAndResponses(t *testing.T) {
	failure := func(code int) string { return fmt.Sprintf(`{"type":"error","code":%d}`, code) }
	readOf := func(key string) load.Operation {
		return load.Operation{Kind: load.Txn, Micro: []load.Micro{{Kind: load.MicroRead, Key: key}}}
	}
	for _, tc := range []struct {
		workload string
		op       load.Operation
		request  string
		response string
		want     string // outcome and results
	}{
		{"lin-kv", load.Operation{Kind: load.Put, Key: "r0.0", Input: "a"}, `{"key":1,"type":"write","value":1}`, `{"type":"write_ok"}`, "ok"},
		{"lin-kv", load.Operation{Kind: load.Put, Key: "r0.0", Input: "a"}, `{"key":1,"type":"write","value":1}`, failure(11), "refused"},
		{"lin-kv", load.Operation{Kind: load.Put, Key: "r0.0", Input: "a"}, `{"key":1,"type":"write","value":1}`, failure(13), "unknown"},
		{"lin-kv", load.Operation{Kind: load.Put, Key: "r0.0", Input: "a"}, `{"key":1,"type":"write","value":1}`, failure(20), "refused"},
		{"lin-kv", load.Operation{Kind: load.Put, Key: "r0.0", Input: "a"}, `{"key":1,"type":"write","value":1}`, `{"type":"read_ok"}`, "unknown invalid"},
		{"lin-kv", load.Operation{Kind: load.Put, Key: "r0.0", Input: "a"}, `{"key":1,"type":"write","value":1}`, failure(10), "refused final"},
		{"lin-kv", load.Operation{Kind: load.Get, Key: "r0.0"}, `{"key":1,"type":"read"}`, `{"type":"read_ok","value":7}`, "ok found 7"},
		{"lin-kv", load.Operation{Kind: load.Get, Key: "r0.0"}, `{"key":1,"type":"read"}`, `{"type":"read_ok","value":null}`, "ok"},
		{"lin-kv", load.Operation{Kind: load.Get, Key: "r0.0"}, `{"key":1,"type":"read"}`, `{"type":"read_ok"}`, "unknown invalid"},
		{"lin-kv", load.Operation{Kind: load.Get, Key: "r0.0"}, `{"key":1,"type":"read"}`, failure(20), "ok"},
		{"lin-kv", load.Operation{Kind: load.CAS, Key: "r0.0", ExpectValue: "a", Input: "b"}, `{"from":1,"key":1,"to":2,"type":"cas"}`, `{"type":"cas_ok"}`, "ok swapped"},
		{"lin-kv", load.Operation{Kind: load.CAS, Key: "r0.0", ExpectValue: "a", Input: "b"}, `{"from":1,"key":1,"to":2,"type":"cas"}`, failure(22), "ok"},
		{"lin-kv", load.Operation{Kind: load.CAS, Key: "r0.0", Input: "b"}, "", "", "refused final"},
		{"echo", load.Operation{Kind: load.Echo, Input: "3"}, `{"echo":"3","type":"echo"}`, `{"type":"echo_ok","echo":"3"}`, "ok 3"},
		{"echo", load.Operation{Kind: load.Echo, Input: "3"}, `{"echo":"3","type":"echo"}`, `{"type":"echo_ok","echo":3}`, "unknown invalid"},
		{"unique-ids", load.Operation{Kind: load.Generate}, `{"type":"generate"}`, `{"type":"generate_ok","id":["n1",2]}`, `ok ["n1",2]`},
		{"unique-ids", load.Operation{Kind: load.Generate}, `{"type":"generate"}`, `{"type":"generate_ok"}`, `unknown invalid`},
		{"broadcast", load.Operation{Kind: load.Add, Input: "3"}, `{"message":3,"type":"broadcast"}`, `{"type":"broadcast_ok"}`, "ok"},
		{"broadcast", load.Operation{Kind: load.Read}, `{"type":"read"}`, `{"type":"read_ok","messages":[3,4.0]}`, `ok 3 4`},
		{"broadcast", load.Operation{Kind: load.Read}, `{"type":"read"}`, `{"type":"read_ok","messages":["3"]}`, `unknown invalid`},
		{"lin-kv", load.Operation{Kind: load.Put, Key: "7", Input: "8"}, `{"key":7,"type":"write","value":8}`, `{"type":"write_ok"}`, "ok"},
		{"lin-kv", load.Operation{Kind: load.Get, Key: "7"}, `{"key":7,"type":"read"}`, `{"type":"read_ok","value":"8"}`, "unknown invalid"},
		{"broadcast", load.Operation{Kind: load.Read}, `{"type":"read"}`, `{"type":"read_ok","value":[3]}`, `unknown invalid`},
		{"g-set", load.Operation{Kind: load.Add, Input: "3"}, `{"element":3,"type":"add"}`, `{"type":"add_ok"}`, "ok"},
		{"g-set", load.Operation{Kind: load.Read}, `{"type":"read"}`, `{"type":"read_ok","value":[]}`, `ok`},
		{"pn-counter", load.Operation{Kind: load.Increment, Input: "-3"}, `{"delta":-3,"type":"add"}`, `{"type":"add_ok"}`, "ok"},
		{"g-counter", load.Operation{Kind: load.Count}, `{"type":"read"}`, `{"type":"read_ok","value":7}`, "ok 7"},
		{"g-counter", load.Operation{Kind: load.Count}, `{"type":"read"}`, `{"type":"read_ok","value":null}`, "unknown invalid"},
		{"kafka", load.Operation{Kind: load.Send, Key: "2", Input: "3"}, `{"key":"2","msg":3,"type":"send"}`, `{"type":"send_ok","offset":1000}`, "ok 1000"},
		{"kafka", load.Operation{Kind: load.Assign, Input: `{"2":0}`}, `{"keys":["2"],"type":"list_committed_offsets"}`, `{"type":"list_committed_offsets_ok","offsets":{"2":4}}`, `ok {"2":4}`},
		{"kafka", load.Operation{Kind: load.Poll, Input: `{"2":0}`, Final: true}, `{"offsets":{"2":0},"type":"poll"}`, `{"type":"poll_ok","msgs":{"2":[[0,3]],"4":null}}`, `ok {"2":[[0,3]]}`},
		{"kafka", load.Operation{Kind: load.Poll, Input: `{"2":0}`}, `{"offsets":{"2":0},"type":"poll"}`, `{"type":"poll_ok","msgs":{"2":[3]}}`, "unknown invalid"},
		{"txn-rw-register", readOf("r.5"), `{"txn":[["r",5,null]],"type":"txn"}`, `{"type":"txn_ok","txn":[["r",5,8]]}`, "ok"},
		{"txn-rw-register", readOf("r.5"), `{"txn":[["r",5,null]],"type":"txn"}`, `{"type":"txn_ok","txn":[["r",6,8]]}`, "unknown invalid"},
		{"txn-list-append", readOf("l.5"), `{"txn":[["r",5,null]],"type":"txn"}`, `{"type":"txn_ok","txn":[["r",5,8]]}`, "unknown invalid"},
	} {
		url := maelstromNode(t, "n1", func(request string) map[string]any {
			if request != tc.request {
				t.Errorf("%s: the request is %s, want %s", tc.op.Kind, request, tc.request)
			}
			var body map[string]any
			if err := json.Unmarshal([]byte(tc.response), &body); err != nil {
				t.Error(err)
			}
			return body
		})
		conn, op := NewMaelstrom(tc.workload).Connect(), tc.op
		reply := conn.Do(t.Context(), load.Node{ID: "n1", URL: url}, &op)
		conn.Close()
		got := string(reply.Outcome)
		for word, has := range map[string]bool{" final": reply.Final, " invalid": reply.Invalid, " found": op.Found, " swapped": op.Swapped} {
			if has {
				got += word
			}
		}
		if op.Output != "" {
			got += " " + op.Output
		}
		if got != tc.want || reply.Outcome != load.OK && reply.Err == "" {
			t.Errorf("%s and the response %s: %s (%s), want %s", tc.op.Kind, tc.response, got, reply.Err, tc.want)
		}
	}
}

func TestMaelstrom_NoResponse(t *testing.T) {
	asked := make(chan struct{}, 1)
	url := maelstromNode(t, "n1", func(request string) map[string]any {
		if strings.Contains(request, "write") {
			asked <- struct{}{}
			return nil
		}
		return map[string]any{"type": "read_ok", "value": 1}
	})
	conn := NewMaelstrom("lin-kv").Connect()
	defer conn.Close()
	ctx, cancel := context.WithCancel(t.Context())
	go func() {
		<-asked
		cancel()
	}()
	put := &load.Operation{Kind: load.Put, Key: "k", Input: "a"}
	if reply := conn.Do(ctx, load.Node{ID: "n1", URL: url}, put); reply.Outcome != load.Unknown {
		t.Errorf("a write without a response: %+v", reply)
	}
	if reply := conn.Do(t.Context(), load.Node{ID: "n2", URL: url}, put); reply.Outcome != load.Refused {
		t.Errorf("a write to a node that does not run: %+v", reply)
	}
	get := &load.Operation{Kind: load.Get, Key: "k"}
	if reply := conn.Do(t.Context(), load.Node{ID: "n1", URL: url}, get); reply.Outcome != load.OK || get.Output != "a" || get.Sent == "" {
		t.Errorf("a read after that: %+v, %+v", reply, get)
	}
}

// The load reads a set at each node until it is complete.
func TestMaelstrom_FinalReadsOfSets(t *testing.T) {
	var added []int
	reads := 0
	url := maelstromNode(t, "n1", func(request string) map[string]any { // called by one goroutine
		var add struct{ Element int }
		if err := json.Unmarshal([]byte(request), &add); err != nil {
			t.Error(err)
		}
		if add.Element > 0 {
			added = append(added, add.Element)
			return map[string]any{"type": "add_ok"}
		}
		reads++
		return map[string]any{"type": "read_ok", "value": added[:len(added)*min(reads%8, 4)/4]} // often incomplete
	})
	l, err := load.Start(t.Context(), load.Options{Driver: NewMaelstrom("g-set"), Clients: 3, Deadline: time.Minute, RequestTimeout: time.Minute},
		func() []load.Node { return []load.Node{{ID: "n1", URL: url}} })
	if err != nil {
		t.Fatal(err)
	}
	drivertest.Await(t, l, 50)
	l.Pause()
	if err := l.Drain(t.Context()); err != nil {
		t.Fatal(err)
	}
	l.Stop()
	if err := l.FinalReads(t.Context()); err != nil {
		t.Fatal(err)
	}
	finals := 0
	for _, op := range l.History() {
		if op.Final {
			finals++
			if got := len(strings.Fields(op.Output)); got != len(added) || got == 0 {
				t.Errorf("the final read has %d of %d elements", got, len(added))
			}
		}
	}
	if finals != 1 {
		t.Errorf("%d final reads, want one of the only node", finals)
	}
}

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }
