package lan

import (
	"errors"
	"net"
	"net/netip"
	"slices"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"
)

// routeContainer adds a default route, and leads the name server's address to the caller's namespace. A socket in the node's own namespace
// would keep its programs from listening on port 53.
func (p *port) routeContainer(gateway netip.Addr) error {
	allowLoopback := func(device string) error { return sysctl("ipv4/conf/"+device+"/route_localnet", "1") }
	return errors.Join(allowLoopback(p.link.Attrs().Name), p.onDevice(func(device netlink.Link) error {
		index := device.Attrs().Index
		return errors.Join(
			allowLoopback(nodeDevice),
			netlink.RouteReplace(&netlink.Route{LinkIndex: index, Dst: subnet(NameServer().Addr(), 32), Scope: netlink.SCOPE_LINK, Table: unix.RT_TABLE_LOCAL}),
			netlink.RouteReplace(&netlink.Route{LinkIndex: index, Gw: gateway.AsSlice()}),
		)
	}))
}

// onDevice calls f in the node's namespace.
func (p *port) onDevice(f func(netlink.Link) error) error {
	return enter(p.namespace, func() error {
		device, err := netlink.LinkByName(nodeDevice)
		if err != nil {
			return err
		}
		return f(device)
	})
}

// readdress replaces the addresses of the i-th node. The kernel drops its routes with the last one.
func (p *port) readdress(s Subnets, i int) error {
	err := p.onDevice(func(device netlink.Link) error {
		old, err := netlink.AddrList(device, netlink.FAMILY_V4)
		for _, a := range slices.Backward(old) { // the first in a subnet may take the others with it
			err = errors.Join(err, netlink.AddrDel(device, &a))
		}
		return errors.Join(err, assign(s, i, device))
	})
	return errors.Join(err, p.attract(s, i))
}

// The ends of the veth pair that leads from the caller's namespace to the switch. Both are in that namespace.
const hubDevice, hubPortDevice = "hub", "hub-port"

func newHubPort() (*port, error) {
	p := &port{address: append(net.HardwareAddr{2, 0}, hubAddress().AsSlice()...)}
	veth := newPair(hubDevice, hubPortDevice, p.address)
	err := netlink.LinkAdd(veth)
	if err != nil {
		return nil, err
	}
	if p.link, err = raiseHubSide(hubPortDevice); err == nil {
		err = errors.Join(raise(veth), p.open())
	}
	if err == nil {
		_, err = netlink.LinkByName(hubPortDevice) // see attract
	}
	if err != nil {
		return nil, errors.Join(err, p.close())
	}
	return p, nil
}

// routeToSwitch sends the caller's packets for these addresses to the port of newHubPort.
func routeToSwitch(addresses []netip.Addr) error {
	device, err := netlink.LinkByName(hubDevice)
	for i := 0; i < len(addresses) && err == nil; i++ {
		err = routeThrough(device, addresses[i])
	}
	return err
}
