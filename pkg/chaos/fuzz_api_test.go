package chaos

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"strings"
	"testing"

	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/toxic"
)

// apiSeeds returns valid and invalid bodies for the paths of the control API.
func apiSeeds() map[string][]string {
	return map[string][]string{
		"/proxies":                   {`{"name":"a","upstream":"127.0.0.1:1"}`, `{"name":"a","upstream":"b","enabled":false,"toxics":[{"type":"latency","attributes":{"latency":1},"duration_ms":5}]}`},
		"/populate":                  {`[{"name":"l","upstream":"b"},{"name":"c","upstream":"127.0.0.1:0","protocol":"msgpack-rpc","toxics":[{"type":"noop"}]}]`},
		"/proxies/l":                 {`{"enabled":false}`, `{"upstream":"127.0.0.1:2"}`},
		"/proxies/l/toxics":          {`{"type":"slicer","stream":"UPSTREAM","toxicity":0.5,"attributes":{"average_size":1}}`, `{"type":"corrupt","attributes":{"rate":1e-9}}`},
		"/proxies/l/toxics/t":        {`{"attributes":{"latency":9007199254740993},"toxicity":0}`, `{"duration_ms":1}`},
		"/proxies/l/faults":          {`{"type":"drop","match":"Term > 3 && len(Entries) > 0","nth":2}`},
		"/proxies/l/connections":     {``},
		"/faults":                    {`{"all":true,"fault":{"type":"delay","delay_ms":1e300}}`, `{"links":["l"],"fault":null}`, `{"from":["a"],"fault":{"type":"hold","name":"h"}}`},
		"/faults/f/release":          {`{"count":1}`},
		"/presets/lab-unreliable":    {`{"all":true}`},
		"/partitions":                {`{"groups":[["a"],["b"]],"name":"q"}`, `{"shape":"ring","nodes":["a","b","c","d"],"name":"r"}`, `{"shape":"bridge","groups":[["a"],["c"],["b"]],"name":"s"}`},
		"/watches":                   {`{"name":"v","kind":"request","method":"M","empty":"Entries"}`},
		"/triggers":                  {`{"name":"h","when":{"all":true,"method":"M"},"do":[{"heal_all":{}}]}`},
		"/upstreams":                 {`{"upstreams":{"l":"127.0.0.1:3"}}`},
		"/groups/g":                  {`{"nodes":["a"]}`},
		"/batch":                     {`{"changes":[{"add_toxic":{"link":"l","toxic":{"type":"noop"}}},{"reset":{}}]}`, `{"changes":[{"create":{"name":"n","upstream":"u"}},{"delete":{"link":"l"}}]}`},
		"/sources/a":                 {`{"pid":1}`},
		"/partitions/p":              {``},
		"/triggers/g":                {``},
		"/watches/w":                 {``},
		"/faults/f":                  {``},
		"/reset":                     {``},
		"/metrics":                   {``},
		"/proxies/%2e%2e/toxics/%00": {`null`, `[null]`, `{`, `[]`, `1e400`, `{"name":{}}`},
	}
}

// The control API answers every request, and a reset works afterwards.
func FuzzAPI(f *testing.F) {
	methods := []string{"GET", "POST", "PATCH", "DELETE", "PUT"}
	for path, bodies := range apiSeeds() {
		for _, body := range bodies {
			for i := range methods {
				f.Add(uint8(i), path, body)
			}
		}
	}
	f.Fuzz(func(t *testing.T, method uint8, path, body string) {
		if strings.Contains(strings.ToLower(body), "listen") || strings.HasPrefix(path, "/events") {
			t.Skip("ports and host names are the system's, and a stream of events has no end")
		}
		s := fuzzedServer(t)
		defer func() { must(t, s.Close()) }()
		r, err := http.NewRequestWithContext(context.Background(), methods[int(method)%len(methods)], "http://x/", strings.NewReader(body))
		must(t, err)
		if r.URL.Path, r.URL.RawPath = path, ""; !strings.HasPrefix(path, "/") {
			t.Skip("no path")
		}
		w := &recorder{header: http.Header{}, status: http.StatusOK}
		s.Handler().ServeHTTP(w, r)
		listens := w.status == 500 && strings.Contains(w.body.String(), "listen tcp")
		if w.status >= 500 && !listens {
			t.Fatalf("%s %q %q: %s", r.Method, path, body, w)
		}
		if w.status == 400 && !json.Valid(w.body.Bytes()) {
			t.Fatalf("%s %q %q: no JSON: %s", r.Method, path, body, w)
		}
		checkState(t, s)
	})
}

// fuzzedServer returns a server with one fault, partition, trigger, … of each kind.
func fuzzedServer(t *testing.T) *Server {
	t.Helper()
	s := NewServer(Options{Limits: Limits{MaxBodyBytes: 1 << 16}})
	noop := Toxic{Name: "t", Type: toxic.Latency}
	changes := Changes{
		Create{Name: "l", Upstream: "127.0.0.1:0", Enabled: true, Protocol: ProtocolMsgpackRPC, Source: "a", Target: "b", Toxics: []Toxic{noop}},
		Create{Name: "m", Upstream: "127.0.0.1:0", Protocol: ProtocolMsgpackRPC, Source: "c", Target: "d"},
		AddFault{Targets: AllLinks(), Fault: fault.Fault{Name: "f", Type: fault.Hold}},
		Partition{Name: "p", Groups: [][]string{{"a"}, {"b"}}},
		AddWatch{Name: "w"},
		AddTrigger{Name: "g", When: When{Targets: AllLinks()}, Do: Changes{HealAll{}}},
		PutGroup{Name: "g", Nodes: []string{"a"}},
	}
	_, err := s.Apply(changes...)
	must(t, err)
	return s
}

// checkState makes sure that the answers of the API agree with each other, and that a reset works.
func checkState(t *testing.T, s *Server) {
	t.Helper()
	for name, p := range s.Proxies() {
		got, err := s.Proxy(name)
		if err != nil || got.Name != name || p.Name != name || p.Upstream == "" || p.Toxics == nil {
			t.Fatalf("link %q is shown as %+v, %+v, %v", name, p, got, err)
		}
		var names []string
		for _, shown := range p.Toxics {
			_, err := s.Toxic(name, shown.Name)
			expired := shown.ExpiresMS > 0 && errors.Is(err, ErrToxicNotFound) // between the two requests
			if err != nil && !expired || slices.Contains(names, shown.Name) || !(*shown.Toxicity >= 0 && *shown.Toxicity <= 1) || !json.Valid(shown.Attributes) {
				t.Fatalf("toxic %+v of %q: %v", shown, name, err)
			}
			names = append(names, shown.Name)
		}
		if _, err := json.Marshal(p); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := s.registry.Gather(); err != nil {
		t.Fatal(err)
	}
	_, err := s.Apply(Reset{})
	must(t, err)
	if len(s.Faults()) > 0 || len(s.Partitions()) > 0 {
		t.Fatalf("in force after a reset: %v, %v", s.Faults(), s.Partitions())
	}
	for name, p := range s.Proxies() {
		if !p.Enabled || len(p.Toxics) > 0 {
			t.Fatalf("link %q after a reset: %+v", name, p)
		}
	}
}
