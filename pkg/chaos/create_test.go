package chaos

import (
	"errors"
	"net"
	"strings"
	"testing"

	"whitewater/pkg/chaos/toxic"
)

// A link that is created with toxics has them for its first connection.
func TestCreate_WithToxics(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	ln := listener(t)
	status, body, _ := f.call("POST", "/proxies", `{"name":"b","upstream":"`+ln.Addr().String()+`","toxics":[
		{"type":"latency","attributes":{"latency":5}}, {"type":"timeout","stream":"upstream","duration_ms":60000,"toxicity":0.5}, {"type":"accept_refuse"}]}`)
	if status != 201 {
		t.Fatalf("%d %s", status, body)
	}
	p, err := f.Proxy(f.ctx, "b")
	must(t, err)
	if len(p.Toxics) != 3 || p.Toxics[0].Name != "timeout_upstream" || *p.Toxics[0].Toxicity != 0.5 || p.Toxics[0].ExpiresMS == 0 ||
		p.Toxics[1].Name != "latency_downstream" || *p.Toxics[1].Toxicity != 1 || string(p.Toxics[1].Attributes) != `{"latency":5,"jitter":0}` {
		t.Errorf("toxics: %+v", p.Toxics)
	}
	dialReset(t, p.Listen)
}

// If a toxic is invalid, the link is not created, and the port stays free.
func TestCreate_WithToxics_Refusals(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	addr := reserved(t)
	for toxics, want := range map[string]string{
		`[{"type":"noop"},{"type":"x"}]`:                       `{"error":"invalid toxic type (toxic 2 of proxy \"b\")","status":400}`,
		`[{"type":"noop","stream":"x"}]`:                       `{"error":"stream was invalid, can be either upstream or downstream (toxic 1 of proxy \"b\")","status":400}`,
		`[{"type":"noop"},{"type":"noop"}]`:                    `{"error":"toxic already exists (toxic 2 of proxy \"b\")","status":409}`,
		`[{"type":"noop","toxicity":2}]`:                       `{"error":"toxicity is 2: must be from 0 to 1, the share of connections that the toxic affects (toxic 1 of proxy \"b\")","status":400}`,
		`[{"type":"latency","attributes":{"latency":"slow"}}]`: `json: cannot unmarshal string`,
		`[null]`: `invalid toxic type`,
		`{}`:     `bad request body: `,
	} {
		status, body, _ := f.call("POST", "/proxies", `{"name":"b","listen":"`+addr+`","upstream":"127.0.0.1:9","toxics":`+toxics+`}`)
		if status/100 != 4 || !strings.Contains(body, want) {
			t.Errorf("%s: %d %s, want %s", toxics, status, body, want)
		}
		if _, err := f.Proxy(f.ctx, "b"); !errors.Is(err, ErrProxyNotFound) {
			t.Fatalf("%s left a link: %v", toxics, err)
		}
		ln, err := net.Listen("tcp", addr)
		must(t, err)
		must(t, ln.Close())
	}
}

// Populate sets the toxics of new and replaced links. Links that stay keep theirs.
func TestPopulate_WithToxics(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	list := []Proxy{{Name: "a", Upstream: "127.0.0.1:9", Enabled: true, Toxics: []Toxic{{Type: toxic.Noop}}}}
	made, err := f.Populate(f.ctx, list)
	must(t, err)
	if len(made[0].Toxics) != 1 {
		t.Fatalf("made %+v", made)
	}
	list[0].Listen, list[0].Toxics = made[0].Listen, []Toxic{{Type: toxic.Latency}}
	made, err = f.Populate(f.ctx, list)
	must(t, err)
	if len(made[0].Toxics) != 1 || made[0].Toxics[0].Type != toxic.Noop {
		t.Errorf("one that stays has %+v", made[0].Toxics)
	}
	list[0].Upstream = "127.0.0.1:8"
	made, err = f.Populate(f.ctx, list)
	must(t, err)
	if len(made[0].Toxics) != 1 || made[0].Toxics[0].Type != toxic.Latency {
		t.Errorf("one that is replaced has %+v", made[0].Toxics)
	}
}

// If the new link cannot be created, the old one stays, with its connections.
func TestPopulate_RefusedReplacement(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	client, server := byteLink(f)
	taken := listener(t).Addr().String()
	own, err := f.Proxy(f.ctx, "b")
	must(t, err)
	_, ownPort, err := net.SplitHostPort(own.Listen)
	must(t, err)
	for name, p := range map[string]Proxy{
		"port": {Name: "b", Upstream: "127.0.0.1:9", Listen: taken, Enabled: true},
		"type": {Name: "b", Upstream: "127.0.0.1:9", Toxics: []Toxic{{Type: "latncy"}}},
		"host": {Name: "b", Upstream: "127.0.0.1:9", Listen: net.JoinHostPort("203.0.113.1", ownPort), Enabled: true},
	} {
		if _, err := f.Populate(f.ctx, []Proxy{p}); err == nil {
			t.Errorf("%s: made", name)
		}
		client.send([]byte(name))
		server.expect(name)
	}
}

// A link can move to another interface with the same port, although its own port overlaps. If that fails, it stays.
func TestUpdate_OverlappingAddress(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	ln := listener(t)
	addr := f.link(Proxy{Name: "l", Upstream: ln.Addr().String()})
	_, port, err := net.SplitHostPort(addr)
	must(t, err)
	move := func(host string) error {
		listen := net.JoinHostPort(host, port)
		_, err := Do(f.ctx, f, Update{Link: "l", Listen: &listen})
		return err
	}
	for _, host := range []string{"0.0.0.0", "127.0.0.1"} {
		must(t, move(host))
		client, server := pair(t, addr, ln)
		client.send([]byte(host))
		server.expect(host)
	}
	other, err := net.Listen("tcp", net.JoinHostPort("127.0.0.2", port))
	must(t, err)
	if err := move("0.0.0.0"); err == nil {
		t.Error("moved to where somebody else listens")
	}
	client, server := pair(t, addr, ln)
	client.send([]byte("still here"))
	server.expect("still here")
	must(t, f.try(Update{Link: "l", Enabled: new(false)}))
	if err := move("0.0.0.0"); err == nil {
		t.Error("moved to where somebody else listens, while disabled")
	}
	must(t, other.Close())
	must(t, move("0.0.0.0"))
	must(t, f.try(Update{Link: "l", Enabled: new(true)}))
	pair(t, addr, ln)
}

// A step can disable a link and change it again. Afterwards it listens if it is enabled, or if the step failed.
func TestBatch_DisableAndMore(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	ln := listener(t)
	addr := f.link(Proxy{Name: "l", Upstream: ln.Addr().String()})
	_, port, err := net.SplitHostPort(addr)
	must(t, err)
	off, on, wide := false, true, "0.0.0.0:"+port
	_, err = f.Apply(f.ctx, Update{Link: "l", Enabled: &off}, Update{Link: "l", Listen: &wide}, Heal{"none"})
	if !errors.Is(err, ErrPartitionNotFound) {
		t.Fatal(err)
	}
	pair(t, addr, ln)
	_, err = f.Apply(f.ctx, Update{Link: "l", Enabled: &off}, Update{Link: "l", Enabled: &on})
	must(t, err)
	pair(t, addr, ln)
	must(t, f.try(Update{Link: "l", Enabled: new(false)}))
	if _, err := net.Dial("tcp", addr); err == nil {
		t.Error("a disabled link takes dials")
	}
}
