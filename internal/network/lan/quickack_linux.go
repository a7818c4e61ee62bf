package lan

import (
	"errors"
	"net"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"
)

// hurry makes the kernel of this thread's namespace acknowledge at once, and reuse the ports of closed connections.
func hurry() error {
	_ = sysctl("ipv4/tcp_tw_reuse", "1") // read-only in some containers; it matters only beyond 28,000 connections in a true minute
	routes, err := netlink.RouteListFiltered(netlink.FAMILY_ALL, &netlink.Route{Table: unix.RT_TABLE_UNSPEC}, netlink.RT_FILTER_TABLE)
	for _, old := range routes {
		quick := old
		switch quick.QuickACK, quick.Flags = 1, 0; {
		case old.QuickACK != 0 || old.Type != unix.RTN_UNICAST && old.Type != unix.RTN_LOCAL:
		case old.Family == netlink.FAMILY_V4:
			err = errors.Join(err, netlink.RouteReplace(&quick))
		case old.Type == unix.RTN_LOCAL && old.Dst.IP.Equal(net.IPv6loopback): // only the kernel can make a route with its priority
			quick.Protocol = unix.RTPROT_STATIC
			err = errors.Join(err, netlink.RouteAdd(&quick), netlink.RouteDel(&old))
		}
	}
	return err
}
