package cluster

import (
	"fmt"
	"net/netip"
	"slices"

	"whitewater/internal/system"
)

// NewAddress says that a node has got another address.
type NewAddress struct {
	Node     string
	From, To netip.Addr
}

func movableNodes(s *system.System) (ids []string) {
	for _, service := range s.Movable() {
		ids = append(ids, s.Roles.Named(service).NodeNames()...)
	}
	return ids
}

// CanReaddress reports whether a node may get another address: see [system.System.Movable].
func (c *Cluster) CanReaddress(id string) bool { return slices.Contains(c.network.movable, id) }

// Readdress gives other addresses to nodes that are down, if their subnets have room. With Options.Readdress, nodes in the same networks
// trade theirs. Only nodes notice it: the harness and the clients still reach each node at its [Endpoint].
func (c *Cluster) Readdress(ids []string) (changes []NewAddress, _ error) {
	for _, id := range ids {
		if !c.CanReaddress(id) || c.hasProcess(id) {
			return nil, fmt.Errorf("cannot readdress %s: it runs, or its address is fixed", id)
		}
	}
	if len(ids) == 0 {
		return nil, nil
	}
	before := c.network.lan.Subnets()
	if err := c.network.lan.Readdress(ids); err != nil {
		return nil, err
	}
	for _, id := range ids {
		i := slices.Index(c.Nodes(), id)
		for k, a := range c.network.lan.Subnets().Of(i) {
			if change := (NewAddress{id, before.Of(i)[k].Address.Addr(), a.Address.Addr()}); change.From != change.To && !slices.Contains(changes, change) {
				changes = append(changes, change)
			}
		}
	}
	return changes, nil
}
