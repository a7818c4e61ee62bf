package cluster

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/host/local"
	"whitewater/internal/cluster/proxy"
	"whitewater/internal/network"
	"whitewater/internal/network/dns"
	"whitewater/internal/network/lan"
	"whitewater/internal/network/relay"
	"whitewater/internal/system"
	"whitewater/pkg/bearer"
)

const proxyProgram = "chaosproxy"

type (
	// Link is an ordered pair of nodes. From calls To through it.
	Link = network.Link
	// LinkSpec is a link to be created.
	LinkSpec = proxy.LinkSpec
	// Switch carries the messages of nodes that have no ports.
	Switch = relay.Switch
)

// Proxy is the client of the fault proxy.
type Proxy interface {
	// CreateLinks creates links. It returns the address on which each link listens.
	CreateLinks(ctx context.Context, links []LinkSpec) (map[Link]string, error)
	// SetSource tells the proxy the process id of a node, by which it identifies the caller on a shared address.
	SetSource(ctx context.Context, node string, pid int) error
}

// wiring is the network between the nodes, and what was started for it.
type wiring struct {
	network.Network // nil until start has succeeded

	opts    *Options
	layout  network.Layout
	process *local.Process // of the proxy; nil: there is none
	url     string         // of its control API
	lan     *lan.LAN       // nil unless the nodes run on machines
	local   localWays
	names   *dns.Server // nil unless some nodes run in images
	zone    *zone       // likewise
	movable []string    // the nodes whose addresses may change
}

func layoutOf(o *Options, nodes []*Node) network.Layout {
	s := o.System
	y := network.Layout{Peer: s.Peer, Listen: map[string]map[string]string{}, Clients: o.Clients, Attachments: s.Attachments()}
	if !s.Network().Has(network.Sockets) || s.Network().Has(network.Packets) && s.Has(system.Services) { // faults also act between services without ports
		y.Peer = []string{""}
	}
	y.Shares = map[string]string{}
	names := system.NodeNames(s, max(s.Nodes, len(nodes)))
	for i, n := range nodes {
		y.Nodes, y.Listen[n.ID] = append(y.Nodes, n.ID), n.place.Listen
		stack := s.StackOf(i)
		if stack != i {
			y.Shares[n.ID] = names[stack]
		}
		if s.Of(i).HasImage() {
			y.Containers = append(y.Containers, names[stack])
		}
	}
	if s.Tests.SuiteService != "" {
		y.Containers = append(y.Containers, network.Clients)
	}
	return y
}

// Network returns the network between the nodes.
func (c *Cluster) Network() network.Network { return c.network.Network }

// Links returns the links between all nodes: one for every ordered pair and every peer port.
func (c *Cluster) Links() []Link { return c.network.layout.Links() }

// AllLinks returns the links between all nodes and, with Options.Clients, those of the clients.
func (c *Cluster) AllLinks() []Link { return c.network.layout.AllLinks() }

// LAN returns the network between the nodes' machines, or nil if they have none.
func (c *Cluster) LAN() *lan.LAN { return c.network.lan }

// start makes the network that the options ask for.
func (w *wiring) start(ctx context.Context, launcher *local.Launcher) error {
	if w.opts.Machines {
		switched, err := lan.Connect(w.layout, w.opts.Seed)
		if err == nil {
			w.Network, w.lan = switched, switched.LAN
		}
		if err == nil && w.opts.OnLAN != nil {
			w.opts.OnLAN(w.lan)
		}
		return err
	}
	if w.opts.Switch == nil || w.opts.Connect != nil {
		if err := w.startProxy(ctx, launcher); err != nil {
			return err
		}
	}
	if w.opts.Switch == nil {
		return w.linkProxy(ctx)
	}
	if w.Network = (relay.Network{Layout: w.layout, Switch: w.opts.Switch}); w.opts.Connect != nil {
		w.opts.Connect(w.url)
	}
	return nil
}

// linkProxy makes the links of the proxy the network.
func (w *wiring) linkProxy(ctx context.Context) error {
	token, err := bearer.ReadFile(w.opts.TokenFile)
	if err != nil {
		return err
	}
	links, err := proxy.New(ctx, proxy.Options{
		Layout: w.layout, URL: w.url, Control: proxy.Connect(w.url, token), Linker: w.opts.Connect(w.url),
		Listen: func(i int) string { return listenAddress(w.opts.Ports.Links, i) },
		Shared: w.opts.System.SharesAddress(), Protocol: w.opts.System.Protocol, Alive: w.proxyAlive, Log: w.opts.Logger,
	})
	if err == nil {
		w.Network = links
	}
	return err
}

func (w *wiring) proxyAlive() bool { return w.process != nil && !w.process.HasExited() }

// address returns where one node calls a peer port of another one; "" before the start.
func (w *wiring) address(from, to, port string) string {
	if w.Network == nil {
		return ""
	}
	return w.Address(w.layout.Link(from, to, port))
}

// redirects reports whether the calls of nodes must be redirected to reach the network.
func (w *wiring) redirects() bool {
	return w.opts.System.Redirect && w.Abilities().Has(network.Detours)
}

// setPower turns the machines of nodes off or on.
func (w *wiring) setPower(nodes []*Node, on bool) error {
	var errs []error
	for _, n := range nodes {
		errs = append(errs, w.SetPower(n.ID, on))
	}
	return errors.Join(errs...)
}

// close removes the network. The proxy ends with the other processes.
func (w *wiring) close() error {
	if w.Network == nil {
		return nil
	}
	if w.names != nil {
		return errors.Join(w.names.Close(), w.Close())
	}
	return w.Close()
}

func (w *wiring) startProxy(ctx context.Context, launcher *local.Launcher) error {
	ctx, cancel := context.WithTimeout(ctx, w.opts.ReadyTimeout)
	defer cancel()
	dir := filepath.Join(w.opts.Dir, "proxy")
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	command := w.opts.ProxyCommand
	if len(command) == 0 {
		program, err := filepath.Abs(filepath.Join(w.opts.Bin, proxyProgram))
		if err != nil {
			return err
		}
		command = []string{program}
	}
	p, err := local.StartProcess(launcher, host.Command{
		Name: proxyProgram, Dir: dir, Program: command[0],
		Args: slices.Concat(command[1:], []string{
			"--listen=" + listenAddress(w.opts.Ports.API, 0), "--seed=" + strconv.FormatUint(w.opts.Seed, 10), "--token-file=" + w.opts.TokenFile,
		}),
	})
	if err != nil {
		return err
	}
	w.process = p
	fields, err := p.AwaitReady(ctx)
	if err != nil {
		return err
	}
	if fields["api"] == "" {
		return fmt.Errorf("the ready line of chaosproxy has no api=HOST:PORT")
	}
	w.url = "http://" + fields["api"]
	return nil
}
