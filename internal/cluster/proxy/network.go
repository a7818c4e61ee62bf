package proxy

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net/netip"
	"slices"
	"strings"
	"time"

	"whitewater/internal/evidence/observe"
	"whitewater/internal/network"
	"whitewater/pkg/chaos"
	"whitewater/pkg/harness/record"
)

// Options describe a proxy that runs, and the links that it gets.
type Options struct {
	Layout   network.Layout
	URL      string             // of the control API
	Control  Control            // its client; the network closes it
	Linker   Linker             // makes the links; usually Control
	Listen   func(i int) string // returns host:port for the i-th link
	Shared   bool               // all callers of a port use one address
	Protocol string             // of the calls: msgpack-rpc, or "" for any other
	Alive    func() bool        // reports whether the proxy's process runs
	Log      *slog.Logger
}

// Network is a [network.Network] through chaosproxy.
type Network struct {
	o      Options
	dial   map[network.Link]string // listen address of each link; a key with an empty From gives the address that callers share
	ports  map[uint16]namedPort
	direct directCalls

	entrance network.Entrance
}

// New creates the links through which nodes call each other.
func New(ctx context.Context, o Options) (_ *Network, err error) {
	links := o.Layout.Links()
	if o.Shared { // then a node calls itself through the proxy, too
		for _, port := range o.Layout.Peer {
			for _, node := range o.Layout.Nodes {
				links = append(links, o.Layout.Link(node, node, port))
			}
		}
	}
	var specs []LinkSpec
	for i, l := range append(links, o.Layout.ClientLinks()...) {
		if upstream := o.Layout.Upstream(l); upstream != "" {
			specs = append(specs, LinkSpec{Link: l, Listen: o.Listen(i), Upstream: upstream, Shared: o.Shared && !l.HasClients(), Protocol: o.Protocol})
		}
	}
	n := &Network{o: o}
	if len(specs) > 0 {
		if n.dial, err = o.Linker.CreateLinks(ctx, specs); err != nil {
			o.Control.Close()
			return nil, fmt.Errorf("create links: %w", err)
		}
	}
	for l, address := range maps.Clone(n.dial) {
		if !l.HasClients() {
			n.dial[network.Link{To: l.To, Port: l.Port}] = address
		}
	}
	if n.entrance.Ports, err = n.Redirects(network.Clients); err != nil {
		o.Control.Close()
		return nil, err
	}
	n.ports = n.namedPorts()
	return n, nil
}

func (n *Network) Address(l network.Link) string { return n.dial[l] }
func (n *Network) Health() network.Health        { return network.Health{Exited: !n.o.Alive()} }
func (n *Network) Entrance() network.Entrance    { return n.entrance }
func (*Network) SetPower(string, bool) error     { return nil }

func (n *Network) Abilities() network.Abilities {
	if n.o.Protocol != "" {
		return network.OfMessageProxy
	}
	return network.OfProxy
}

func (n *Network) Apply(ctx context.Context, changes ...chaos.Change) error {
	if err := n.Abilities().Allow(changes); err != nil {
		return err
	}
	return n.o.Control.Change(ctx, changes...)
}

// Close leaves the proxy's process to its caller.
func (n *Network) Close() error {
	n.o.Control.Close()
	return nil
}

const (
	hitSeries     = "chaosproxy_faults_matched_total"
	trafficSeries = "chaosproxy_frames_total"
	hitsTime      = 10 * time.Second // long, so that a busy machine can answer
	refreshTime   = 5 * time.Second  // how long a node's call waits for the proxy to look at the port that is called
)

func (n *Network) Hits(ctx context.Context) (network.Hits, error) {
	ctx, cancel := context.WithTimeout(ctx, hitsTime)
	defer cancel()
	series, err := observe.FetchNamed(ctx, observe.Target{URL: n.o.URL + "/metrics", Token: n.o.Control.Token}, hitSeries, trafficSeries)
	if err != nil {
		return network.Hits{}, fmt.Errorf("read the proxy's metrics: %w", err)
	}
	return hitsByLink(series), nil
}

func hitsByLink(series map[string]float64) network.Hits {
	hits := network.Hits{ByLink: map[string]map[string]float64{}}
	for key, value := range series {
		if strings.HasPrefix(key, trafficSeries+"{") {
			hits.Calls += value
			method, _ := observe.Label(key, "method")
			if value > 0 && !slices.Contains(hits.Methods, method) {
				hits.Methods = append(hits.Methods, method)
			}
		}
		if !strings.HasPrefix(key, hitSeries+"{") {
			continue
		}
		link, _ := observe.Label(key, "link")
		kind, _ := observe.Label(key, "fault")
		if hits.ByLink[link] == nil {
			hits.ByLink[link] = map[string]float64{}
		}
		hits.ByLink[link][kind] += value
	}
	slices.Sort(hits.Methods)
	return hits
}

// Started does nothing if the proxy can tell callers apart by the addresses that they call.
func (n *Network) Started(ctx context.Context, node, process string, pid int) error {
	if !n.o.Shared {
		return nil
	}
	name := strings.TrimSpace(node + " " + process)
	if err := n.o.Linker.SetSource(ctx, name, pid); err != nil {
		return fmt.Errorf("tell the proxy which process %s is: %w", name, err)
	}
	return nil
}

func (n *Network) Ready(ctx context.Context, node string) {
	for l := range n.dial {
		if l.To == node && l.From != "" {
			n.refresh(ctx, l)
		}
	}
}

// Calling notes a call past the proxy. It makes sure that one through the proxy is refused exactly if the port is closed at this moment.
func (n *Network) Calling(node string, port uint16) {
	switch to, ok := n.ports[port]; {
	case !ok || to.node == node:
	case slices.Contains(n.o.Layout.Peer, to.name):
		n.refresh(context.Background(), n.o.Layout.Link(node, to.node, to.name))
	default:
		n.direct.add(record.Bypass{From: node, To: to.node, Number: port})
	}
}

// refresh makes a link follow its upstream at once. If that fails, the link does so a moment later.
func (n *Network) refresh(ctx context.Context, l network.Link) {
	ctx, cancel := context.WithTimeout(ctx, refreshTime)
	defer cancel()
	if linker, ok := n.o.Linker.(refresher); ok {
		if err := linker.Refresh(ctx, l); err != nil {
			n.o.Log.Info("cannot refresh a link", "link", l.Name(), "err", err)
		}
	}
}

func (n *Network) Redirects(node string) (map[uint16]uint16, error) {
	ports := map[uint16]uint16{}
	for _, l := range n.o.Layout.AllLinks() {
		if l.From != node || l.HasClients() && n.dial[l] == "" {
			continue
		}
		listen, err := netip.ParseAddrPort(n.o.Layout.Upstream(l))
		proxy, proxyErr := netip.ParseAddrPort(n.dial[l])
		if err := errors.Join(err, proxyErr); err != nil {
			return nil, err
		}
		ports[listen.Port()] = proxy.Port()
	}
	return ports, nil
}
