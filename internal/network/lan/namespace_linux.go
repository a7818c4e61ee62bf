package lan

import (
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/netip"
	"os"
	"runtime"
	"strings"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"
)

const (
	nodeDevice   = "eth0"
	ownNamespace = "/proc/thread-self/ns/net"
)

// prepareHub configures the caller's namespace.
func prepareHub() error {
	links, err := netlink.LinkList()
	if err != nil {
		return err
	}
	for _, l := range links {
		if a := l.Attrs(); a.Flags&net.FlagUp != 0 && a.Flags&net.FlagLoopback == 0 {
			return fmt.Errorf("the network namespace already has the device %s: run in a new namespace", a.Name)
		}
	}
	lo, err := raiseLoopback()
	if err != nil {
		return err
	}
	if err := netlink.AddrReplace(lo, &netlink.Addr{IPNet: subnet(hubAddress(), 32)}); err != nil {
		return err
	}
	// A new namespace inherits this from the machine. With it the kernel would carry packets past every fault.
	return sysctl("ipv4/conf/default/forwarding", "0")
}

func raiseLoopback() (netlink.Link, error) {
	lo, err := netlink.LinkByName("lo")
	if err != nil {
		return nil, err
	}
	return lo, netlink.LinkSetUp(lo)
}

// sysctl sets a value of this thread's network namespace. It writes only if it must, because containers mount /proc/sys read-only.
func sysctl(name, value string) error {
	path := "/proc/sys/net/" + name
	if now, err := os.ReadFile(path); err != nil || strings.TrimSpace(string(now)) == value {
		return err
	}
	return os.WriteFile(path, []byte(value), 0)
}

func subnet(a netip.Addr, bits int) *net.IPNet {
	return &net.IPNet{IP: a.AsSlice(), Mask: net.CIDRMask(bits, 32)}
}

// newNamespace makes the namespace of the i-th node, and the veth pair that leads to it. "device" names the caller's end.
func newNamespace(s Subnets, i int, device string) (namespace *os.File, err error) {
	err = elsewhere(func(hub *os.File) error {
		if err := unix.Unshare(unix.CLONE_NEWNET); err != nil {
			return fmt.Errorf("make a network namespace: %w", err)
		}
		if err := configureNode(s, i, device, hub); err != nil {
			return err
		}
		namespace, err = os.Open(ownNamespace)
		return err
	})
	return namespace, err
}

// elsewhere runs f on a thread that may leave its network namespace, and then brings the thread back.
func elsewhere(f func(home *os.File) error) error {
	done := make(chan error)
	go func() {
		runtime.LockOSThread()
		home, err := os.Open(ownNamespace)
		if err == nil {
			err = f(home)
			if unix.Setns(int(home.Fd()), unix.CLONE_NEWNET) == nil { // otherwise the thread ends with this goroutine
				runtime.UnlockOSThread()
			}
			err = errors.Join(err, home.Close())
		}
		done <- err
	}()
	return <-done
}

// enter runs f on a thread in a network namespace.
func enter(namespace *os.File, f func() error) error {
	return elsewhere(func(*os.File) error {
		if err := unix.Setns(int(namespace.Fd()), unix.CLONE_NEWNET); err != nil {
			return fmt.Errorf("enter a network namespace: %w", err)
		}
		return f()
	})
}

// configureNode runs in the node's namespace.
func configureNode(s Subnets, i int, device string, hub *os.File) error {
	if _, err := raiseLoopback(); err != nil {
		return err
	}
	veth := newPair(nodeDevice, device, hardwareAddress(i))
	veth.PeerNamespace = netlink.NsFd(hub.Fd())
	if err := netlink.LinkAdd(veth); err != nil {
		return fmt.Errorf("make a veth pair (the kernel needs the module veth): %w", err)
	}
	return assign(s, i, veth)
}

// newPair describes a veth pair. Without ARP a device sends to its own hardware address. So both ends have the same one, and the switch
// rewrites it.
func newPair(name, peer string, mac net.HardwareAddr) *netlink.Veth {
	attrs := netlink.NewLinkAttrs()
	attrs.Name, attrs.MTU, attrs.HardwareAddr = name, mtu, mac
	attrs.GSOMaxSegs = 1 // no packet is larger than the MTU
	veth := netlink.NewVeth(attrs)
	veth.PeerName, veth.PeerHardwareAddr = peer, mac
	return veth
}

// assign gives the device of the i-th node its addresses and routes. It runs in the node's namespace.
func assign(s Subnets, i int, device netlink.Link) error {
	for _, a := range s.Of(i) {
		if err := netlink.AddrReplace(device, &netlink.Addr{IPNet: subnet(a.Address.Addr(), a.Address.Bits())}); err != nil {
			return err
		}
	}
	routes := []*net.IPNet{subnet(netip.AddrFrom4([4]byte{224}), 4), subnet(netip.AddrFrom4([4]byte{255, 255, 255, 255}), 32)}
	for _, other := range s.foreign(i) {
		routes = append(routes, subnet(other.Addr(), other.Bits()))
	}
	return raise(device, routes...)
}

// raiseHubSide raises the caller's end of a veth pair.
func raiseHubSide(device string) (netlink.Link, error) {
	link, err := netlink.LinkByName(device)
	if err != nil {
		return nil, err
	}
	return link, raise(link)
}

// attract routes the caller's packets for the i-th node through this port. An earlier port loses them in the same step.
func (p *port) attract(s Subnets, i int) error {
	err := enter(p.namespace, func() error {
		// The node's end sends nothing until the kernel has noticed its carrier. Asking for the device makes the kernel look at once.
		_, err := netlink.LinkByName(nodeDevice)
		return err
	})
	for _, a := range s.Of(i) {
		err = errors.Join(err, routeThrough(p.link, a.Address.Addr()))
	}
	return err
}

// routeThrough sends the caller's packets for an address through a device.
func routeThrough(device netlink.Link, to netip.Addr) error {
	return netlink.RouteReplace(&netlink.Route{LinkIndex: device.Attrs().Index, Dst: subnet(to, 32), Src: hubAddress().AsSlice(), Scope: netlink.SCOPE_LINK})
}

// raise sets a device up, without ARP and IPv6, and routes networks through it.
func raise(link netlink.Link, networks ...*net.IPNet) error {
	// Where IPv6 cannot be turned off, the link-local address that remains leads to no other node.
	err := sysctl("ipv6/conf/"+link.Attrs().Name+"/disable_ipv6", "1")
	if err != nil && !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, unix.EROFS) {
		return err
	}
	if err := errors.Join(netlink.LinkSetARPOff(link), netlink.LinkSetUp(link)); err != nil {
		return err
	}
	for _, to := range networks {
		if err := netlink.RouteAdd(&netlink.Route{LinkIndex: link.Attrs().Index, Dst: to, Scope: netlink.SCOPE_LINK}); err != nil {
			return fmt.Errorf("add a route to %s: %w", to, err)
		}
	}
	return nil
}
