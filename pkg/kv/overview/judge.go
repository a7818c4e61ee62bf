package overview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/pkg/raft/protocol"
)

// maxLag is the maximum number of committed but unapplied entries on a healthy node. /readyz has the same limit.
const maxLag = 4096

// Judge sets Quorum, Leader, Problems and the Lag of each node.
func (c *Cluster) Judge() {
	c.Leader = c.leader()
	c.Quorum = c.Leader != ""
	var committed, due protocol.Index
	for _, n := range c.Nodes {
		if n.State != nil {
			committed = max(committed, n.CommitIndex)
			due = max(due, n.DueIndex)
		}
	}
	c.Problems = append([]string{}, c.secondClusters()...)
	if !c.Quorum {
		c.Problems = append(c.Problems, c.whyNoQuorum())
		c.Problems = append(c.Problems, c.unreachedPeers()...)
	}
	if stall := c.Stall(); stall != nil {
		c.Problems = append(c.Problems, stall.Describe(c.Leader))
	}
	if why := c.whyDisksBlock(); why != "" {
		c.Problems = append(c.Problems, why)
	}
	c.Problems = append(c.Problems, c.slowCalls()...)
	c.Problems = append(c.Problems, c.unequalTiming()...)
	for i := range c.Nodes {
		n := &c.Nodes[i]
		if n.State != nil {
			n.Lag = committed - min(committed, n.AppliedIndex)
		}
		c.Problems = append(c.Problems, c.problems(*n, due)...)
	}
}

// leader returns the node that a majority follows, or "".
func (c *Cluster) leader() protocol.NodeID {
	members := c.configuration()
	for _, l := range c.Nodes {
		if l.State == nil || l.Role != protocol.Leader.String() {
			continue
		}
		if members.Decides(func(id protocol.NodeID) bool {
			n := c.Node(id)
			return n.State != nil && n.Leader == l.ID && n.Term == l.Term
		}) {
			return l.ID
		}
	}
	return ""
}

// whyNoQuorum explains why no leader has a majority.
func (c *Cluster) whyNoQuorum() string {
	members := c.configuration()
	if len(members.Members) == 0 {
		return fmt.Sprintf("%[1]s is not a member of a cluster yet: run raftnode members --add %[1]s=HOST:PORT with the --url of a member.", c.Asked)
	}
	if c.foundsNothing() {
		return "The nodes have no leader, because one of them belongs to another cluster."
	}
	if lost := c.lostMajority(); lost != "" {
		return lost
	}
	answers := func(id protocol.NodeID) bool { return c.Node(id).State != nil && !c.isWiped(id) }
	if members.Decides(answers) && len(c.slowCalls()) > 0 {
		return "The nodes have no leader, because their calls are too slow for their timeouts."
	}
	if members.Decides(answers) && c.isSplit() {
		return "The nodes run, but have no leader, because they cannot reach each other. Check their addresses, and any proxy between them."
	}
	if members.Decides(answers) {
		return "The nodes have not elected a leader yet. If this takes more than a few seconds, they cannot reach each other."
	}
	var voters int
	var answering, silent []string
	for _, m := range members.Members {
		switch {
		case !members.Votes(m.ID):
			continue
		case answers(m.ID):
			answering = append(answering, string(m.ID))
		case !c.isWiped(m.ID):
			silent = append(silent, string(m.ID))
		}
		voters++
	}
	need := fmt.Sprintf("%d of %s must answer", voters/2+1, plural.Count(voters, "voter"))
	if c.Joint {
		need = "majorities of the old and of the new voters must answer"
	}
	return fmt.Sprintf("There is no quorum: %s, and only %s can be reached. Start or reconnect %s.",
		need, cmp.Or(strings.Join(answering, ", "), "none"), strings.Join(silent, " or "))
}

// problems returns what is wrong with one node. It lags if it has not applied the entry "due".
func (c *Cluster) problems(n Node, due protocol.Index) []string {
	if c.isWiped(n.ID) {
		return []string{fmt.Sprintf("%s has lost its data directory, and cannot take part with a new one: %s.", n.ID, protocol.WipedAdvice)}
	}
	if n.State == nil {
		return []string{fmt.Sprintf("%s does not answer: %s.", n.ID, cmp.Or(n.Error, "it is down, or its address was not given"))}
	}
	if c.Quorum && n.Suffrage == "" { // no leader owes it anything
		return []string{fmt.Sprintf("%s is not a member: stop it, or add it with raftnode members --add.", n.ID)}
	}
	lacks := plural.Count(n.Lag, "committed entry")
	neverJoined := c.Quorum && n.LastIndex == 0 && n.ContactMS == nil && n.Leader == "" && n.AppliedIndex == 0
	lags := n.Lag > maxLag || (n.Lag > 0 && n.AppliedIndex < due)
	all := []string{
		when(n.DiskHangsMS > 0, "The disk of %s has finished no write for %v.", n.ID, time.Duration(n.DiskHangsMS)*time.Millisecond),
		when(n.DiskFull, "The disk of %s is nearly full: free some space, or lower --min-free-bytes.", n.ID),
		when(neverJoined, "%s has never joined: no leader has reached it, so it lacks %s.", n.ID, lacks),
		when(c.Quorum && n.Leader == "" && !neverJoined, "%s knows no leader: it has just started, or the leader does not reach it.", n.ID),
		when(c.Quorum && n.Leader != "" && n.Leader != c.Leader, "%s follows %s in term %d, and not the leader %s.", n.ID, n.Leader, n.Term, c.Leader),
		when(lags && !neverJoined, "%s has not applied %s yet.", n.ID, lacks),
	}
	return slices.DeleteFunc(all, func(text string) bool { return text == "" })
}

// when returns the text, or "" if the condition is false.
func when(condition bool, format string, args ...any) string {
	if !condition {
		return ""
	}
	return fmt.Sprintf(format, args...)
}
