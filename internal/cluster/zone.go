package cluster

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"whitewater/internal/cluster/host"
	"whitewater/internal/network"
	"whitewater/internal/network/dns"
	"whitewater/internal/network/lan"
	"whitewater/internal/system"
)

// zone is what the name server knows about a cluster. As under Docker, a node has names only while it has a process.
type zone struct {
	roster *roster
	lan    *lan.LAN
	names  [][][]string // by node and attachment
	suite  []string     // the names of the service that is the suite
	// hidesClients says that a service has the name of the clients' machine.
	hidesClients bool
	// starting has the last process of each node that is about to get a new one. The roster's mutex guards it.
	starting map[*Node]host.Process
}

// NameServer returns the name server of the nodes; nil unless some run in images.
func (c *Cluster) NameServer() *dns.Server { return c.network.names }

// serveNames starts the name server if there are containers, and tells them of it.
func (s *starter) serveNames() (err error) {
	w := s.network
	if w.lan == nil || len(w.layout.Containers) == 0 {
		return nil
	}
	if w.movable = movableNodes(s.opts.System); s.opts.Readdress { // only then can they trade addresses later
		if err := w.lan.Readdress(w.movable); err != nil {
			return err
		}
	}
	w.zone = &zone{roster: s.roster, lan: w.lan, suite: namesOfSuite(s.opts.System), starting: map[*Node]host.Process{}}
	for i, n := range s.roster.nodes {
		w.zone.names = append(w.zone.names, namesByNetwork(s.opts.System, i))
		if err := s.writeNames(i); err != nil {
			return fmt.Errorf("%s: %w", n.ID, err)
		}
	}
	w.zone.hidesClients = slices.Contains(slices.Concat(slices.Concat(w.zone.names...)...), network.Clients)
	if s.opts.System.Compose {
		w.lan.SilenceAbsent(func(id string) bool {
			return id == network.Clients || slices.ContainsFunc(s.roster.nodes, func(n *Node) bool { return n.ID == id && w.zone.lives(n) })
		})
	}
	if w.names, err = dns.Listen(lan.NameServer(), w.zone, s.opts.Seed); err != nil {
		return fmt.Errorf("start the name server: %w", err)
	}
	return nil
}

// namesByNetwork returns the names of the i-th node in each of its networks, with and without the network's domain.
func namesByNetwork(s *system.System, i int) (all [][]string) {
	role := s.Roles.Of(i)
	if s.StackOf(i) != i {
		return nil
	} else if len(role.Networks) == 0 {
		return [][]string{s.HostNames(i)}
	}
	for _, a := range role.Networks {
		plain := s.NamesIn(i, a)
		own := max(0, slices.IndexFunc(plain, func(name string) bool {
			return name == role.ContainerName || role.Size() > 1 && strings.HasPrefix(name, role.ContainerName+"-")
		}))
		plain[0], plain[own] = plain[own], plain[0] // a reverse look-up gives the container's name
		var full []string
		for _, name := range plain {
			full = append(full, name+"."+cmp.Or(a.Domain, s.Name+"_"+a.Name))
		}
		all = append(all, append(full, plain...))
	}
	return all
}

// announce gives nodes their names just before they get their processes, so that nodes which start together find each other. Call "done"
// when the start has ended in any way. The zone may be nil.
func (z *zone) announce(nodes []*Node) (done func()) {
	if z == nil {
		return func() {}
	}
	z.roster.mu.Lock()
	defer z.roster.mu.Unlock()
	for _, n := range nodes {
		z.starting[n] = n.process
	}
	return func() {
		z.roster.mu.Lock()
		defer z.roster.mu.Unlock()
		for _, n := range nodes {
			delete(z.starting, n)
		}
	}
}

// lives reports whether a node has a process, or is about to get one.
func (z *zone) lives(n *Node) bool {
	z.roster.mu.Lock()
	defer z.roster.mu.Unlock()
	if last, starts := z.starting[n]; starts && last == n.process {
		return true
	}
	return n.process != nil && !current(n.process).HasExited()
}

func (z *zone) Machine(address netip.Addr) string {
	if i := z.lan.Subnets().Holder(address, len(z.roster.nodes)); i >= 0 {
		return z.roster.nodes[i].ID
	}
	return ""
}

func (z *zone) Records(machine string) []dns.Record {
	now := z.lan.Subnets()
	var own []network.Attachment
	if i := slices.Index(z.roster.Nodes(), machine); i >= 0 && i < len(now) {
		own = now[i]
	}
	var all []dns.Record
	if !z.hidesClients {
		all = append(all, dns.Record{Machine: network.Clients, Address: now.Address(len(z.names)), Names: []string{network.Clients}})
	}
	if len(z.suite) > 0 {
		all = append(all, dns.Record{Machine: network.Clients, Address: now.Address(len(z.names)), Names: z.suite})
		if machine == "" { // no node asks
			return append(all, z.recordsForSuite()...)
		}
	}
	for i, n := range z.roster.nodes {
		if n.ID != machine && !z.lives(n) {
			continue
		}
		for k, names := range z.names[i] {
			if a := now.Of(i)[k]; network.Reaches(own, a) {
				all = append(all, dns.Record{Machine: n.ID, Address: a.Address.Addr(), Names: names})
			}
		}
	}
	return all
}
