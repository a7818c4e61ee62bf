package cluster

import (
	"net"
	"os"

	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/host/local"
	"whitewater/internal/cluster/host/machine"
	"whitewater/internal/network"
	"whitewater/internal/network/lan"
	"whitewater/internal/system"
)

// SeenByClients returns the cluster as placeholders see it now, with the addresses that clients must call. It may be called from any
// goroutine.
func (c *Cluster) SeenByClients() system.Cluster {
	d, entrance := c.starter.described(), c.network.Entrance()
	for i, node := range d.Nodes {
		d.Nodes[i].Listen = map[string]string{}
		// A command that runs in a service notices a new address, so it gets the name.
		byName := c.opts.Readdress && c.CanReaddress(node.Name) && len(c.opts.System.Tests.Services) > 0
		if byName {
			d.Nodes[i].Host = node.Name
		}
		for port, address := range node.Listen {
			d.Nodes[i].Listen[port] = entrance.Rewrite(address)
			if _, number, err := net.SplitHostPort(address); err == nil && byName {
				d.Nodes[i].Listen[port] = net.JoinHostPort(node.Name, number)
			}
		}
	}
	return d
}

// NewClientHost returns a host for programs that call the nodes: the machine of the clients, if they have one. "dir" is the absolute path
// of its files. The caller must close it before the cluster.
func (c *Cluster) NewClientHost(dir string) (host.Host, error) {
	sys := &system.System{Path: c.opts.System.Path} // it has no ports, and its programs run as the harness's user
	sys.SetHere(c.opts.System.Here("${here}"))
	sys.UseTests(c.opts.System.TestsFolder())
	config := local.Config{
		Programs: local.Programs{System: sys, Bin: c.opts.Bin, OffersBin: true}, Launcher: c.starter.launcher, Logger: c.opts.Logger,
		Place: system.Place{Name: network.Clients, Dir: dir}, Flat: true,
	}
	if !c.opts.Machines || !c.opts.Clients {
		return local.New(config)
	}
	h, err := machine.NewHost(config, network.Clients, lan.Address(len(c.nodes)), func() *os.File { return c.network.lan.Namespace(network.Clients) })
	if err != nil || c.starter.skipper == nil {
		return h, err
	}
	return c.starter.shareSkips(h)
}
