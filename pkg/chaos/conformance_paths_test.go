package chaos

import (
	"encoding/json"
	"fmt"
	"net"
	"strings"
	"testing"

	"whitewater/pkg/chaos/toxic"
)

// One test for each row of Toxiproxy's table of paths.

func TestConformance_GetVersion(t *testing.T) {
	t.Parallel()
	f, _ := conformance(t)
	status, body, header := f.call("GET", "/version", "")
	if status != 200 || body != `{"version": "2.12.0", "chaosproxy": "v1"}`+"\n" || header.Get("Content-Type") != "application/json;charset=utf-8" {
		t.Errorf("%d %q %s", status, body, header.Get("Content-Type"))
	}
}

func TestConformance_GetProxies(t *testing.T) {
	t.Parallel()
	f, addr := conformance(t)
	f.converse(addr, []exchange{
		{"GET", "/proxies", "", 200, `{"a":` + linkA + `}`},
		{"DELETE", "/proxies/a", "", 204, ""},
		{"GET", "/proxies", "", 200, `{}`},
	})
}

// The order of the checks: JSON, name, upstream, whether the name exists, port.
func TestConformance_PostProxies_OrderOfChecks(t *testing.T) {
	t.Parallel()
	f, addr := conformance(t)
	f.converse(addr, []exchange{
		{"POST", "/proxies", `{"listen":"nowhere","upstream":""`, 400, refusalBody("400", "bad request body: unexpected EOF")},
		{"POST", "/proxies", `{"listen":"nowhere","upstream":""}`, 400, refusalBody("400", "missing required field: name")},
		{"POST", "/proxies", `{"listen":"nowhere","name":"a"}`, 400, refusalBody("400", "missing required field: upstream")},
		{"POST", "/proxies", `{"listen":"ADDR","name":"a","upstream":"127.0.0.1:8"}`, 409, refusalBody("409", "proxy already exists")},
		{"POST", "/proxies", `{"listen":"ADDR","name":"b","upstream":"127.0.0.1:8"}`, 500, refusalBody("500", "listen tcp ADDR: bind: address already in use")},
		{"GET", "/proxies", "", 200, `{"a":` + linkA + `}`},
	})
}

func TestConformance_PostProxies(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	ln := listener(t)
	status, body, _ := f.call("POST", "/proxies", `{"name":"a","listen":"127.0.0.1:0","upstream":"`+ln.Addr().String()+`"}`)
	var p Proxy
	must(t, json.Unmarshal([]byte(body), &p))
	if status != 201 || !p.Enabled {
		t.Fatalf("%d %s", status, body)
	}
	client, server := pair(t, p.Listen, ln) // it listens already
	client.send([]byte("x"))
	server.expect("x")

	f.converse("", []exchange{ // a disabled one keeps its address as it was given
		{"POST", "/proxies", `{"name":"b","listen":"localhost:0","upstream":"up:1","enabled":false}`, 201, `{"name":"b","listen":"localhost:0","upstream":"up:1","enabled":false,"toxics":[]}`},
	})
}

// It is not parallel, because it listens again on a port that it has just closed. A process that another test forks holds that listener
// until its exec.
func TestConformance_Populate(t *testing.T) {
	f, addr := conformance(t)
	noop := `[{"attributes":{},"name":"t","type":"noop","stream":"downstream","toxicity":1}]`
	changed := strings.Replace(strings.Replace(linkA, `true`, `false`, 1), "[]", noop, 1)
	_, port, err := net.SplitHostPort(addr)
	must(t, err)
	f.converse(addr, []exchange{
		{"POST", "/populate", "", 400, `{"error":"bad request body: EOF","status":400,"proxies":null}`},
		{"POST", "/populate", `{}`, 400, `{"error":"bad request body: json: cannot unmarshal object into Go value of type []chaos.Proxy","status":400,"proxies":null}`},
		{"POST", "/populate", `[]`, 201, `{"proxies":null}`},
		// All links are validated before one is created.
		{"POST", "/populate", `[{"name":"b","upstream":"127.0.0.1:9"},{"upstream":"127.0.0.1:9"}]`, 400, `{"error":"missing required field: name at proxy 2","status":400,"proxies":null}`},
		{"POST", "/populate", `[{"name":"b","upstream":"127.0.0.1:9"},{"name":"c"}]`, 400, `{"error":"missing required field: upstream at proxy 2","status":400,"proxies":null}`},
		{"GET", "/proxies", "", 200, `{"a":` + linkA + `}`},
		// A link with the same addresses keeps its toxics and its state.
		{"POST", "/proxies/a/toxics", `{"type":"noop","name":"t"}`, 200, noop[1 : len(noop)-1]},
		{"PATCH", "/proxies/a", `{"enabled":false}`, 200, changed},
		{"POST", "/populate", `[{"name":"a","upstream":"127.0.0.1:9","listen":"ADDR"}]`, 201, `{"proxies":[` + changed + `]}`},
		{"POST", "/populate", `[{"name":"a","upstream":"127.0.0.1:9","listen":"localhost:` + port + `","enabled":true}]`, 201, `{"proxies":[` + changed + `]}`},
		// A link that differs is replaced, without its toxics.
		{"POST", "/populate", `[{"name":"a","upstream":"127.0.0.1:8","listen":"ADDR"}]`, 201, `{"proxies":[` + strings.Replace(linkA, ":9", ":8", 1) + `]}`},
		{"POST", "/populate", `[{"name":"a","upstream":"127.0.0.1:9","listen":"ADDR","enabled":false}]`, 201, `{"proxies":[` + strings.Replace(linkA, "true", "false", 1) + `]}`},
		// Links that were created before an error stay, and are in the answer.
		{
			"POST", "/populate", `[{"name":"a","upstream":"127.0.0.1:7","listen":"ADDR"},{"name":"b","upstream":"127.0.0.1:9","listen":"ADDR"},{"name":"c","upstream":"127.0.0.1:9"}]`, 500,
			`{"error":"proxy \"b\": listen tcp ADDR: bind: address already in use","status":500,"proxies":[` + strings.Replace(linkA, ":9", ":7", 1) + `]}`,
		},
		{"GET", "/proxies", "", 200, `{"a":` + strings.Replace(linkA, ":9", ":7", 1) + `}`},
	})
	for body, status := range map[string]int{`[]`: 201, `[{}]`: 400} { // unlike other errors, this one is JSON by its type, too
		if got, _, header := f.call("POST", "/populate", body); got != status || header.Get("Content-Type") != "application/json" {
			t.Errorf("%s: %d %s", body, got, header.Get("Content-Type"))
		}
	}
}

// POST and PATCH do the same. POST is deprecated, but clients use it.
func TestConformance_UpdateProxy(t *testing.T) {
	t.Parallel()
	for _, method := range []string{"POST", "PATCH"} {
		f, addr := conformance(t)
		disabled := strings.Replace(linkA, "true", "false", 1)
		f.converse(addr, []exchange{
			{method, "/proxies/a", `{}`, 200, linkA},
			{method, "/proxies/a", `{"name":"z","toxics":[{"type":"noop"}]}`, 200, linkA},
			{method, "/proxies/a", `{"upstream":"127.0.0.1:8"}`, 200, strings.Replace(linkA, ":9", ":8", 1)},
			{method, "/proxies/a", `{"name":"a","listen":"ADDR","upstream":"127.0.0.1:9","enabled":false,"toxics":null}`, 200, disabled},
			{method, "/proxies/a", `{"listen":"ADDR"}`, 200, disabled},
			{method, "/proxies/a", `{"enabled":true}`, 200, linkA},
			{method, "/proxies/a", `{"enabled":"yes"}`, 400, refusalBody("400", "bad request body: json: cannot unmarshal string into Go struct field Update.enabled of type bool")},
			{method, "/proxies/a", `{"listen":"nowhere"}`, 500, refusalBody("500", "listen tcp nowhere: address nowhere: missing port in address")},
			{"GET", "/proxies/a", "", 200, linkA},
		})
		moved := listener(t)
		must(t, moved.Close())
		f.converse(moved.Addr().String(), []exchange{{method, "/proxies/a", `{"listen":"ADDR"}`, 200, linkA}})
		if _, err := net.Dial("tcp", addr); err == nil {
			t.Error("the old address still listens")
		}
	}
}

// A new upstream or listen address closes the connections, and so does disabling. An update without a difference does not.
func TestConformance_UpdateProxy_Connections(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	ln, other := listener(t), listener(t)
	addr := f.link(Proxy{Name: "a", Upstream: ln.Addr().String()})
	f.toxic("a", toxic.Noop, "upstream", ``)
	free := reserved(t)
	for _, step := range []struct {
		body string
		ends bool
	}{
		{`{}`, false},
		{`{"enabled":true,"listen":"` + addr + `","upstream":"` + ln.Addr().String() + `"}`, false},
		{`{"upstream":"` + other.Addr().String() + `"}`, true},
		{`{"upstream":"` + ln.Addr().String() + `"}`, true},
		{`{"enabled":false}`, true},
		{`{"listen":"` + free + `"}`, true},
	} {
		p, err := f.Proxy(f.ctx, "a")
		must(t, err)
		to := ln
		if p.Upstream != ln.Addr().String() {
			to = other
		}
		client, server := pair(t, p.Listen, to)
		client.send([]byte("x"))
		server.expect("x")
		if status, text, _ := f.call("PATCH", "/proxies/a", step.body); status != 200 || !strings.Contains(text, `"name":"noop_upstream"`) {
			t.Errorf("%s: %d %s, want the toxics kept", step.body, status, text)
		}
		if step.ends {
			client.expectEnd()
			server.expectEnd()
			must(t, f.try(Update{Link: "a", Enabled: new(true)}))
		} else {
			client.send([]byte("y"))
			server.expect("y")
		}
	}
}

func TestConformance_DeleteProxy(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	ln := listener(t)
	addr := f.link(Proxy{Name: "a", Listen: reserved(t), Upstream: ln.Addr().String()})
	client, server := pair(t, addr, ln)
	f.converse(addr, []exchange{
		{"DELETE", "/proxies/a", "", 204, ""},
		{"DELETE", "/proxies/a", "", 404, refusalBody("404", "proxy not found")},
	})
	client.expectEnd()
	server.expectEnd()
	again, err := net.Listen("tcp", addr) // the port is free
	must(t, err)
	must(t, again.Close())
}

// The order of the checks: JSON, stream, type, whether the name exists, attributes.
func TestConformance_PostToxics_OrderOfChecks(t *testing.T) {
	t.Parallel()
	f, addr := conformance(t)
	f.toxic("a", toxic.Noop, "upstream", ``)
	f.converse(addr, []exchange{
		{"POST", "/proxies/a/toxics", `{"type":1,"stream":"x"}`, 400, refusalBody("400", "bad request body: json: cannot unmarshal number into Go struct field Toxic.toxic.type of type string")},
		{"POST", "/proxies/a/toxics", `{"type":"x","stream":"x","name":"noop_upstream","attributes":{"latency":"y"}}`, 400, refusalBody("400", ErrInvalidStream.Text)},
		{"POST", "/proxies/a/toxics", `{"type":"x","name":"noop_upstream","attributes":{"latency":"y"}}`, 400, refusalBody("400", "invalid toxic type")},
		{"POST", "/proxies/a/toxics", `{"type":"latency","name":"noop_upstream","attributes":{"latency":"y"}}`, 409, refusalBody("409", "toxic already exists")},
		{"POST", "/proxies/a/toxics", `{"type":"latency","attributes":{"latency":"y"}}`, 400, refusalBody("400", "bad request body: json: cannot unmarshal string into Go struct field latency.latency of type int64")},
	})
}

func TestConformance_PostToxics(t *testing.T) {
	t.Parallel()
	f, addr := conformance(t)
	f.converse(addr, []exchange{
		{"POST", "/proxies/a/toxics", `{"type":"latency"}`, 200, `{"attributes":{"latency":0,"jitter":0},"name":"latency_downstream","type":"latency","stream":"downstream","toxicity":1}`},
		{"POST", "/proxies/a/toxics", `{"type":"latency","stream":"upstream","toxicity":0.25,"attributes":{"jitter":5}}`, 200, `{"attributes":{"latency":0,"jitter":5},"name":"latency_upstream","type":"latency","stream":"upstream","toxicity":0.25}`},
		{"POST", "/proxies/a/toxics", `{"type":"timeout","stream":"UPstream","attributes":null}`, 200, `{"attributes":{"timeout":0},"name":"timeout_UPstream","type":"timeout","stream":"UPstream","toxicity":1}`},
		{"POST", "/proxies/a/toxics", `{"type":"noop","name":"latency_downstream","stream":"upstream"}`, 409, refusalBody("409", "toxic already exists")}, // names are unique over both directions
		{"POST", "/proxies/a/toxics", `{"type":"noop","toxicity":0}`, 200, `{"attributes":{},"name":"noop_downstream","type":"noop","stream":"downstream","toxicity":0}`},
		{"POST", "/proxies/a/toxics", `{"type":"noop","name":"t","toxicity":1.5}`, 400, refusalBody("400", "toxicity is 1.5: must be from 0 to 1, the share of connections that the toxic affects")},
	})
}

func TestConformance_UpdateToxic(t *testing.T) {
	t.Parallel()
	for _, method := range []string{"POST", "PATCH"} {
		f, addr := conformance(t)
		toxic := func(latency, jitter int, toxicity string) string {
			return fmt.Sprintf(`{"attributes":{"latency":%d,"jitter":%d},"name":"t","type":"latency","stream":"downstream","toxicity":%s}`, latency, jitter, toxicity)
		}
		const path = "/proxies/a/toxics/t"
		f.converse(addr, []exchange{
			{"POST", "/proxies/a/toxics", `{"type":"latency","name":"t","attributes":{"latency":1,"jitter":2}}`, 200, toxic(1, 2, "1")},
			{method, path, `{}`, 200, toxic(1, 2, "1")},
			{method, path, `{"attributes":{"jitter":7}}`, 200, toxic(1, 7, "1")}, // merged field by field
			{method, path, `{"attributes":{"latency":3},"toxicity":0.5}`, 200, toxic(3, 7, "0.5")},
			{method, path, `{"attributes":null}`, 200, toxic(3, 7, "0.5")},
			{method, path, `{"name":"u","type":"noop","stream":"upstream"}`, 200, toxic(3, 7, "0.5")},
			{method, path, `{"toxicity":-1}`, 400, refusalBody("400", "toxicity is -1: must be from 0 to 1, the share of connections that the toxic affects")},
			{method, path, `{"attributes":{"latency":1.5},"toxicity":0.1}`, 400, refusalBody("400", "bad request body: json: cannot unmarshal number 1.5 into Go struct field latency.latency of type int64")},
			{"GET", path, "", 200, toxic(3, 7, "0.5")}, // a refused update changes nothing
		})
	}
}

func TestConformance_DeleteToxic(t *testing.T) {
	t.Parallel()
	f, addr := conformance(t)
	f.toxic("a", toxic.Noop, "", ``)
	f.converse(addr, []exchange{
		{"DELETE", "/proxies/a/toxics/noop_downstream", "", 204, ""},
		{"DELETE", "/proxies/a/toxics/noop_downstream", "", 404, refusalBody("404", "toxic not found")},
		{"GET", "/proxies/a", "", 200, linkA},
	})
}

func TestConformance_Reset(t *testing.T) {
	t.Parallel()
	f, addr := conformance(t)
	f.toxic("a", toxic.Noop, "", ``)
	f.link(Proxy{Name: "b", Upstream: "127.0.0.1:9"})
	must(t, f.try(Update{Link: "a", Enabled: new(false)}))
	f.converse(addr, []exchange{
		{"POST", "/reset", "not read {", 204, ""},
		{"GET", "/proxies/a", "", 200, linkA},
		{"POST", "/reset", "", 204, ""},
	})
}
