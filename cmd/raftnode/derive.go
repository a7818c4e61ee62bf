package main

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"whitewater/pkg/kv"
	"whitewater/pkg/raft/protocol"
)

const (
	httpPortStep = 1000 // default HTTP port = RPC port + httpPortStep

	// derivedCluster marks a default --cluster-id in config.sources. An id stored in the data directory overrides that default.
	derivedCluster = "hash of the first voters' names"
)

// derive sets the settings that follow from others. It reports those that are missing or malformed.
func (c *config) derive(f *pflag.FlagSet) error {
	if err := c.derivePeers(f); err != nil {
		return err
	}
	if err := c.deriveVoters(f); err != nil {
		return err
	}
	c.storage.NodeID, c.transport.ID = c.raft.ID, c.raft.ID
	c.storage.LogMemoryBytes, c.storage.MinFreeBytes = c.raft.LogMemoryBytes, int64(c.raft.MinFreeBytes/2)
	c.storage.Reclaim, c.raft.FreesSpace = true, kv.FreesSpace
	c.transport.Peers = map[protocol.NodeID]string{}
	for _, p := range c.peers {
		c.transport.Peers[p.id] = p.address
	}
	c.shareTiming(f)
	return errors.Join(c.deriveTimeouts(f), c.deriveRest(f), c.checkPeers())
}

// derivePeers parses --peers. With --local, it first generates the value of --peers.
func (c *config) derivePeers(f *pflag.FlagSet) (err error) {
	local, peers := c.local > 0, c.peerList != ""
	switch {
	case c.raft.ID == "":
		return errors.New("--id is missing: name this node, for example --id n1")
	case !kv.ValidMember(string(c.raft.ID)):
		return fmt.Errorf("--id %q must be 1 to 32 letters, digits, dots, dashes or underscores", c.raft.ID)
	case c.proxied && !local:
		return errors.New("--proxied needs --local: add --local 3; or list the proxy's links in --peers, and use --fixed-peers instead")
	case local && peers:
		return errors.New("--local and --peers are both given: use one of them")
	case !local && !peers && !c.join:
		return errors.New("--peers is missing: give the address of every node, for example --peers n1=127.0.0.1:7101; or use --local 3, or --join")
	case local:
		if err := c.deriveLocal(f); err != nil {
			return err
		}
	case !peers:
		return nil
	}
	c.peers, err = parsePeers(c.peerList)
	return err
}

// deriveVoters determines the first voters of a new cluster. A node that joins a cluster has none.
func (c *config) deriveVoters(f *pflag.FlagSet) error {
	var named []protocol.NodeID
	for _, p := range c.peers {
		named = append(named, p.id)
	}
	if c.join {
		return c.checkJoin(slices.Contains(named, c.raft.ID))
	}
	flag := "--bootstrap"
	if c.voterList == "" {
		flag = "--peers"
		if err := c.set(f, "bootstrap", join(named), "every name in --peers"); err != nil {
			return err
		}
	}
	for name := range strings.SplitSeq(c.voterList, ",") {
		id := protocol.NodeID(name)
		switch {
		case !slices.Contains(named, id):
			return fmt.Errorf("--bootstrap names %q, and --peers does not: add %s=HOST:PORT to --peers", name, name)
		case slices.Contains(c.storage.Bootstrap, id):
			return fmt.Errorf("--bootstrap names %s twice: remove one of them", name)
		}
		c.storage.Bootstrap = append(c.storage.Bootstrap, id)
	}
	slices.Sort(c.storage.Bootstrap)
	if !slices.Contains(c.storage.Bootstrap, c.raft.ID) {
		return fmt.Errorf("--id %q is not in %s: use one of %s, or add it, or --join the cluster", c.raft.ID, flag, c.voterList)
	}
	return nil
}

func (c *config) checkJoin(hasAddress bool) error {
	var problems []error
	if c.voterList != "" {
		problems = append(problems, errors.New("--join and --bootstrap are both given: a node joins a cluster or starts a new one"))
	}
	if c.storage.ClusterID == "" {
		problems = append(problems, errors.New("--cluster-id is missing: --join needs the id of the cluster, which GET /v1/status shows"))
	}
	if c.rpcListen == "" && !hasAddress {
		problems = append(problems, errors.New("--rpc-listen is missing: --join needs it unless --peers has an address for this node; for example --rpc-listen 127.0.0.1:7104"))
	}
	return errors.Join(problems...)
}

// deriveRest sets the addresses, the data directory and the cluster id that are not given.
func (c *config) deriveRest(f *pflag.FlagSet) error {
	var problems []error
	fill := func(name, text, source string) {
		if f.Lookup(name).Value.String() == "" {
			problems = append(problems, c.set(f, name, text, source))
		}
	}
	fill("rpc-listen", c.transport.Peers[c.raft.ID], "own entry of --peers")
	host, port, err := splitAddress(c.rpcListen)
	if err != nil {
		return fmt.Errorf("--rpc-listen %q %w", c.rpcListen, err)
	}
	if port != 0 {
		port += httpPortStep
	}
	fill("http-listen", net.JoinHostPort(host, strconv.Itoa(port)), "--rpc-listen, port + 1000")
	if _, _, err := splitAddress(c.httpListen); err != nil {
		problems = append(problems, fmt.Errorf("--http-listen %q %w", c.httpListen, err))
	}
	fill("data-dir", "./"+string(c.raft.ID)+".raft", "--id")
	fill("cluster-id", defaultClusterID(c.storage.Bootstrap), derivedCluster)
	return errors.Join(problems...)
}

// defaultClusterID returns the id of a cluster with these first voters, if --cluster-id is not given.
func defaultClusterID(voters []protocol.NodeID) string {
	sum := sha256.Sum256([]byte(join(voters)))
	return hex.EncodeToString(sum[:8])
}
