package protocol

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// Change starts a change of members. A later Output.Change reports the result. Only one change runs at a time. A new leader can start
// one before it has committed an entry of its term: with joint consensus, each new configuration needs a majority of the previous one,
// whichever leader appends it. Errors: ErrNotLeader, ErrTransferring, ErrChanging, ErrChange, ErrNoQuorum.
func (n *Node) Change(now time.Time, change Change) (Output, error) {
	n.now = now
	c := n.config()
	switch {
	case n.role != Leader:
		return n.take(), ErrNotLeader
	case n.transfer.to != "":
		return n.take(), ErrTransferring
	case c.cancels(change):
		n.endChange(ErrCanceled)
		n.changing = true
		n.appendConfiguration(c.canceled())
		return n.take(), nil
	case n.unsettled() || c.Changing():
		return n.take(), ErrChanging
	}
	next, err := c.begin(change)
	if err == nil && !change.AliveSince.IsZero() {
		err = n.checkRemaining(next, change.AliveSince)
	}
	if err != nil {
		return n.take(), err
	}
	n.changing = true
	n.appendConfiguration(next)
	return n.take(), nil
}

// checkRemaining returns ErrNoQuorum if c removes voters, and no majority of those that remain has replied since the given time. A voter
// whose disk is full or hangs still answers heartbeats, so one that lacks committed entries must also have stored something.
func (n *Node) checkRemaining(c Configuration, since time.Time) error {
	var voters, silent, stuck []string
	removes := false
	for _, m := range c.Members {
		removes = removes || m.Suffrage == Leaving
		if m.Suffrage == Voter || m.Suffrage == Joining {
			voters = append(voters, string(m.ID))
		}
		switch p := n.progress[m.ID]; {
		case m.Suffrage != Voter || m.ID == n.opts.ID:
		case !p.repliedSince(since):
			silent = append(silent, string(m.ID))
		case p.match < n.commitIndex && maxTime(p.advanced, p.sending.advanced).Before(since):
			stuck = append(stuck, string(m.ID))
		}
	}
	if !removes || 2*(len(silent)+len(stuck)) < len(voters) {
		return nil
	}
	why := ""
	if len(silent) > 0 {
		why += ", and the leader gets no answer from " + strings.Join(silent, ", ")
	}
	if len(stuck) > 0 {
		why += ", and no entries get stored on " + strings.Join(stuck, ", ")
	}
	return fmt.Errorf("%w: the voters would be %s%s", ErrNoQuorum, strings.Join(voters, ", "), why)
}

func (n *Node) appendConfiguration(c Configuration) {
	n.appendOwn(EntryConfiguration, c.Encode())
}

// unsettled reports whether an uncommitted configuration has other voters or learners than the one before it.
func (n *Node) unsettled() bool {
	all := n.configurations
	for i := len(all) - 1; i > 0 && all[i].index > n.commitIndex; i-- {
		if !all[i].sameSuffrages(all[i-1].Configuration) {
			return true
		}
	}
	return false
}

// advanceChange takes the next step of a change, which this leader or an earlier one started.
func (n *Node) advanceChange() {
	if n.role != Leader || n.unsettled() {
		return
	}
	switch c := n.config(); {
	case c.Joint:
		n.appendConfiguration(c.finished())
	case !c.Changing():
		n.endChange(nil)
		if !c.Votes(n.opts.ID) {
			n.handOver(Removed) // §6
		}
	case n.caughtUp(c) && n.checkRemaining(c, n.now.Add(-n.opts.ElectionTimeout)) == nil:
		// A voter may have died while the new members caught up. Until the configuration is joint, the change can be canceled.
		n.appendConfiguration(c.joint())
	}
}

// caughtUp reports whether all joining members have nearly the whole log and have replied within an election timeout. The leader itself can
// be a joining member, if it was elected as a voter of an earlier configuration. It then counts as caught up.
func (n *Node) caughtUp(c Configuration) bool {
	return !slices.ContainsFunc(c.Members, func(m Member) bool {
		p := n.progress[m.ID]
		return m.Suffrage == Joining && m.ID != n.opts.ID && (!p.caughtUp || n.isSilent(p))
	})
}

// endChange reports the result of the change that was started here, if there is one.
func (n *Node) endChange(err error) {
	if n.changing {
		n.changing = false
		n.out.Change = &ChangeResult{Err: err}
	}
}

// trackPeers creates a progress for each new peer. The leader keeps sending to a removed peer for two election timeouts, so that the peer
// learns that it was removed.
func (n *Node) trackPeers() {
	for id, p := range n.progress {
		if !slices.Contains(n.peers, id) && p.removeAt.IsZero() {
			p.removeAt = n.now.Add(2 * n.opts.ElectionTimeout)
		}
	}
	last := n.log.last().Index
	for _, id := range n.peers {
		m, _ := n.config().Member(id)
		p := n.progress[id]
		// A peer that was removed and added again starts anew: it might have a different data directory.
		if p == nil || !p.removeAt.IsZero() || p.directory != "" && p.directory != m.Directory {
			p = &progress{state: StateProbe, next: last + 1, limit: n.opts.MaxBatch, contact: n.now}
			n.progress[id] = p
		}
		p.directory = m.Directory
		if joins := m.Suffrage == Joining; joins != p.joining {
			p.joining = joins
			p.beginRound(n.now, last)
		}
	}
}

// Tracks reports whether peer is a member, or was removed so recently that the leader still sends to it.
func (n *Node) Tracks(peer NodeID) bool {
	return n.progress[peer] != nil || slices.Contains(n.peers, peer)
}
