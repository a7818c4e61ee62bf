package http

import (
	"compress/gzip"
	"fmt"
	"io"
	"net/http"
	"sync/atomic"
	"testing"

	"whitewater/internal/driver"
	"whitewater/pkg/harness/load"
)

func TestHTTP_SendsARevisionBackExactly(t *testing.T) {
	for _, tc := range []struct {
		expression, want string
		recorded         uint64
	}{
		{"json.large", "1152921504606846977", 1<<60 + 1},
		{"json.largest", "18446744073709551615", 1<<64 - 1},
		{"json.zero", "0", 0},
		{"header.etag", `"a7"`, 0},
	} {
		conn, node := connectTo(t, func(w http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodPut && r.Header.Get("If-Match") != tc.want {
				t.Errorf("%s comes back as %s", tc.expression, r.Header.Get("If-Match"))
			}
			w.Header().Set("ETag", `"a7"`)
			io.WriteString(w, `{"v": "old", "large": 1152921504606846977, "largest": 18446744073709551615, "zero": 0}`)
		}, map[string]driver.Request{
			"get": {Send: "GET /${key}", Value: "json.v", Revision: tc.expression},
			"cas": {Send: "PUT /${key}", Headers: map[string]string{"If-Match": "${revision}"}, Changed: "status == 200"},
		})
		read := load.Operation{Kind: load.Get, Key: "k"}
		if reply := conn.Do(t.Context(), node, &read); reply.Outcome != load.OK || read.Revision != tc.recorded {
			t.Errorf("%s: %+v, revision %d", tc.expression, reply, read.Revision)
		}
		swap := load.Operation{Kind: load.CAS, Key: "k", Input: "new", ExpectValue: "old", Expect: read.Revision}
		if reply := conn.Do(t.Context(), node, &swap); reply.Outcome != load.OK || !swap.Swapped {
			t.Errorf("%s: cas: %+v", tc.expression, reply)
		}
	}
}

func TestHTTP_HostFormAndPlaceholders(t *testing.T) {
	conn, node := connectTo(t, func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintf(w, `{"k": %q, "host": %q}`, r.PostFormValue("v"), r.Host)
	}, map[string]driver.Request{"append": {
		Send: "POST /", Body: "v=${value}", OK: `json.${key} == "${value}" && json.host == '${name}.store'`,
		Headers: map[string]string{"host": "${name}.store", "content-type": "application/x-www-form-urlencoded"},
	}})
	if reply := conn.Do(t.Context(), node, &load.Operation{Kind: load.Append, Key: "k", Input: `c1.1"';`}); reply.Outcome != load.OK {
		t.Errorf("%+v", reply)
	}
}

func TestHTTP_Statuses(t *testing.T) {
	const other = "http://127.0.0.1:7" // it is only named, not called
	for _, tc := range []struct {
		status      int
		location    string
		read, write load.Outcome
	}{
		{206, "", load.Unknown, load.Unknown},
		{204, "", load.OK, load.OK},
		{410, "", load.OK, load.Unknown},
		{301, other + "/k", load.Refused, load.Unknown},
		{302, other + "/k", load.Refused, load.Unknown},
		{303, other + "/k", load.Refused, load.Unknown},
		{308, other + "/k", load.Refused, load.Refused},
		{308, "moved", load.OK, load.OK},
		{303, "moved", load.OK, load.Unknown},
		{307, "/k", load.Refused, load.Refused},
	} {
		conn, node := connectTo(t, func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/moved" {
				w.WriteHeader(http.StatusNoContent)
				return
			}
			w.Header().Set("Location", tc.location)
			w.WriteHeader(tc.status)
		}, map[string]driver.Request{"get": {Send: "GET /${key}"}, "put": {Send: "PUT /${key}", Body: "${value}"}})
		for kind, want := range map[load.Kind]load.Outcome{load.Get: tc.read, load.Put: tc.write} {
			op := load.Operation{Kind: kind, Key: "k", Input: "v"}
			if reply := conn.Do(t.Context(), node, &op); reply.Outcome != want || op.Found || (reply.Next == other) != (tc.location == other+"/k") {
				t.Errorf("%s, %d to %q: %+v, found %t; want %s", kind, tc.status, tc.location, reply, op.Found, want)
			}
		}
	}
}

func TestHTTP_ContentCodings(t *testing.T) {
	conn, node := connectTo(t, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Encoding", r.URL.Path[1:])
		z := gzip.NewWriter(w)
		io.WriteString(z, "v")
		z.Close()
	}, map[string]driver.Request{"get": {Send: "GET /${key}"}})
	for coding, want := range map[string]load.Outcome{"gzip": load.OK, "br": load.Unknown} {
		op := load.Operation{Kind: load.Get, Key: coding}
		if reply := conn.Do(t.Context(), node, &op); reply.Outcome != want || want == load.OK && op.Output != "v" {
			t.Errorf("%s: %+v, %q", coding, reply, op.Output)
		}
	}
}

func TestHTTP_BodyWithoutLength(t *testing.T) {
	for answers, want := range map[int64]load.Outcome{1: load.Unknown, 2: load.OK} {
		var requests atomic.Int64
		conn, node := connectTo(t, func(w http.ResponseWriter, _ *http.Request) {
			socket, _, err := http.NewResponseController(w).Hijack()
			if err != nil {
				t.Error(err)
				return
			}
			defer socket.Close()
			if requests.Add(1) <= answers {
				io.WriteString(socket, "HTTP/1.0 200 OK\r\n\r\nc1.")
			}
		}, map[string]driver.Request{"get": {Send: "GET /${key}"}})
		if reply := conn.Do(t.Context(), node, &load.Operation{Kind: load.Get, Key: "k"}); reply.Outcome != want {
			t.Errorf("the node dies after %d answers: %+v", answers, reply)
		}
	}
}

func TestHTTP_AcceptedIsOK(t *testing.T) {
	conn, node := connectTo(t, func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusAccepted) },
		map[string]driver.Request{"get": {Send: "GET /${key}"}, "put": {Send: "PUT /${key}", Body: "${value}"}})
	if reply := conn.Do(t.Context(), node, &load.Operation{Kind: load.Put, Key: "k"}); reply.Outcome != load.OK || reply.Status != http.StatusAccepted {
		t.Errorf("got %+v", reply)
	}
}
