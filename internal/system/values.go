package system

import (
	"cmp"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"

	"whitewater/internal/base/yamlfile"
)

// Place is where a node runs.
type Place struct {
	Name   string            // n1, n2, …
	Dir    string            // the node's folder
	Listen map[string]string // host:port by name of the port
	Host   string            // the address of the node's own machine; "": it has none, and listens on loopback
	// Shielded puts the data below [Shield], because it may hold copies of the project's tests.
	Shielded bool
}

// Shield is a path that test runners do not search. pytest, Jest and Vitest skip its first part, which is the only name that `node --test`
// skips. Go skips each name that begins like the second. In this order, it also covers the folder that the disk model makes beside it.
const Shield = "node_modules/_"

// Cluster is what the placeholders of one node can refer to.
type Cluster struct {
	ID    string  // different in each run
	Nodes []Place // all nodes
	First int     // number of first members
	// Members are the names of the present members.
	Members []string
	// Address returns the address under which other nodes reach a peer port of a node.
	Address func(to, port string) string
	// Link returns the address that one node (from) dials to reach a peer port of another (to). No other node uses this address.
	Link func(from, to, port string) string
}

// DataDir returns the folder in which the node must keep its data. Disk faults apply to this folder.
func (p Place) DataDir() string {
	if p.Shielded {
		return p.Dir + "/data/" + Shield
	}
	return p.Dir + "/data"
}

// ImageDir returns the folder for what a node has changed in its image. It is beside the node's folder, which the node can see.
func (p Place) ImageDir() string { return p.Dir + ".image" }

// These placeholders do not refer to a port.
const (
	valueName    = "name"    // n1, n2, …
	valueNumber  = "number"  // 1, 2, …
	valueHost    = "host"    // the address of the machine
	valueDir     = "dir"     // the node's folder
	valueData    = "data"    // the folder in it for the node's data
	valueHere    = "here"    // the folder of the system file
	valueCluster = "cluster" // random, different in each run
	valueRole    = "role"    // the name of the node's role
	valueSize    = "size"    // the number of first members
	valueMutant  = "mutant"
	valueEntries = "entries" // only under the key `snapshots`
)

// These placeholders are followed by a dot and the name of a port, as in ${listen.client}.
const (
	valueListen = "listen" // host:port on which the node must listen
	valuePort   = "port"   // the number alone
	valueAddr   = "addr"   // host:port for other nodes: for a peer port, that of the proxy
	valueLink   = "link"   // only in a list: like addr, but a different address for each calling node

	// The two parts of addr and link, for programs that take them as two words.
	valueAddrHost = "addr_host"
	valueAddrPort = "addr_port"
	valueLinkHost = "link_host"
	valueLinkPort = "link_port"
)

// portValues returns the placeholders that name a port.
func portValues() []string {
	return []string{valueListen, valuePort, valueAddr, valueAddrHost, valueAddrPort, valueLink, valueLinkHost, valueLinkPort}
}

// Here replaces the placeholder ${here}, the only one that is the same for all nodes and runs.
func (s *System) Here(text string) string {
	return yamlfile.Expand(text, func(name string) string {
		if name == valueHere {
			return s.folder
		}
		return "${" + name + "}"
	})
}

// values are the placeholders of one node.
type values struct {
	system  *System
	cluster Cluster
	node    int // position in cluster.Nodes
	reader  int // in a list: position of the node that receives the list; otherwise equal to node
	mutant  string
	entries int

	added, removed []string // by the action

	lacks func(node int, port string) // is told if a placeholder names a port that its service does not have; may be nil
	depth int                         // of lists and URLs within each other
}

// maxDepth is deeper than the texts of a valid file lie within each other. Those of a file that is being checked may contain themselves.
const maxDepth = 2

func (v values) replace(text string) string {
	if v.depth++; v.lacks != nil && v.depth > maxDepth {
		return ""
	}
	return yamlfile.Expand(text, v.value)
}

// value returns the value of a placeholder. System.validate has already rejected unknown names.
func (v values) value(name string) string {
	node, first, size := v.cluster.Nodes[v.node], 0, v.cluster.First
	if role := v.system.Roles.Of(v.node); v.system.Roles.areServices() { // each service counts its own nodes
		first, size = named(v.system, role.Name), role.Size()
	}
	switch name {
	case valueName:
		return node.Name
	case valueNumber:
		return strconv.Itoa(v.node - first + 1)
	case valueHost:
		return cmp.Or(node.Host, "127.0.0.1")
	case valueDir:
		return node.Dir
	case valueData:
		return node.DataDir()
	case valueHere:
		return v.system.folder
	case valueCluster:
		return v.cluster.ID
	case valueMutant:
		return v.mutant
	case valueEntries:
		return strconv.Itoa(v.entries)
	}
	if list, ok := v.system.Lists[name]; ok {
		return v.list(list)
	}
	switch name { // after the lists, because a list may have one of these names
	case valueSize:
		return strconv.Itoa(size)
	case valueRole:
		return v.system.Roles.Of(v.node).Name
	case valueURL:
		return v.replace(v.system.Of(v.node).Client.URL)
	}
	kind, port, _ := strings.Cut(name, ".")
	if other := named(v.system, kind); other >= len(v.cluster.Nodes) {
		return "" // no node starts: see System.LeastNodes
	} else if other >= 0 {
		v.node = other
		return v.value(port)
	}
	return v.address(kind, port)
}

// address returns the value of a placeholder that names a port.
func (v values) address(kind, port string) string {
	node := v.cluster.Nodes[v.node]
	switch whole, part, _ := strings.Cut(kind, "_"); {
	case v.system.Roles.areServices() && node.Listen[port] == "":
		if v.lacks != nil && slices.Contains(portValues(), kind) && slices.Contains(v.system.allPorts(), port) { // others are unknown placeholders
			v.lacks(v.node, port)
		}
		return ""
	case part != "":
		host, number, _ := net.SplitHostPort(v.address(whole, port)) // empty until the links exist
		return map[string]string{valueHost: host, valuePort: number}[part]
	case kind == valuePort:
		_, number, err := net.SplitHostPort(node.Listen[port])
		if err != nil {
			panic(fmt.Sprintf("system: port %s of %s: %v", port, node.Name, err))
		}
		return number
	case node.Host != "": // no proxy stands between machines
	case kind == valueLink && v.reader != v.node:
		return v.cluster.Link(v.cluster.Nodes[v.reader].Name, node.Name, port)
	case kind == valueAddr && !v.system.Redirect && slices.Contains(v.system.Peer, port):
		return v.cluster.Address(node.Name, port)
	}
	return node.Listen[port]
}

func (v values) list(l List) string {
	var parts []string
	for i := range v.cluster.Nodes {
		if !v.lists(l, i) {
			continue
		}
		inner := v
		inner.node, inner.reader = i, v.node
		parts = append(parts, inner.replace(l.Each))
	}
	if l.Join == "" {
		l.Join = ","
	}
	return strings.Join(parts, l.Join)
}

// lists reports whether the i-th node has a part in a list.
func (v values) lists(l List, i int) bool {
	name := v.cluster.Nodes[i].Name
	switch l.Of {
	case ofFirst:
		return i < v.cluster.First
	case ofOthers:
		return i != v.node
	case ofMembers:
		return slices.Contains(v.cluster.Members, name)
	case ofAdded:
		return slices.Contains(v.added, name)
	case ofRemoved:
		return slices.Contains(v.removed, name)
	case ofAll, "":
		return true
	}
	return v.system.Roles.Of(i).Name == l.Of
}

// placeholders returns the names of the placeholders that a text may contain.
func (s *System) placeholders(inList bool) []string {
	all := []string{valueName, valueNumber, valueHost, valueDir, valueData, valueHere, valueCluster, valueSize}
	if len(s.Roles) > 0 {
		all = append(all, valueRole)
	}
	kinds := []string{valueListen, valuePort, valueAddr, valueAddrHost, valueAddrPort}
	if inList {
		kinds = append(kinds, valueLink, valueLinkHost, valueLinkPort)
	} else {
		for name := range s.Lists {
			all = append(all, name)
		}
	}
	for _, kind := range kinds {
		for _, port := range s.allPorts() {
			if !strings.HasPrefix(kind, valueLink) || slices.Contains(s.Peer, port) {
				all = append(all, kind+"."+port)
			}
		}
	}
	slices.Sort(all)
	prefixes := s.Roles.Names()
	for _, name := range NodeNames(&System{Roles: s.Roles}, max(0, min(s.Nodes, MachineLimit))) {
		if !slices.Contains(prefixes, name) {
			prefixes = append(prefixes, name)
		}
	}
	for _, prefix := range prefixes {
		all = append(all, prefix+yamlfile.AnyPlaceholder)
	}
	return all
}
