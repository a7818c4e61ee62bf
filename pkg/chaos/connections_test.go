package chaos

import (
	"encoding/json"
	"errors"
	"slices"
	"testing"

	"whitewater/pkg/chaos/link"
	"whitewater/pkg/chaos/random"
	"whitewater/pkg/chaos/stream"
	"whitewater/pkg/chaos/toxic"
)

func (f *proxyFixture) connections(link string) []link.Connection {
	f.t.Helper()
	all, err := f.Connections(f.ctx, link)
	must(f.t, err)
	return all
}

func TestConnections(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	ln := listener(t)
	addr := f.link(Proxy{Name: "b", Upstream: ln.Addr().String()})
	if _, body, _ := f.call("GET", "/proxies/b/connections", ""); body != "[]" {
		t.Errorf("of a link without any: %s", body)
	}
	first, firstServer := pair(t, addr, ln)
	second, _ := pair(t, addr, ln)
	first.send([]byte("12345"))
	firstServer.expect("12345")
	firstServer.send([]byte("123"))
	first.expect("123")
	f.toxic("b", toxic.Latency, "upstream", `{"latency": 3600000}`)
	f.toxic("b", toxic.Noop, "downstream", ``)
	second.send([]byte("1234567"))
	f.await(func() bool { return f.connections("b")[1].Upstream.HeldBytes == 7 }, "nothing is held")

	all := f.connections("b")
	for i, want := range []link.Connection{
		{
			Number: 1, Upstream: link.Traffic{ReceivedBytes: 5, SentBytes: 5, Toxics: []string{"latency_upstream"}},
			Downstream: link.Traffic{ReceivedBytes: 3, SentBytes: 3, Toxics: []string{"noop_downstream"}},
		},
		{
			Number: 2, Upstream: link.Traffic{ReceivedBytes: 7, HeldBytes: 7, Toxics: []string{"latency_upstream"}},
			Downstream: link.Traffic{Toxics: []string{"noop_downstream"}},
		},
	} {
		client := []*peer{first, second}[i]
		want.ClientAddress, want.UpstreamAddress, want.AgeMS = client.LocalAddr().String(), ln.Addr().String(), all[i].AgeMS
		have, err := json.Marshal(all[i])
		must(t, err)
		text, err := json.Marshal(want)
		must(t, err)
		if string(have) != string(text) {
			t.Errorf("got\n%s, want\n%s", have, text)
		}
	}
	must(t, f.try(RemoveToxic{"b", "latency_upstream"})) // else it holds the end, too
	must(t, first.Close())
	must(t, firstServer.Close())
	f.await(func() bool { all := f.connections("b"); return len(all) == 1 && all[0].Number == 2 }, "the closed one stays")
	if _, err := f.Connections(f.ctx, "x"); !errors.Is(err, ErrProxyNotFound) {
		t.Errorf("of no link: %v", err)
	}
}

// The connection does not list toxics that do not affect it.
func TestConnections_ShowWhomAToxicSpares(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{Seed: 9})
	ln := listener(t)
	addr := f.link(Proxy{Name: "b", Upstream: ln.Addr().String()})
	for range 12 {
		pair(t, addr, ln)
	}
	_, err := Do(f.ctx, f, AddToxic{"b", Toxic{Name: "some", Type: toxic.Noop, Stream: "upstream", Toxicity: new(float32(0.5))}})
	must(t, err)
	_, err = Do(f.ctx, f, AddToxic{"b", Toxic{Name: "all", Type: toxic.Noop, Stream: "upstream"}})
	must(t, err)
	for _, c := range f.connections("b") {
		want := []string{"all"}
		if random.Draw(9, random.Key{Purpose: "fate", Fault: "some", Link: "b", Dir: stream.Upstream, N: c.Number}) < 0.5 {
			want = []string{"some", "all"}
		}
		if !slices.Equal(c.Upstream.Toxics, want) || len(c.Downstream.Toxics) > 0 {
			t.Errorf("connection %d: %v and %v, want %v", c.Number, c.Upstream.Toxics, c.Downstream.Toxics, want)
		}
	}
}

func TestConnections_ThatWaitAtTheAccept(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	addr, _ := rpcLink(f)
	f.toxic("n1->n2", toxic.AcceptDelay, "", `{"delay": 3600000}`)
	dial(t, addr)
	f.await(func() bool { return len(f.connections("n1->n2")) == 1 }, "no connection")
	c := f.connections("n1->n2")[0]
	if !slices.Equal(c.Accept, []string{"accept_delay_downstream"}) || c.UpstreamAddress != "" {
		t.Errorf("got %+v", c)
	}
}

func TestConnections_HeldByAFrameLink(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	addr, up := rpcLink(f)
	f.toxic("n1->n2", toxic.Bandwidth, "upstream", `{"rate": 0}`)
	client := dial(t, addr)
	client.send(request(1, "M", 3))
	up()
	f.await(func() bool {
		c := f.connections("n1->n2")[0].Upstream
		return c.HeldBytes >= int64(len(request(1, "M", 3))) && c.SentBytes == 0
	}, "nothing is held")
}
