package main

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"whitewater/pkg/raft/protocol"
)

// barredByCall is the condition of a bar for which none of the node's own addresses is to blame.
const barredByCall = "called"

// bar keeps a node that may have lost its disk from starting again. Unless the loss is certain, that lasts only until --peers has another
// address for each name at which the node has found the other cluster. If only that cluster has called, the mistake may be in its settings.
// Then the next run waits whether it calls again.
func (n *node) bar(err error) error {
	other, ok := errors.AsType[*protocol.OtherDirectoryError](err)
	if !ok || other.IsCertain {
		return n.log.Bar()
	}
	if called := n.config.peersNamed(other.Called); len(called) > 0 {
		return n.log.BarWith(called)
	}
	return n.log.BarWith([]string{barredByCall})
}

// checkBar returns an error if an earlier run has barred the data directory, and its cause remains.
func (n *node) checkBar() error {
	found := fmt.Errorf("%w, as an earlier run on %s has found", protocol.ErrOtherDirectory, n.config.storage.Dir)
	if n.recovered.Barred {
		return fmt.Errorf("%w: %s", found, n.config.lostDiskAdvice())
	}
	remaining := slices.DeleteFunc(slices.Clone(n.recovered.BarredWith), func(item string) bool {
		return item == barredByCall || n.config.corrects(item)
	})
	if len(remaining) > 0 {
		return n.config.withBothCauses(found, remaining)
	}
	return nil
}

// liftBar removes a bar that checkBar has let pass.
func (n *node) liftBar() error {
	if len(n.recovered.BarredWith) == 0 {
		return nil
	}
	return n.log.Unbar()
}

// corrects reports whether --peers has another address for the name in one of its earlier items. Leaving the name out corrects nothing.
func (c *config) corrects(item string) bool {
	name, _, _ := strings.Cut(item, "=")
	return slices.ContainsFunc(c.peers, func(p peer) bool { return string(p.id) == name && p.flagValue() != item })
}

// flagValue returns the peer as --peers has it.
func (p peer) flagValue() string { return fmt.Sprintf("%s=%s", p.id, p.address) }

// peersNamed returns the items of --peers for some nodes.
func (c *config) peersNamed(ids []protocol.NodeID) []string {
	var items []string
	for _, p := range c.peers {
		if slices.Contains(ids, p.id) {
			items = append(items, p.flagValue())
		}
	}
	return items
}

// explainOtherDirectory adds instructions to protocol.ErrOtherDirectory.
func (c *config) explainOtherDirectory(err error) error {
	if !errors.Is(err, protocol.ErrOtherDirectory) {
		return err
	}
	if other, ok := errors.AsType[*protocol.OtherDirectoryError](err); ok && !other.IsCertain {
		return c.withBothCauses(err, c.peersNamed(other.Called))
	}
	return fmt.Errorf("%w: %s", err, c.lostDiskAdvice())
}

// withBothCauses names the two causes that look alike. "called" has the items of --peers that lead to the other cluster.
func (c *config) withBothCauses(err error, called []string) error {
	mistyped := "an unrelated cluster with the same names has this node's address by mistake: correct its --peers"
	if len(called) > 0 {
		mistyped = strings.Join(called, ",") + " in --peers leads to an unrelated cluster with the same names: put the right address there"
	}
	return fmt.Errorf("%w. Either %s, and start this node again. Or this node has lost its data: %s", err, mistyped, c.lostDiskAdvice())
}

func (c *config) lostDiskAdvice() string {
	return fmt.Sprintf("the old directory held its votes and its log, and without them the cluster could lose data. "+
		"Remove %[1]s and add it again: DELETE /v1/members/%[1]s at the leader, start this node with --join and an empty --data-dir, then POST /v1/members. "+
		"If a majority has lost its data, there is no leader: first run raftnode recover on a node that still has the data. "+
		"To begin a new cluster on purpose, stop every old member, also those that were added later, and delete the data directories of all nodes, also this one",
		c.raft.ID)
}
