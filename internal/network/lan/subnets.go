package lan

import (
	"cmp"
	"net/netip"
	"slices"

	"whitewater/internal/network"
)

// Subnets has the attachments of the first machines. All addresses of a machine are on its one device, so a fault acts on all of them.
type Subnets [][]network.Attachment

func (s Subnets) given(i int) []network.Attachment {
	if i < len(s) {
		return s[i]
	}
	return nil
}

// Of returns the attachments of the i-th machine: at least one, and each with an address.
func (s Subnets) Of(i int) []network.Attachment {
	all := slices.Clone(s.given(i))
	if len(all) == 0 {
		all = []network.Attachment{{}}
	}
	for k := range all {
		all[k].Address = cmp.Or(all[k].Address, netip.PrefixFrom(Address(i), network.UsualSubnet().Bits()))
	}
	return all
}

// Address returns the address at which the harness and the clients call the i-th machine.
func (s Subnets) Address(i int) netip.Addr { return s.Of(i)[0].Address.Addr() }

// delivers reports whether the switch passes a frame from one machine to another.
func (s Subnets) delivers(from, to int, f frame) bool {
	if len(s.given(to)) == 0 {
		return f.toAll() || f.destination() == Address(to)
	}
	return slices.ContainsFunc(s[to], func(a network.Attachment) bool {
		return (f.toAll() || f.destination() == cmp.Or(a.Address.Addr(), Address(to))) && network.Reaches(s.given(from), a)
	})
}

// foreign returns the subnets in which the i-th machine has no address, and to which it therefore needs a route.
func (s Subnets) foreign(i int) (all []netip.Prefix) {
	for _, a := range append(slices.Concat(s...), network.Attachment{Address: network.UsualSubnet()}) {
		subnet := a.Address.Masked()
		isOwn := func(own network.Attachment) bool { return own.Address.Masked() == subnet }
		if subnet.IsValid() && !slices.Contains(all, subnet) && !slices.ContainsFunc(s.Of(i), isOwn) {
			all = append(all, subnet)
		}
	}
	return all
}

// contain reports whether an address is in one of the subnets.
func (s Subnets) contain(address netip.Addr) bool {
	has := func(a network.Attachment) bool { return a.Address.Contains(address) }
	return network.UsualSubnet().Contains(address) || slices.ContainsFunc(s, func(own []network.Attachment) bool { return slices.ContainsFunc(own, has) })
}

// Holder returns which of so many machines has an address; -1 if none has it.
func (s Subnets) Holder(address netip.Addr, machines int) int {
	for i := range machines {
		if slices.ContainsFunc(s.Of(i), func(a network.Attachment) bool { return a.Address.Addr() == address }) {
			return i
		}
	}
	return -1
}

// gateway returns the next hop of the i-th machine's default route: the first address of its subnet, unless a machine has that.
func (s Subnets) gateway(i int) netip.Addr {
	own := s.Of(i)[0].Address
	if first := own.Masked().Addr().Next(); own.Contains(first) && s.Holder(first, len(s)) < 0 {
		return first
	}
	return hubAddress()
}
