package maelstrom

import (
	"encoding/json"
	"fmt"
	"testing"

	"pgregory.net/rapid"
)

// ask returns the type and the value, the error code or the timestamp of a response.
func ask(s service, src, request string) string {
	r := s.handle(src, json.RawMessage(request))
	for _, field := range []string{"value", "code", "ts"} {
		if v, ok := r[field]; ok {
			if raw, ok := v.(json.RawMessage); ok {
				v = string(raw)
			}
			return fmt.Sprint(r["type"], " ", v)
		}
	}
	return fmt.Sprint(r["type"])
}

func TestServices_LinKV(t *testing.T) {
	s := newServices()["lin-kv"]
	for _, tc := range []struct{ request, want string }{
		{`{"type":"read","key":1}`, "error 20"},
		{`{"type":"cas","key":1,"from":0,"to":1}`, "error 20"},
		{`{"type":"cas","key":1,"from":0,"to":1,"create_if_not_exists":true}`, "cas_ok"},
		{`{"type":"cas","key":1,"from":0,"to":2,"create_if_not_exists":true}`, "error 22"},
		{`{"type":"read","key":1}`, "read_ok 1"},
		{`{"type":"write","key":"1","value":{"b":1,"a":12345678901234567890}}`, "write_ok"},
		{`{"type":"read","key":1}`, "read_ok 1"},
		{`{"type":"cas","key":"1","from":{"a":12345678901234567890, "b":1},"to":null}`, "cas_ok"},
		{`{"type":"read","key":"1"}`, "read_ok null"},
		{`{"type":"write","Value":1}`, "write_ok"},
		{`{"type":"read","key":null}`, "read_ok null"},
		{`{"type":"cas","key":2,"to":1,"create_if_not_exists":1}`, "cas_ok"},
		{`{"type":"delete","key":"1"}`, "error 10"},
		{`[]`, "error 12"},
	} {
		if got := ask(s, "n1", tc.request); got != tc.want {
			t.Errorf("%s: %s, want %s", tc.request, got, tc.want)
		}
	}
}

// In seq-kv, each node sees the writes in order, its own included, and in the end a node that writes sees everything.
func TestServices_SeqKV(t *testing.T) {
	stale := false
	rapid.Check(t, func(t *rapid.T) {
		s, seen, last := newServices()["seq-kv"], map[string]int{}, 0
		ask(s, "n1", `{"type":"write","key":1,"value":0}`)
		for range rapid.IntRange(1, 200).Draw(t, "requests") {
			node := rapid.SampledFrom([]string{"n1", "n2", "n3"}).Draw(t, "node")
			if rapid.Bool().Draw(t, "write") {
				if got := ask(s, node, fmt.Sprintf(`{"type":"write","key":1,"value":%d}`, last+1)); got != "write_ok" {
					t.Fatalf("a write after %d: %s", last, got)
				}
				last++
				seen[node] = last
				continue
			}
			var value int
			if _, err := fmt.Sscanf(ask(s, node, `{"type":"read","key":1}`), "read_ok %d", &value); err != nil {
				if _, has := seen[node]; has {
					t.Fatalf("%s read nothing after %d", node, seen[node])
				}
				continue // before the first write
			}
			if value < seen[node] || value > last {
				t.Fatalf("%s read %d after %d; the last write is %d", node, value, seen[node], last)
			}
			stale = stale || value < last
			seen[node] = value
		}
	})
	if !stale {
		t.Error("no read was old: programs that rely on new ones would pass")
	}
}

// Programs that try to refresh their view in these ways fail in Maelstrom.
func TestServices_SeqKVStaysStaleWithoutAChange(t *testing.T) {
	for _, request := range []string{`{"type":"write","key":"other","value":0}`, `{"type":"cas","key":1,"from":-1,"to":-1}`} {
		stale := false
		for range 200 {
			s := newServices()["seq-kv"]
			ask(s, "n1", `{"type":"write","key":"other","value":0}`)
			for i := range 10 {
				ask(s, "n2", fmt.Sprintf(`{"type":"write","key":1,"value":%d}`, i))
			}
			ask(s, "n1", request)
			stale = stale || ask(s, "n1", `{"type":"read","key":1}`) != "read_ok 9"
		}
		if !stale {
			t.Errorf("every read after %s was fresh", request)
		}
	}
}

func TestServices_LWWKVConverges(t *testing.T) {
	s := newServices()["lww-kv"]
	for i := range 20 {
		ask(s, "n1", fmt.Sprintf(`{"type":"write","key":1,"value":%d}`, i))
	}
	same, last := 0, ""
	for range 100_000 { // replicas exchange their values with each request
		if got := ask(s, "n1", `{"type":"read","key":1}`); got == last && got != "error 20" {
			same++
		} else {
			same, last = 0, got
		}
		if same == 100 {
			return
		}
	}
	t.Error("the replicas never agree")
}

func TestServices_LinTSO(t *testing.T) {
	s := newServices()["lin-tso"]
	for i := range 3 {
		if got, want := ask(s, "n1", `{"type":"ts"}`), fmt.Sprintf("ts_ok %d", i); got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
}
