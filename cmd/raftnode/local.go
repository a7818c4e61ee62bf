package main

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"whitewater/internal/base/localnodes"
)

// deriveLocal sets --peers from --local. With --proxied, this node reaches each other one only through its own link of the proxy.
func (c *config) deriveLocal(f *pflag.FlagSet) error {
	var names []string
	for node := 1; node <= c.local; node++ {
		names = append(names, localnodes.Name(node))
	}
	self := slices.Index(names, string(c.raft.ID)) + 1
	source := fmt.Sprintf("--local %d", c.local)
	if c.proxied {
		source += " --proxied"
		if self == 0 {
			return fmt.Errorf("--id %q has no links with %s: use one of %s", c.raft.ID, source, strings.Join(names, ","))
		}
		if err := c.fixPeers(f); err != nil {
			return err
		}
	}
	var entries []string
	for node := 1; node <= c.local; node++ {
		address := localnodes.Address(node)
		if c.proxied && node != self {
			address = localnodes.LinkAddress(self, node)
		}
		entries = append(entries, localnodes.Name(node)+"="+address)
	}
	return c.set(f, "peers", strings.Join(entries, ","), source)
}

// fixPeers turns --fixed-peers on, unless the user has turned it off.
func (c *config) fixPeers(f *pflag.FlagSet) error {
	if !c.transport.FixedPeers && c.sources["fixed-peers"] != "default" {
		return errors.New("--proxied with --fixed-peers=false would bypass the proxy: remove one of them")
	}
	return c.set(f, "fixed-peers", "true", "--proxied")
}
