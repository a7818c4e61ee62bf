package network

import (
	"slices"
	"strings"

	"whitewater/pkg/chaos"
)

// Link is an ordered pair of nodes. From calls To through it.
type Link struct {
	From, To string
	Port     string // name of the peer port of To; "": its first peer port
}

// Name returns the link's name in changes, as in "n1->n2" or "n1->n2 election".
func (l Link) Name() string { return strings.TrimSpace(l.From + "->" + l.To + " " + l.Port) }

// ByName groups links by their names. A toxic on all links is one change for each, and 64 nodes have too many to search each time.
func ByName(links []Link) map[string][]Link {
	named := make(map[string][]Link, len(links))
	for _, l := range links {
		named[l.Name()] = append(named[l.Name()], l)
	}
	return named
}

// IsOwn reports whether a node calls itself through the link. No fault acts on such a link.
func (l Link) IsOwn() bool { return l.From == l.To }

// IsIn reports whether targets that name nodes, or all links, select the link. They select one of the clients only by their name.
func (l Link) IsIn(on chaos.Targets) bool {
	if l.HasClients() && (l.From != Clients || !slices.Contains(on.From, Clients)) {
		return false
	}
	return on.All || (len(on.From) == 0 || slices.Contains(on.From, l.From)) && (len(on.To) == 0 || slices.Contains(on.To, l.To))
}

// Layout is what a network connects.
type Layout struct {
	Nodes  []string
	Listen map[string]map[string]string // host:port, by node and by the name of the port
	Peer   []string                     // the ports at which nodes call each other; one port named "" if they have no sockets
	// Clients leads the calls of clients through the network, too. That needs the ability [ClientFaults].
	Clients bool
	// Attachments has those of each node, in order. Only machines can have any.
	Attachments [][]Attachment
	// Containers are the machines that get a default route, and a way to a name server.
	Containers []string
	// Shares has, for each node without a network stack of its own, the node whose stack it uses.
	Shares map[string]string
}

// Links returns one link for every ordered pair of nodes and every peer port. A service may lack some of these ports.
func (y Layout) Links() (all []Link) {
	for _, port := range y.Peer {
		for _, from := range y.Nodes {
			for _, to := range y.Nodes {
				if from != to && (port == "" || y.Listen[to][port] != "") {
					all = append(all, y.Link(from, to, port))
				}
			}
		}
	}
	return all
}

// Link returns the link through which one node calls a peer port of another one, or the clients call any port.
func (y Layout) Link(from, to, port string) Link {
	if slices.Index(y.called(from, to), port) == 0 {
		port = ""
	}
	return Link{from, to, port}
}

// PortOf returns the name of the port to which a link leads.
func (y Layout) PortOf(l Link) string {
	if called := y.called(l.From, l.To); l.Port == "" && len(called) > 0 {
		return called[0]
	}
	return l.Port
}

// called returns the ports of a node to which a caller has links.
func (y Layout) called(from, to string) []string {
	if from == Clients {
		return y.ports(to)
	}
	return y.Peer
}

// Upstream returns the host:port on which the called node of a link listens.
func (y Layout) Upstream(l Link) string { return y.Listen[l.To][y.PortOf(l)] }
