package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strings"
	"time"
)

// Link is an ordered pair of nodes. From calls To through it.
type Link struct {
	From, To string
	Port     string // name of the peer port of To; "": its first peer port
}

// Name returns the link's name in the proxy, as in "n1->n2" or "n1->n2 election".
func (l Link) Name() string { return strings.TrimSpace(l.From + "->" + l.To + " " + l.Port) }

// LinkSpec is a link to be created.
type LinkSpec struct {
	Link
	Listen   string // host:port; with port 0 the kernel chooses one
	Upstream string // host:port of the node that is called
	Shared   bool   // all links with the same upstream listen on one address
	Protocol string // protocol of the calls: msgpack-rpc, or "" for any other
}

// IsOwn reports whether a node calls itself through the link. No fault acts on such a link.
func (l Link) IsOwn() bool { return l.From == l.To }

// Proxy is the client of the fault proxy.
type Proxy interface {
	// CreateLinks creates links. It returns the address on which each link listens.
	CreateLinks(ctx context.Context, links []LinkSpec) (map[Link]string, error)
	// SetSource tells the proxy the process id of a node. The proxy needs it to identify the caller on a shared address. For a
	// further process of a node, "node" has a space and that process's name at its end.
	SetSource(ctx context.Context, node string, pid int) error
}

// refresher is a Proxy whose links listen only while their upstreams do.
type refresher interface {
	// Refresh returns once a link has caught up with its upstream.
	Refresh(ctx context.Context, l Link) error
}

// refreshTime is how long a node's call waits for the proxy to look at the port that is called.
const refreshTime = 5 * time.Second

// refresh makes a link follow its upstream at once. If that fails, the link does so a moment later.
func (w *network) refresh(ctx context.Context, l Link) {
	ctx, cancel := context.WithTimeout(ctx, refreshTime)
	defer cancel()
	if proxy, ok := w.proxy.(refresher); ok {
		if err := proxy.Refresh(ctx, l); err != nil {
			w.opts.Logger.Info("cannot refresh a link", "link", l.Name(), "err", err)
		}
	}
}

// opened lets calls reach a node that has just become ready.
func (w *network) opened(ctx context.Context, n *Node) {
	for l := range w.dial {
		if l.To == n.ID && l.From != "" {
			w.refresh(ctx, l)
		}
	}
}

// beforeCall returns what to do before a node with `redirect` connects to a port. A call through the proxy is then refused exactly if the
// port is closed at that moment, and a call past the proxy is noted.
func (w *network) beforeCall(from *Node) func(port uint16) {
	ports := w.ports()
	return func(number uint16) {
		switch to, ok := ports[number]; {
		case !ok || to.node == from.ID:
		case slices.Contains(w.opts.System.Peer, to.name):
			w.refresh(context.Background(), w.link(from.ID, to.node, to.name))
		default:
			w.direct.add(Bypass{From: from.ID, To: to.node, Number: number})
		}
	}
}

// ownLinks returns the links through which nodes call themselves. They need them where all callers share an address.
func (w *network) ownLinks() (all []Link) {
	if !w.opts.System.SharesAddress() {
		return nil
	}
	for _, port := range w.opts.System.Peer {
		for _, n := range w.nodes {
			all = append(all, w.link(n.ID, n.ID, port))
		}
	}
	return all
}

// Links returns the links between all nodes: one for every ordered pair and every peer port.
func (c *Cluster) Links() []Link { return c.network.links() }

func (w *network) links() []Link {
	var all []Link
	ports := w.opts.System.Peer
	if w.opts.System.IsSwitched() {
		ports = []string{""}
	}
	for _, port := range ports {
		for _, from := range w.nodes {
			for _, to := range w.nodes {
				if from != to {
					all = append(all, w.link(from.ID, to.ID, port))
				}
			}
		}
	}
	return all
}

// link returns the link through which one node calls a peer port of another one.
func (w *network) link(from, to, port string) Link {
	if port == w.opts.System.FirstPeer() {
		port = ""
	}
	return Link{from, to, port}
}

// redirects maps each peer port of the other nodes to the proxy port that the given node must call instead.
func (w *network) redirects(from *Node) (map[uint16]uint16, error) {
	ports := map[uint16]uint16{}
	for _, to := range w.nodes {
		for _, name := range w.opts.System.Peer {
			if to == from {
				continue
			}
			listen, err := netip.ParseAddrPort(to.place.Listen[name])
			proxy, proxyErr := netip.ParseAddrPort(w.dial[w.link(from.ID, to.ID, name)])
			if err := errors.Join(err, proxyErr); err != nil {
				return nil, err
			}
			ports[listen.Port()] = proxy.Port()
		}
	}
	return ports, nil
}

// createLinks creates the links through which nodes call each other.
func (w *network) createLinks(ctx context.Context) error {
	s := w.opts.System
	var specs []LinkSpec
	for i, l := range append(w.links(), w.ownLinks()...) {
		to := w.nodes[slices.IndexFunc(w.nodes, func(n *Node) bool { return n.ID == l.To })]
		specs = append(specs, LinkSpec{
			Link: l, Listen: listenAddress(w.opts.Ports.Links, i), Upstream: to.place.Listen[cmp.Or(l.Port, s.FirstPeer())],
			Shared: s.SharesAddress(), Protocol: s.Protocol,
		})
	}
	if len(specs) == 0 || s.IsSwitched() {
		return nil
	}
	var err error
	if w.dial, err = w.proxy.CreateLinks(ctx, specs); err != nil {
		return fmt.Errorf("create links: %w", err)
	}
	for l, address := range maps.Clone(w.dial) {
		w.dial[Link{To: l.To, Port: l.Port}] = address
	}
	return nil
}
