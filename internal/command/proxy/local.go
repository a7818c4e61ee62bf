package proxy

import (
	"fmt"

	"whitewater/internal/base/localnodes"
	"whitewater/pkg/chaos"
)

// createLinks creates the links of --local, and then those of --config.
func (c *config) createLinks(server *chaos.Server) error {
	if c.local > 0 {
		if _, err := server.Populate(localLinks(c.local)); err != nil {
			return fmt.Errorf("--local %d: %w; stop the process that has this port, or choose other ports with --config", c.local, err)
		}
	}
	if _, err := server.Populate(c.links); err != nil {
		return fmt.Errorf("--config %s: %w", c.file, err)
	}
	return nil
}

// localLinks returns a link for each direction between two nodes of a local cluster.
func localLinks(nodes int) []chaos.Proxy {
	var links []chaos.Proxy
	for from := 1; from <= nodes; from++ {
		for to := 1; to <= nodes; to++ {
			if from == to {
				continue
			}
			source := localnodes.Name(from)
			target := localnodes.Name(to)
			links = append(links, chaos.Proxy{
				Name: source + "->" + target, Source: source, Target: target, Protocol: chaos.ProtocolMsgpackRPC,
				Listen: localnodes.LinkAddress(from, to), Upstream: localnodes.Address(to), Enabled: true,
			})
		}
	}
	return links
}
