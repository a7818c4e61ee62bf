package system

import (
	"slices"
	"strconv"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/network"
)

// The most nodes that a system can have. The proxy needs a link for each pair of nodes and each port, and machines need none.
const (
	// MachineLimit is the limit for nodes that have machines.
	MachineLimit    = 64
	maxNodes        = 9
	maxRelayedNodes = 25
	// MaxSwitchedNodes is the limit for a system for which [System.IsSwitched] holds.
	MaxSwitchedNodes = 100
)

// IsForeign reports whether only the file says how to talk to the system, so that a mistake in it can look like a failure. That is not so
// for raftnode, the nodes of labs, and Maelstrom's nodes.
func (s *System) IsForeign() bool { return !s.isMaelstrom() && !s.Has(Applied) }

// IsSwitched reports whether the harness carries the messages of the nodes without the proxy. It can then only cut links.
func (s *System) IsSwitched() bool { return s.isMaelstrom() && len(s.Peer) == 0 }

// Network returns the abilities of the network that the system gets. They are known before that network exists.
func (s *System) Network() network.Abilities {
	switch {
	case s.IsSwitched():
		return network.OfRelay
	case s.Protocol != "":
		return network.OfMessageProxy
	case s.Machines:
		return network.OfLAN
	}
	return network.OfProxy
}

// MaxNodes returns the size of the largest cluster that a system can have.
func MaxNodes(s *System) int {
	switch {
	case s.IsSwitched():
		return MaxSwitchedNodes
	case s.isMaelstrom():
		return maxRelayedNodes
	case s.Machines:
		return MachineLimit
	}
	return maxNodes
}

// NodeNames returns the names in a cluster of a size. They count from n1, and for Maelstrom's nodes from n0. Those of services are
// named after them, and have a fixed number.
func NodeNames(s *System, nodes int) []string {
	if s.Roles.areServices() {
		return s.Roles.nodeNames()
	}
	if len(s.Names) == nodes {
		return slices.Clone(s.Names)
	}
	names, first := make([]string, nodes), 1
	if s.isMaelstrom() {
		first = 0
	}
	for i := range names {
		names[i] = "n" + strconv.Itoa(first+i)
	}
	return names
}

// IsNodeName reports whether a node can have a name: n0 to n99.
func IsNodeName(name string) bool {
	if len(name) < 2 {
		return false
	}
	number, err := strconv.Atoi(name[1:])
	return err == nil && number >= 0 && number < MaxSwitchedNodes && name == "n"+strconv.Itoa(number)
}

func validateNames(s *System, v yamlfile.Value) {
	if len(s.Names) > 0 && (!s.isMaelstrom() || len(s.Names) != s.Nodes) {
		v.Wrong("only Maelstrom's nodes can be given names, one for each node: remove this key")
	}
	for i, name := range s.Names {
		if !IsNodeName(name) || slices.Contains(s.Names[:i], name) {
			v.At(i).Wrong("%q: write different names from n0 to n99", name)
		}
	}
}
