package chaos

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"strings"
	"testing"

	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/link"
	"whitewater/pkg/chaos/toxic"

	"github.com/prometheus/client_golang/prometheus/testutil"
)

// call makes one request and returns status, body and headers.
func (f *proxyFixture) call(method, path, body string, headers ...string) (int, string, http.Header) {
	f.t.Helper()
	r, err := http.NewRequestWithContext(f.ctx, method, f.url+path, strings.NewReader(body))
	must(f.t, err)
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	res, err := f.http.Do(r)
	must(f.t, err)
	text, err := io.ReadAll(res.Body)
	must(f.t, err)
	must(f.t, res.Body.Close())
	return res.StatusCode, string(text), res.Header
}

func TestAPI_KeepsBrowsersOut(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{Limits: Limits{MaxBodyBytes: 100}})
	for _, row := range []struct {
		status  int
		body    string
		headers []string
	}{
		{403, "", []string{"User-Agent", "Mozilla/5.0"}},
		{403, "", []string{"Origin", "http://evil.example"}},
		{403, "", []string{"Origin", f.url}}, // as from a page whose name was made to lead here: the proxy has none of its own
		{403, "", []string{"Sec-Fetch-Site", "cross-site"}},
		{413, `{"name":"` + strings.Repeat("x", 200) + `"}`, nil},
		{204, "", nil},
	} {
		path := "/reset"
		if row.body != "" {
			path = "/proxies"
		}
		if status, body, _ := f.call("POST", path, row.body, row.headers...); status != row.status {
			t.Errorf("%v: %d %s, want %d", row.headers, status, body, row.status)
		}
	}
}

func TestAPI_OursRefuseUnknownFields(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	rpcLink(f)
	for _, row := range [][2]string{
		{"/faults", `{"all":true,"fault":{"type":"drop","typo":1}}`},
		{"/faults", `{"all":true,"typo":1,"fault":{"type":"drop"}}`},
		{"/proxies/n1-%3En2/faults", `{"type":"drop","typo":1}`},
		{"/presets/lab-unreliable", `{"typo":1}`},
		{"/partitions", `{"name":"p","groups":[["a"],["b"]],"typo":1}`},
		{"/watches", `{"name":"w","typo":1}`},
		{"/upstreams", `{"upstreams":{},"typo":1}`},
	} {
		status, body, _ := f.call("POST", row[0], row[1])
		if status != 400 || !strings.Contains(body, `unknown field \"typo\"`) {
			t.Errorf("%s %s: %d %s", row[0], row[1], status, body)
		}
	}
	if _, body, _ := f.call("POST", "/proxies/n1-%3En2/faults", `{"type":"drop"}`); !strings.Contains(body, `"probability":1`) {
		t.Errorf("a fault's probability is 1 unless it says otherwise: %s", body)
	}
}

// Every series of a link exists from its creation until it is deleted.
func TestMetrics_Series(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{ProxyMetrics: true})
	_, err := Do(f.ctx, f, AddWatch{Name: "w", Method: "M"})
	must(t, err)
	addr, up := rpcLink(f)
	idle := f.series()
	client := dial(t, addr)
	server := up()
	client.send(request(1, "M", 0))
	server.send(response(server.frame().ID, 0))
	client.frame()
	if busy := f.series(); busy != idle {
		t.Errorf("series of a busy link:\n%s\nof an idle one:\n%s", busy, idle)
	}
	problems, err := testutil.GatherAndLint(f.server.registry)
	must(t, err)
	for _, p := range problems {
		t.Errorf("%s: %s", p.Metric, p.Text)
	}
	for _, d := range []string{"upstream", "downstream"} {
		if f.metric("chaosproxy_received_bytes_total", "direction="+d, "link=n1->n2") <= 0 || f.metric("chaosproxy_sent_bytes_total", "direction="+d, "link=n1->n2") <= 0 {
			t.Errorf("%s bytes do not move while the connection lives", d)
		}
	}
	must(t, f.try(Delete{"n1->n2"}))
	client.expectEOF()
	if rest := f.series(); rest != "" {
		t.Errorf("left behind:\n%s", rest)
	}
}

// series lists the series of links, without values.
func (f *proxyFixture) series() string {
	text, err := f.Metrics(f.ctx)
	must(f.t, err)
	var all []string
	for line := range strings.Lines(string(text)) {
		if strings.Contains(line, `n1->n2`) && !strings.HasPrefix(line, "#") {
			all = append(all, line[:strings.LastIndex(line, " ")])
		}
	}
	return strings.Join(all, "\n")
}

func TestMetrics_MethodsAreAClosedSet(t *testing.T) {
	t.Parallel()
	f, client, server := rpcPair(t, Options{Limits: Limits{MaxMethods: 2}})
	for i, method := range []string{"A", "\xff", "B", "C", "D"} {
		client.send(request(byte(i), method, 0))
		server.frame()
	}
	for method, want := range map[string]float64{"A": 1, "B": 1, "C": -1, "other": 3} {
		if n := f.metric("chaosproxy_frames_total", "kind=request", "link=n1->n2", "method="+method); n != want {
			t.Errorf("method %s: %v frames, want %v", method, n, want)
		}
	}
}

// docs/proxy/chaosproxy-api.md names every family, and no other.
func TestMetrics_Documented(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	rpcLink(f)
	_, err := f.Apply(f.ctx, AddWatch{Name: "w"}, AddTrigger{Name: "t", When: When{Targets: AllLinks()}, Do: Changes{HealAll{}}})
	must(t, err)
	page, err := os.ReadFile("../../docs/proxy/chaosproxy-api.md")
	must(t, err)
	documented := make(map[string]bool)
	for _, m := range regexp.MustCompile("`(?:chaosproxy)?(_[a-z_]+)`").FindAllStringSubmatch(string(page), -1) {
		documented["chaosproxy"+m[1]] = true
	}
	families, err := f.server.registry.Gather()
	must(t, err)
	for _, family := range families {
		if name := family.GetName(); strings.HasPrefix(name, "chaosproxy_") {
			if !documented[name] {
				t.Errorf("%s is not documented", name)
			}
			delete(documented, name)
		}
	}
	for name := range documented {
		t.Errorf("%s is documented and does not exist", name)
	}
}

func TestLink_DisabledKeepsItsPort(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	ln := listener(t)
	addr := f.link(Proxy{Name: "l", Upstream: ln.Addr().String()})
	client, server := pair(t, addr, ln)
	for range 3 {
		must(t, f.try(Update{Link: "l", Enabled: new(false)}))
		client.expectEOF()
		server.expectEnd()
		if c, err := net.Dial("tcp", addr); err == nil {
			t.Fatal("a disabled link accepts", c.Close())
		}
		if other, err := net.Listen("tcp", addr); err == nil {
			t.Fatal("someone else can take the port", other.Close())
		}
		must(t, f.try(Update{Link: "l", Enabled: new(true)}))
		client, server = pair(t, addr, ln)
		client.send([]byte("x"))
		server.expect("x")
	}
}

func TestLink_UpstreamChangesKeepTheListener(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	first, second := listener(t), listener(t)
	addr := f.link(Proxy{Name: "l", Upstream: "127.0.0.1:0"})
	dial(t, addr).expectEOF()
	_, err := Do(f.ctx, f, SetUpstreams{"l": first.Addr().String()})
	must(t, err)
	client, server := pair(t, addr, first)
	client.send([]byte("x"))
	server.expect("x")
	up := second.Addr().String()
	p, err := Do(f.ctx, f, Update{Link: "l", Upstream: &up})
	must(t, err)
	if p.Listen != addr {
		t.Errorf("listens on %s, was %s", p.Listen, addr)
	}
	client.expectEOF()
	pair(t, addr, second)
}

// The error contains the link and the value, and nothing changes.
func TestLink_UpstreamRefusals(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	const up = "127.0.0.1:9"
	f.link(Proxy{Name: "l", Upstream: up})
	if _, err := Do(f.ctx, f, SetUpstreams{"l": "127.0.0.1:8", "x": up}); !errors.Is(err, ErrProxyNotFound) || !strings.Contains(err.Error(), `"x"`) {
		t.Errorf("unknown link: %v", err)
	}
	for _, addr := range []string{"nonsense", "nonsense:", "host:http", "host:65536", ":7102", "::1:7102"} {
		_, err := Do(f.ctx, f, SetUpstreams{"l": addr})
		if statusOf(err).Status != 400 || !strings.Contains(err.Error(), fmt.Sprintf(`upstream %q of proxy "l"`, addr)) {
			t.Errorf("upstream %q: %v", addr, err)
		}
	}
	if p, err := f.server.Proxy("l"); err != nil || p.Upstream != up {
		t.Errorf("upstream %q, %v after refusals, want %s", p.Upstream, err, up)
	}
	if _, err := Do(f.ctx, f, SetUpstreams{"l": "[::1]:0"}); err != nil {
		t.Errorf("an upstream not known yet: %v", err)
	}
}

func TestLink_ListenWithoutHost(t *testing.T) {
	t.Parallel()
	for _, row := range []struct{ option, host string }{{"", "127.0.0.1"}, {"127.0.0.2", "127.0.0.2"}} {
		f := newProxyFixture(t, Options{ListenHost: row.option})
		f.link(Proxy{Name: "a", Upstream: "127.0.0.1:9"})
		f.link(Proxy{Name: "b", Upstream: "127.0.0.1:9", Listen: ":0"})
		f.link(Proxy{Name: "moved", Upstream: "127.0.0.1:9", Listen: "127.0.0.3:0"})
		_, err := Do(f.ctx, f, Update{Link: "moved", Listen: new(":0")})
		must(t, err)
		_, err = f.Populate(f.ctx, []Proxy{{Name: "populated", Upstream: "127.0.0.1:9", Listen: ":0", Enabled: true}})
		must(t, err)
		all, err := f.Proxies(f.ctx)
		must(t, err)
		for name, p := range all {
			if host, _, err := net.SplitHostPort(p.Listen); err != nil || host != row.host {
				t.Errorf("ListenHost %q: link %s is on %s, want %s", row.option, name, p.Listen, row.host)
			}
			if !strings.Contains(f.log.String(), "link="+name+" listen="+p.Listen) {
				t.Errorf("the log does not say that link %s listens on %s", name, p.Listen)
			}
		}
	}
}

// All interfaces include those of IPv6, as in Toxiproxy.
func TestLink_ListenOnAllInterfaces(t *testing.T) {
	t.Parallel()
	own, err := net.Listen("tcp", "0.0.0.0:0") // how Go does it, and so Toxiproxy
	must(t, err)
	want := own.Addr().(*net.TCPAddr).IP.String()
	must(t, own.Close())
	for _, row := range []struct{ option, listen string }{{"", "0.0.0.0:0"}, {"", "[::]:0"}, {"0.0.0.0", ":0"}, {"::", ""}} {
		f := newProxyFixture(t, Options{ListenHost: row.option})
		host, port, err := net.SplitHostPort(f.link(Proxy{Name: "a", Listen: row.listen, Upstream: "127.0.0.1:0"}))
		must(t, err)
		if host != want {
			t.Errorf("ListenHost %q, listen %q: on %s, want %s", row.option, row.listen, host, want)
		}
		dial(t, net.JoinHostPort("127.0.0.1", port)).expectEOF()
	}
}

func TestLink_Limits(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{Limits: Limits{MaxConnections: 1, MaxFrameBytes: 100, MaxPending: 2}})
	addr, up := rpcLink(f)
	client := dial(t, addr)
	server := up()
	dialReset(t, addr)
	f.awaitMetric(1, "chaosproxy_connections_total", "link=n1->n2", "result=refused")
	for i := range byte(3) {
		client.send(request(i, "M", 0))
	}
	server.frame()
	server.frame()
	server.expectEOF()
	f.awaitMetric(0, "chaosproxy_connections", "link=n1->n2")
	large := dial(t, addr)
	up()
	large.send(append([]byte{0x94, 0, 1, 0xd9, 200}, make([]byte, 200)...))
	f.awaitMetric(2, "chaosproxy_protocol_errors_total", "link=n1->n2")
}

// When too many bytes wait in a delay, the proxy stops reading.
func TestLink_BackPressure(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{Limits: Limits{MaxBufferedBytes: 1 << 16}})
	client, server := byteLink(f)
	f.toxic("b", toxic.Latency, "upstream", `{"latency": 3600000}`)
	wrote := make(chan struct{})
	go func() {
		defer close(wrote)
		_, _ = client.Write(make([]byte, 64<<20))
	}()
	f.await(func() bool {
		return f.metric("chaosproxy_received_bytes_total", "direction=upstream", "link=b") >= 1<<16
	}, "nothing moves")
	server.silent()
	if n := f.metric("chaosproxy_received_bytes_total", "direction=upstream", "link=b"); n > 2<<16 {
		t.Errorf("%v bytes taken in, the bound is %d", n, 1<<16)
	}
	must(t, f.try(Delete{"b"})) // while blocked
	<-wrote
}

func TestReset_PutsEverythingBack(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	addr, up := rpcLink(f)
	f.toxic("n1->n2", toxic.Latency, "upstream", `{"latency": 3600000}`)
	_, err := Do(f.ctx, f, AddPreset{AllLinks(), fault.LabUnreliable})
	must(t, err)
	f.partition(Partition{Groups: [][]string{{"n1"}, {"n2"}}})
	must(t, f.try(Update{Link: "n1->n2", Enabled: new(false)}))
	must(t, f.try(Reset{}))
	client := dial(t, addr)
	client.send(request(1, "M", 0))
	up().frame()
	for _, fault := range link.FaultTypes() {
		if n := f.metric("chaosproxy_faults_active", "fault="+fault, "link=n1->n2"); n != 0 {
			t.Errorf("%v %s in force after a reset", n, fault)
		}
	}
}

type recorder struct {
	header http.Header
	status int
	body   bytes.Buffer
}

func (r *recorder) Header() http.Header         { return r.header }
func (r *recorder) WriteHeader(status int)      { r.status = status }
func (r *recorder) Write(b []byte) (int, error) { return r.body.Write(b) }
func (r *recorder) String() string              { return fmt.Sprint(r.status, r.body.String()) }

func TestClient_WrongNumberOfResults(t *testing.T) {
	for _, body := range []string{`{}`, `{"results":[null,null]}`} {
		other := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, body) }))
		defer other.Close()
		client := NewClient(other.URL)
		defer client.Close()
		if _, err := client.Apply(t.Context(), Reset{}); err == nil || !strings.Contains(err.Error(), " for 1 change:") {
			t.Errorf("response %s: got %v", body, err)
		}
	}
}
