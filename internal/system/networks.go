package system

import (
	"net/netip"
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/base/plural"
	"whitewater/internal/base/yamlfile"
	"whitewater/internal/network"
)

// Attachment connects the nodes of a service to a network.
type Attachment struct {
	Name      string         `yaml:"name"`      // of the network
	Addresses yamlfile.Words `yaml:"addresses"` // one for each node, such as 172.20.0.5/24; default: the harness chooses
	Aliases   yamlfile.Words `yaml:"aliases"`   // further names of the service in this network

	Dynamic bool   `yaml:"dynamic"` // the Addresses are only the first ones, and a fault may change them
	Domain  string `yaml:"domain"`  // what may follow a name and a dot in a look-up; default: as Compose calls the network
	Service string `yaml:"service"` // in place of all other keys: the nodes use the network stack of that service's first node
}

// StackOf returns the position of the node whose network stack the i-th node uses. That is usually i.
func (s *System) StackOf(i int) int {
	if given := s.Roles.Of(i).Networks; len(given) > 0 && given[0].Service != "" {
		return named(s, given[0].Service)
	}
	return i
}

// SharesStack reports whether the i-th node and another one use the same network stack.
func (s *System) SharesStack(i int) bool {
	for other := range s.Nodes {
		if other != i && s.StackOf(other) == s.StackOf(i) {
			return true
		}
	}
	return false
}

// Attachments returns those of each node.
func (s *System) Attachments() [][]network.Attachment {
	all := make([][]network.Attachment, s.Nodes)
	for i := range all {
		role := s.Roles.Of(i)
		for _, given := range role.Networks {
			a := network.Attachment{Network: given.Name}
			if k := i - named(s, role.Name); k < len(given.Addresses) {
				a.Address, _ = netip.ParsePrefix(given.Addresses[k]) // validateNetworks has checked it
			}
			all[i] = append(all[i], a)
		}
	}
	return all
}

// anyName matches what can stand in /etc/hosts.
var anyName = regexp.MustCompile(`^[\w.-]{1,253}$`)

// validateNetworks checks the role at a position among all.
func (r Role) validateNetworks(role yamlfile.Value, all Roles, position int) {
	if r.ContainerName != "" && !anyName.MatchString(r.ContainerName) {
		role.At("container_name").Wrong("%q: write a name of letters, digits, dashes and dots", r.ContainerName)
	}
	var taken []netip.Addr
	for _, other := range all[:position] {
		for _, a := range other.Networks {
			for _, text := range a.Addresses {
				address, _ := netip.ParsePrefix(text) // its own role reports that
				taken = append(taken, address.Addr())
			}
		}
	}
	for i, a := range r.Networks {
		v := role.At("networks", i)
		if a.Service != "" {
			r.validateSharing(v, a, all)
		} else if a.Name == "" {
			v.Wrong("missing: write the name of the network, as in {name: back}")
		}
		if n := len(a.Addresses); n > 0 && n != r.Size() {
			v.Wrong("the service has %s, and addresses for %d: give each its own, or none", plural.Count(r.Size(), "node"), n)
		}
		if a.Domain != "" && !anyName.MatchString(a.Domain) {
			v.At("domain").Wrong("%q: write a name of letters, digits, dashes and dots", a.Domain)
		}
		for _, alias := range a.Aliases {
			if !anyName.MatchString(alias) {
				v.At("aliases").Wrong("%q: write a name of letters, digits, dashes and dots", alias)
			}
		}
		for _, text := range a.Addresses {
			address, _ := netip.ParsePrefix(text) // the zero value is not of IPv4
			switch ip := address.Addr(); {
			case !ip.Is4() || !ip.IsGlobalUnicast() || address.Bits() == 0:
				v.Wrong("%q: write an IPv4 address with the length of its subnet, such as 172.20.0.5/24", text)
			case network.UsualSubnet().Contains(ip):
				v.Wrong("%s: the harness itself uses %s: choose another subnet", ip, network.UsualSubnet())
			case slices.Contains(taken, ip):
				v.Wrong("%s is given twice: choose another address", ip)
			}
			taken = append(taken, address.Addr())
		}
	}
}

func (r Role) validateSharing(v yamlfile.Value, a Attachment, all Roles) {
	switch other := all.Named(a.Service); {
	case other.Name == "":
		v.At("service").Unresolved("unknown service: choose from %s", yamlfile.Join(all.Names()))
	case len(other.Networks) > 0 && other.Networks[0].Service != "":
		v.At("service").Wrong("%s has no network stack of its own: name a service that has one", other.Name)
	case len(r.Networks) > 1 || a.Name != "" || len(a.Addresses)+len(a.Aliases) > 0:
		v.Wrong("the service has the networks of %s: remove all else under networks", other.Name)
	}
}

func validateExtraHosts(v yamlfile.Value, entries []string) {
	for i, entry := range entries {
		name, address, _ := strings.Cut(entry, "=")
		if _, err := netip.ParseAddr(address); err != nil || !anyName.MatchString(name) {
			v.At(i).Wrong("%q: write name=address", entry)
		}
	}
}
