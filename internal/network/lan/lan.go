package lan

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"slices"
	"sync"
	"sync/atomic"

	"whitewater/internal/network"
	"whitewater/internal/network/request/trap"
	"whitewater/internal/network/request/watch"
)

// MaxNodes is the number of nodes that fit into the subnet.
const MaxNodes = 240

const firstHost = 11 // so n1 is 10.77.0.11

func host(last byte) netip.Addr { return netip.AddrFrom4([4]byte{10, 77, 0, last}) }

// Address returns the usual address of the i-th node, from 0.
func Address(i int) netip.Addr { return host(byte(firstHost + i)) }

// hardwareAddress returns the Ethernet address of the i-th node: a locally administered prefix, and its IP address.
func hardwareAddress(i int) net.HardwareAddr { return append([]byte{2, 0}, Address(i).AsSlice()...) }

// hubAddress returns the address from which the caller's namespace calls the nodes.
func hubAddress() netip.Addr { return host(1) }

// NameServer returns the address at which containers find the name server. It must listen there in the caller's namespace.
func NameServer() netip.AddrPort { return netip.MustParseAddrPort("127.0.0.11:53") }

// LAN is a network of nodes. Its methods may be called from any goroutine, but calls of Close, Reboot and Readdress must not
// overlap with calls of the other two.
type LAN struct {
	nodes      []string
	first      Subnets           // before any Readdress
	shares     map[string]string // see [network.Layout]
	containers []string          // likewise
	seed       uint64
	retired    sync.WaitGroup // closes the ports that Reboot has replaced
	close      func() error
	trap       trap.Trap
	runs       atomic.Pointer[func(node string) bool] // see SilenceAbsent

	mu      sync.Mutex // guards the rest, and is held while a packet is written, so that none passes after a cut has begun
	ports   []*port
	subnets Subnets              // Readdress replaces it, and never changes it
	vacated map[netip.Addr]bool  // addresses that a node once had, and none has now
	hub     *port                // for the caller's packets to those; nil until there are some
	off     map[string]bool      // nodes without power
	absent  map[int]waitingCalls // containers in which nothing runs
	boots   int                  // calls of Reboot
	lost    uint64               // packets that replaced ports have dropped
	failed  error                // from closing those ports
	flows   flows
	lanes   map[route]*lane
	hits    map[string]uint64
	watcher *watch.Watcher   // nil: none
	grips   map[flow]grip    // by both directions
	splices map[flow]*splice // by the direction of the requests
	flights map[flow]flight  // nil: see TrackFlights
	orphans map[flow]bool    // their receiver has lost power
	called  map[string]bool  // see TakeCalled
	closed  bool
}

// New makes a namespace for each node and starts the switch. The seed decides which packets a fault hits.
//
// It configures the caller's network namespace, which must have no other network. It needs CAP_NET_ADMIN and CAP_NET_RAW there, and
// CAP_SYS_ADMIN in the caller's user namespace.
func New(nodes []string, seed uint64, subnets ...[]network.Attachment) (*LAN, error) {
	if len(nodes) > MaxNodes {
		return nil, fmt.Errorf("%d nodes do not fit into one network: use at most %d", len(nodes), MaxNodes)
	}
	if err := prepareHub(); err != nil {
		return nil, fmt.Errorf("prepare the network: %w", err)
	}
	l := &LAN{
		nodes: nodes, first: subnets, subnets: subnets, seed: seed, absent: map[int]waitingCalls{}, grips: map[flow]grip{},
		splices: map[flow]*splice{}, called: map[string]bool{},
		lanes: map[route]*lane{}, hits: map[string]uint64{}, vacated: map[netip.Addr]bool{}, off: map[string]bool{},
	}
	l.close = sync.OnceValue(l.unplug)
	for i, node := range nodes {
		p, err := plug(l.subnets, i, 0)
		if err != nil {
			return nil, errors.Join(fmt.Errorf("connect %s to the network: %w", node, err), l.Close())
		}
		l.ports = append(l.ports, p)
	}
	for i, p := range l.ports {
		p.startReading(func(f frame) { l.receive(i, f) })
	}
	return l, nil
}

// Namespace returns the network namespace of a node, or nil if there is no such node. Reboot and Close close the file.
func (l *LAN) Namespace(node string) *os.File {
	l.mu.Lock()
	defer l.mu.Unlock()
	if i := slices.Index(l.nodes, l.Stack(node)); i >= 0 {
		return l.ports[i].namespace
	}
	return nil
}

// Stack returns the node whose network stack a node uses. That is usually the node itself.
func (l *LAN) Stack(node string) string { return cmp.Or(l.shares[node], node) }

// Subnets returns the attachments that the nodes have now. The caller must not change them.
func (l *LAN) Subnets() Subnets {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.subnets
}

// routeContainer gives the i-th node the further routes of a container, if it is one.
func (l *LAN) routeContainer(p *port, s Subnets, i int) error {
	if !slices.Contains(l.containers, l.nodes[i]) {
		return nil
	}
	return p.routeContainer(s.gateway(i))
}

// allPorts returns those of the nodes, and that of the caller if it has one.
func (l *LAN) allPorts() []*port {
	if l.hub == nil {
		return l.ports
	}
	return append(slices.Clip(l.ports), l.hub)
}

// Dropped returns the number of packets that were lost without a fault, because the switch could not keep up.
func (l *LAN) Dropped() uint64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	n := l.lost
	for _, p := range l.allPorts() {
		n += p.drops()
	}
	return n
}

// Close stops the switch and removes the network. It may be called more than once.
func (l *LAN) Close() error { return l.close() }

func (l *LAN) unplug() error {
	errs := make([]error, len(l.allPorts()))
	for _, p := range l.allPorts() {
		p.stopReading()
	}
	l.retired.Wait()
	l.mu.Lock()
	l.closed = true
	l.mu.Unlock()
	var all sync.WaitGroup // each step waits for the kernel's RCU grace period
	for i, p := range l.allPorts() {
		all.Go(func() { errs[i] = p.close() })
	}
	all.Wait()
	return errors.Join(append(errs, l.failed)...)
}
