package lan

import (
	"errors"
	"fmt"
	"net/netip"
	"slices"

	"whitewater/internal/network"
)

// Readdress gives other addresses to nodes that do not run. Those in the same networks trade theirs, and any other gets unused ones. If a
// subnet has none, the node keeps its address there.
//
// No node ever gets the first address of another, because the caller and the clients still use that. So only nodes that have been
// readdressed before can trade.
func (l *LAN) Readdress(nodes []string) error {
	var moving []int
	for _, node := range nodes {
		if moving = append(moving, slices.Index(l.nodes, node)); slices.Contains(moving, -1) {
			return fmt.Errorf("readdress %q: the network has no such node", node)
		}
	}
	if err := l.plugHub(); err != nil {
		return fmt.Errorf("prepare the network for new addresses: %w", err)
	}
	l.mu.Lock()
	old, next := l.subnets, l.renumbered(moving)
	var vacated []netip.Addr
	for _, i := range moving {
		for k, a := range old.Of(i) {
			if delete(l.vacated, next.Of(i)[k].Address.Addr()); next.Holder(a.Address.Addr(), len(l.nodes)) < 0 {
				l.vacated[a.Address.Addr()], vacated = true, append(vacated, a.Address.Addr())
			}
		}
	}
	l.subnets = next
	l.mu.Unlock()
	err := routeToSwitch(vacated)
	for _, i := range moving {
		err = errors.Join(err, l.ports[i].readdress(next, i), l.routeContainer(l.ports[i], next, i))
	}
	return err
}

// plugHub gives the caller a port at the switch, unless it has one.
func (l *LAN) plugHub() error {
	if l.hub != nil {
		return nil
	}
	p, err := newHubPort()
	if err != nil {
		return err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.hub = p
	p.startReading(l.receiveFromHub)
	return nil
}

// renumbered returns the attachments after some nodes have moved. The caller holds mu.
func (l *LAN) renumbered(moving []int) Subnets {
	next := make(Subnets, len(l.nodes))
	copy(next, l.subnets)
	for at, i := range moving {
		others := slices.Concat(moving[at+1:], moving[:at])
		if k := slices.IndexFunc(others, func(other int) bool { return l.canTrade(i, other) }); k >= 0 {
			next[i] = l.subnets.Of(others[k])
			continue
		}
		next[i] = l.subnets.Of(i)
		instead := map[netip.Prefix]netip.Prefix{} // a node has one address in all networks without a subnet
		for k, a := range next[i] {
			if !instead[a.Address].IsValid() {
				instead[a.Address] = l.unused(a.Address, next)
			}
			next[i][k].Address = instead[a.Address]
		}
	}
	return next
}

// canTrade reports whether two nodes are in the same networks, and neither has one of its first addresses.
func (l *LAN) canTrade(i, other int) bool {
	isFirst := func(a network.Attachment) bool { return l.first.Holder(a.Address.Addr(), len(l.nodes)) >= 0 }
	return slices.EqualFunc(l.subnets.Of(i), l.subnets.Of(other), func(a, b network.Attachment) bool {
		return a.Network == b.Network && a.Address.Masked() == b.Address.Masked() && !isFirst(a) && !isFirst(b)
	})
}

// unused returns the next address in a subnet that no node had at first, has now, or is about to get. Without one, it returns "after".
func (l *LAN) unused(after netip.Prefix, next Subnets) netip.Prefix {
	lowest := after.Masked().Addr().Next().Next() // after that of the gateway
	if after.Masked() == network.UsualSubnet() {
		lowest = Address(0)
	}
	for _, a := range []netip.Addr{after.Addr().Next(), lowest} {
		for ; after.Contains(a.Next()); a = a.Next() {
			taken := slices.ContainsFunc([]Subnets{l.first, l.subnets, next}, func(s Subnets) bool { return s.Holder(a, len(l.nodes)) >= 0 })
			if !taken && a.As4()[3] != 255 { // see frame.toAll
				return netip.PrefixFrom(a, after.Bits())
			}
		}
	}
	return after
}
