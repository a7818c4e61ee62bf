package cluster

import (
	"fmt"
	"net/netip"
	"strings"

	"whitewater/internal/cluster/host/container"
	"whitewater/internal/cluster/host/machine"
	"whitewater/internal/network"
	"whitewater/internal/network/lan"
	"whitewater/internal/system"
)

func subnets(s *system.System) lan.Subnets { return s.Attachments() }

// Addresses returns the addresses of the machines of the first members, for [machine.Settle].
func Addresses(s *system.System) (all []netip.Addr) {
	for i := range s.Nodes {
		all = append(all, firstAddress(s, i))
	}
	return all
}

// firstAddress returns the address at which the harness and the clients reach the i-th node throughout a run.
func firstAddress(s *system.System, i int) netip.Addr { return subnets(s).Address(s.StackOf(i)) }

// hostName returns that of the i-th node.
func hostName(s *system.System, i int) string { return s.HostNames(s.StackOf(i))[0] }

// dockersNames are the first lines of /etc/hosts under Docker.
const dockersNames = "127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n" +
	"fe00::0\tip6-localnet\nff00::0\tip6-mcastprefix\nff02::1\tip6-allnodes\nff02::2\tip6-allrouters\n"

// writeNames writes /etc/hosts and /etc/resolv.conf of the i-th node, if it is a container.
func (s *starter) writeNames(i int) error {
	h, ok := s.roster.nodes[i].host.(*container.Host)
	if !ok {
		return nil
	}
	hosts := ownNames(s.opts.System, s.network.lan.Subnets(), i)
	if !s.opts.System.Compose {
		hosts = allNames(s.opts.System, s.opts.System.StackOf(i))
	}
	return h.SetNames(hosts, resolverSettings())
}

// resolverSettings returns the text of /etc/resolv.conf.
func resolverSettings() string {
	return fmt.Sprintf("nameserver %s\noptions ndots:0\n", lan.NameServer().Addr())
}

// ownNames returns the /etc/hosts that Docker would give the i-th node. Only the name server knows the other nodes.
func ownNames(s *system.System, now lan.Subnets, i int) string {
	text, stack := dockersNames, s.StackOf(i)
	for _, entry := range s.Of(stack).ExtraHosts {
		if name, address, _ := strings.Cut(entry, "="); stack != i { // the host adds those of the node itself
			text += address + "\t" + name + "\n"
		}
	}
	names := hostName(s, i)
	if short, _, dotted := strings.Cut(names, "."); dotted {
		names += " " + short
	}
	for _, a := range now.Of(stack) {
		if line := a.Address.Addr().String() + "\t" + names + "\n"; !strings.Contains(text, "\n"+line) {
			text += line
		}
	}
	return text
}

// allNames returns an /etc/hosts with all names in the networks of the i-th node; "" if it is in all.
func allNames(s *system.System, i int) string {
	all := subnets(s)
	if i >= len(all) || len(all[i]) == 0 {
		return ""
	}
	text := machine.LoopbackNames + fmt.Sprintln(all.Address(s.Nodes), network.Clients)
	for other := range all {
		given, seen := s.Roles.Of(other).Networks, false
		for k, a := range all.Of(other) {
			if !network.Reaches(all[i], a) || s.StackOf(other) != other {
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
