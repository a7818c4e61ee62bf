package main

import (
	"errors"
	"fmt"
	"slices"

	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/raft/storage"
)

// errOtherVoters is returned if the voters in the settings differ from the first voters in the data directory.
var errOtherVoters = errors.New("the settings do not match the data directory")

// checkVoters checks that the initial voters (--bootstrap) match those stored in the data directory. It skips the check once the log or
// the snapshot holds a configuration, because that configuration replaces the initial voters.
func (c *config) checkVoters(recovered storage.Recovered) error {
	configured := recovered.State.Snapshot.Configuration != "" || len(recovered.State.Configurations) > 0 ||
		slices.ContainsFunc(recovered.State.Entries, func(e protocol.Entry) bool { return e.Kind == protocol.EntryConfiguration })
	if configured || slices.Equal(recovered.Bootstrap, c.storage.Bootstrap) {
		return nil
	}
	flag := func(voters []protocol.NodeID) string {
		if len(voters) == 0 {
			return "--join"
		}
		return "--bootstrap " + join(voters)
	}
	stored := flag(recovered.Bootstrap)
	return fmt.Errorf("--data-dir: %w: %s was created with %s, but the settings mean %s: use %s, or an empty directory",
		errOtherVoters, c.storage.Dir, stored, flag(c.storage.Bootstrap), stored)
}

// configured passes a new configuration to the transport and to watchMembers. It must not block: the replica holds its lock.
func (n *node) configured(c protocol.Configuration) {
	n.transport.SetMembers(c.Members)
	select {
	case <-n.configurations: // watchMembers has not read the previous one
	default:
	}
	n.configurations <- c
}

// watchMembers logs a warning for each name in --peers that is not a member, once.
func (n *node) watchMembers() {
	warned := map[protocol.NodeID]bool{}
	for {
		select {
		case c := <-n.configurations:
			for _, p := range n.config.peers {
				if _, ok := c.Member(p.id); ok || len(c.Members) == 0 || warned[p.id] {
					continue
				}
				warned[p.id] = true
				n.logger.Warn("--peers names a node that is not a member: add it with POST /v1/members, or delete it from --peers",
					"peer", string(p.id), "members", c.String())
			}
		case <-n.replica.Done():
			return
		}
	}
}
