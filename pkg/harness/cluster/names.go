package cluster

import (
	"fmt"
	"net/netip"
	"strings"

	"whitewater/internal/host/machine"
	"whitewater/internal/network"
	"whitewater/internal/network/lan"
	"whitewater/pkg/harness/system"
)

func subnets(s *system.System) lan.Subnets { return s.Attachments() }

// Addresses returns the addresses of the machines of the first members, for [machine.Settle].
func Addresses(s *system.System) (all []netip.Addr) {
	for i := range s.Nodes {
		all = append(all, subnets(s).Address(i))
	}
	return all
}

// hostsFile returns the /etc/hosts of the i-th node, which knows only the names in its own networks; "" if it is in all.
func hostsFile(s *system.System, i int) string {
	all := subnets(s)
	if i >= len(all) || len(all[i]) == 0 {
		return ""
	}
	text := machine.LoopbackNames + fmt.Sprintln(all.Address(s.Nodes), network.Clients)
	for other := range all {
		given, seen := s.Roles.Of(other).Networks, false
		for k, a := range all.Of(other) {
			if !network.Reaches(all[i], a) {
				continue
			}
			names := s.HostNames(other)
			if seen { // the other names have an address already
				names = given[k].Aliases
			} else if len(given) > 0 {
				names = s.NamesIn(other, given[k])
			}
			if seen = true; len(names) > 0 {
				text += fmt.Sprintln(a.Address.Addr(), strings.Join(names, " "))
			}
		}
	}
	return text
}
