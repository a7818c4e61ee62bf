package up

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/cluster/publish"
	"whitewater/internal/system"
)

// describe says where to reach the cluster and how to stop it.
func (v *server) describe(s State, page string) string {
	var b strings.Builder
	sys, dir := v.suite.System, v.Options.Dir
	if sys.Machines {
		b.WriteString(waysInside(sys, system.NodeNames(sys, cmp.Or(v.Options.Nodes, sys.Nodes)), dir, v.Ports))
	} else {
		for _, n := range s.Nodes {
			fmt.Fprintf(&b, "%s     %s\n", n.ID, n.URL)
		}
		fmt.Fprintf(&b, "proxy  %s\n", s.Proxy)
	}
	fmt.Fprintf(&b, "page   %s\n", page)
	if sys.Has(system.Clients) {
		fmt.Fprintf(&b, "load   %d operations a second; %s/metrics\n", upRate, s.Metrics)
	}
	fmt.Fprintf(&b, "stop   %s\n%s\n", withDir("down", dir), upReady)
	return b.String()
}

// waysInside lists the services, their open ports, and the commands that reach one of them.
func waysInside(sys *system.System, nodes []string, dir string, ports []publish.Port) string {
	var b strings.Builder
	fmt.Fprintf(&b, "nodes  %s\n", strings.Join(nodes, ", "))
	for _, p := range ports {
		fmt.Fprintf(&b, "port   %s -> %s:%d/%s\n", p.Address, p.Node, p.Target, p.Protocol)
	}
	example := nodes[0]
	for i, node := range slices.Backward(nodes) {
		if role := sys.Roles.Of(i); !role.Once && !role.MayEnd {
			example = node
		}
	}
	fmt.Fprintf(&b, "enter  %s %s sh\nlogs   %s %[2]s\n", withDir("exec", dir), example, withDir("logs", dir))
	return b.String()
}
