package compose

import (
	"cmp"
	"net/netip"
	"regexp"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"whitewater/internal/system"
)

// setNames sets the names that lead to a service in all its networks.
func (r *reader) setNames(role *system.Role, s types.ServiceConfig) {
	if role.Hostname = s.Hostname; r.names[s.Name] != s.Name {
		role.Hostname, role.Aliases = cmp.Or(s.Hostname, s.Name), []string{s.Name}
	}
	if role.ContainerName = cmp.Or(s.ContainerName, r.Name+"-"+s.Name); s.ContainerName == "" && s.GetScale() == 1 {
		role.ContainerName += "-1"
	}
	for _, other := range r.ServiceNames() {
		for _, link := range r.Services[other].Links {
			if alias, ok := strings.CutPrefix(link, s.Name+":"); ok {
				role.Aliases = append(role.Aliases, alias)
			}
		}
	}
}

func (r *reader) extraHosts(s types.ServiceConfig) (all []string) {
	for _, entry := range slices.Sorted(slices.Values(s.ExtraHosts.AsList("="))) {
		if strings.HasSuffix(entry, "=host-gateway") {
			r.ignore(s.Name, "extra_hosts: "+entry)
		} else {
			all = append(all, entry)
		}
	}
	return all
}

// checkNetworks names what the switch does not offer.
func (r *reader) checkNetworks() {
	for name, n := range r.Networks {
		key := "networks." + name
		if cmp.Or(n.Driver, "bridge") != "bridge" {
			r.ignore("", key+".driver: "+n.Driver)
		}
		if cmp.Or(n.Ipam.Driver, "default") != "default" {
			r.ignore("", key+".ipam.driver: "+n.Ipam.Driver)
		}
		for _, pool := range n.Ipam.Config {
			if subnet, err := netip.ParsePrefix(pool.Subnet); err != nil {
				r.refuse("", key+".ipam.config.subnet: "+pool.Subnet, "write one such as 172.20.0.0/24")
			} else if !subnet.Addr().Is4() {
				r.ignore("", key+".ipam.config.subnet: "+pool.Subnet)
			}
		}
	}
}

// takenAddresses returns the fixed addresses and those of the gateways.
func (r *reader) takenAddresses() map[netip.Addr]bool {
	taken := map[netip.Addr]bool{}
	for name, n := range r.Networks {
		for _, pool := range n.Ipam.Config {
			subnet, _ := netip.ParsePrefix(pool.Subnet) // see checkNetworks
			gateway, _ := netip.ParseAddr(pool.Gateway) // optional
			taken[cmp.Or(gateway, subnet.Masked().Addr().Next())] = true
		}
		for _, s := range r.Services {
			if own := s.Networks[name]; own != nil {
				fixed, _ := netip.ParseAddr(own.Ipv4Address) // optional
				taken[fixed] = true
			}
		}
	}
	return taken
}

// networks returns those of a service. One with a fixed address comes first, because the program may listen only there.
func (r *reader) networks(s types.ServiceConfig, taken map[netip.Addr]bool) []system.Attachment {
	switch s.NetworkMode {
	case "":
	case "none":
		return []system.Attachment{{Name: "only " + s.Name}}
	case "bridge", "default":
		return []system.Attachment{{Name: "bridge"}}
	default:
		if owner := r.stackOf(s); owner != "" {
			return []system.Attachment{{Service: r.names[owner]}}
		}
		r.refuse(s.Name, "network_mode: "+s.NetworkMode, "remove it and call services by their names, or leave the service out with --without")
	}
	var fixed, others []system.Attachment
	for _, name := range s.NetworksByPriority() {
		own, pools := cmp.Or(s.Networks[name], &types.ServiceNetworkConfig{}), r.Networks[name].Ipam.Config
		a := system.Attachment{Name: name, Aliases: own.Aliases}
		if full := r.Networks[name].Name; full != plainName(r.Name)+"_"+name && domain.MatchString(full) {
			a.Domain = full
		}
		if own.Ipv4Address == "" {
			a.Addresses = freeAddresses(pools, s.GetScale(), taken)
			a.Dynamic = len(a.Addresses) > 0
			others = append(others, a)
			continue
		}
		address, _ := netip.ParseAddr(own.Ipv4Address) // no subnet contains a wrong one
		if len(pools) == 0 {                           // an external network
			pools = []*types.IPAMPool{{Subnet: own.Ipv4Address + "/24"}}
		}
		for _, pool := range pools {
			if subnet, err := netip.ParsePrefix(pool.Subnet); err == nil && subnet.Contains(address) {
				a.Addresses = []string{netip.PrefixFrom(address, subnet.Bits()).String()}
			}
		}
		if fixed = append(fixed, a); a.Addresses == nil {
			r.refusals.add("ipv4_address: "+own.Ipv4Address+" is in no subnet of the network "+name+": correct one of them", s.Name)
		}
	}
	return append(fixed, others...)
}

// domain matches the names of networks that can be part of a host's name.
var domain = regexp.MustCompile(`^[\w.-]{1,253}$`)

// stackOf follows network_mode to the service that has a network stack of its own; "" if that leads out of the project, or in a circle.
func (r *reader) stackOf(s types.ServiceConfig) string {
	names := r.ServiceNames()
	for range names {
		i := slices.IndexFunc(names, func(name string) bool {
			return s.NetworkMode == types.ServicePrefix+name || s.NetworkMode == types.ContainerPrefix+cmp.Or(r.Services[name].ContainerName, r.Name+"-"+name+"-1")
		})
		if i < 0 {
			break
		}
		if s = r.Services[names[i]]; !strings.Contains(s.NetworkMode, ":") {
			return s.Name
		}
	}
	return ""
}

// freeAddresses takes up to "count" addresses from the pools of a network.
func freeAddresses(pools []*types.IPAMPool, count int, taken map[netip.Addr]bool) (all []string) {
	for _, pool := range pools {
		subnet, _ := netip.ParsePrefix(pool.Subnet) // see checkNetworks
		part, _ := netip.ParsePrefix(pool.IPRange)  // optional
		part = cmp.Or(part, subnet).Masked()
		for a := part.Addr().Next(); len(all) < count && a.Is4() && part.Contains(a) && subnet.Contains(a.Next()); a = a.Next() {
			if !taken[a] {
				taken[a], all = true, append(all, netip.PrefixFrom(a, subnet.Bits()).String())
			}
		}
	}
	return all
}
