package churn

import (
	"slices"
	"time"
)

// sampledMeter measures churn from samples. A [Meter] alone would count each term that no sample saw as lost, so this adds the nodes'
// counters of won elections. What remains open becomes a bound.
type sampledMeter struct {
	meter Meter // has the terms whose winner a sample has named
	nodes map[string]*sampledNode

	unnamedWins int  // won elections that only a counter shows
	hasLostWins bool // a process has ended that may have won an election after its last sample

	lastLed      int64         // the last time at which a node was seen to lead
	noLeaderFrom int64         // since this time, all samples have agreed that nobody leads
	shortest     time.Duration // the longest time without a leader was at least this
	longest      time.Duration // and at most this
	mayHaveGap   bool          // a sample has hinted at a time without a leader
}

// sampledNode is what the samples have told about one member.
type sampledNode struct {
	last      reading  // the last one with an answer; its Node is "" if there was none
	askedAt   int64    // the time of the last reading, with or without an answer
	isGone    bool     // that reading had no answer
	countedTo uint64   // the node's counter has covered its wins up to this term
	named     []uint64 // the later terms that it has won according to any sample
}

// cover notes that the node's wins up to a term are settled. It returns how many of them were named.
func (n *sampledNode) cover(upTo uint64) int {
	before := len(n.named)
	n.named = slices.DeleteFunc(n.named, func(term uint64) bool { return term <= upTo })
	n.countedTo = max(n.countedTo, upTo)
	return before - len(n.named)
}

func (m *sampledMeter) node(name string) *sampledNode {
	if m.nodes == nil {
		m.nodes = map[string]*sampledNode{}
	}
	if m.nodes[name] == nil {
		m.nodes[name] = &sampledNode{isGone: true}
	}
	return m.nodes[name]
}

// begin starts to count now, for a cluster that was running before.
func (m *sampledMeter) begin(at int64) {
	m.meter.Begin(at)
	*m = sampledMeter{meter: m.meter, nodes: m.nodes, lastLed: at, noLeaderFrom: at}
}

// see takes a reading. Call it in the order of their times.
func (m *sampledMeter) see(r reading) {
	n := m.node(r.Node)
	isOvertaken := r.process == n.last.process && r.wins < n.last.wins
	if !r.isGone && isOvertaken {
		return // two scrapes overlapped, and this one has the older values
	}
	for _, member := range r.members {
		m.node(member)
	}
	m.boundGap(n, r)
	m.meter.See(Sighting{At: r.At, Node: r.Node, Term: r.Term, Leads: r.Leads})
	n.askedAt = r.At
	n.isGone = r.isGone
	if r.isGone {
		return
	}
	if r.leader != "" {
		m.noteWinner(m.node(r.leader), r.Term)
	}
	m.noteWinner(n, r.Won)
	m.countWins(n, r)
	n.last = r
}

// noteWinner records that a node has won a term, unless its counter has covered that term already.
func (m *sampledMeter) noteWinner(n *sampledNode, term uint64) {
	if !m.meter.counts(term) || term <= n.countedTo || slices.Contains(n.named, term) {
		return
	}
	m.meter.noteWinner(term)
	n.named = append(n.named, term)
}

// countWins adds the wins of a node since its last answer that no sample has named.
func (m *sampledMeter) countWins(n *sampledNode, r reading) {
	named := n.cover(r.Won)
	isFirstAnswer := n.last.Node == ""
	hasRestarted := !isFirstAnswer && r.process != n.last.process
	if isFirstAnswer || hasRestarted {
		m.hasLostWins = m.hasLostWins || m.mayHaveWonUnseen(n, r.Term)
	}
	if hasRestarted {
		n.cover(r.Term) // the new counter will never show these wins
	}
	if isFirstAnswer || !m.meter.counts(r.Won) {
		return // the counter has wins from before the start
	}
	wins := r.wins
	if !hasRestarted {
		wins -= n.last.wins
	}
	m.unnamedWins += max(0, wins-named)
}

// mayHaveWonUnseen reports whether a term up to the given one has no known winner, and could have been won by a node after its last answer.
func (m *sampledMeter) mayHaveWonUnseen(n *sampledNode, upTo uint64) bool {
	for term := max(n.last.Term, m.meter.firstTerm+1); m.meter.counts(term) && term <= upTo; term++ {
		if !m.meter.won[term] {
			return true
		}
	}
	return false
}

// boundGap narrows the time without a leader with a reading, before the meter has seen it.
func (m *sampledMeter) boundGap(n *sampledNode, r reading) {
	wasLeading := !n.isGone && n.last.Leads
	goesOnLeading := wasLeading && r.Leads && n.last.Term == r.Term
	hasWonMeanwhile := !r.isGone && r.Won > n.last.Won
	namesNewWinner := r.leader != "" && m.meter.counts(r.Term) && !m.meter.won[r.Term]
	hasLed := r.Leads || hasWonMeanwhile || namesNewWinner
	if hasLed && m.meter.hasBegun && len(m.meter.leaders) == 0 {
		m.shortest = max(m.shortest, time.Duration(n.askedAt-m.noLeaderFrom))
	}
	if (r.Leads || hasWonMeanwhile) && m.meter.hasBegun {
		m.longest = max(m.longest, time.Duration(r.At-m.lastLed)) // even a leader that goes on leading may have been frozen meanwhile
		m.mayHaveGap = m.mayHaveGap || !goesOnLeading || r.isLate
	}
	if r.Leads {
		m.lastLed = r.At
	} else if hasWonMeanwhile && m.meter.hasBegun {
		m.lastLed = max(m.lastLed, n.askedAt) // it has led at some time since then
	}
	followsUnwatched := r.leader != "" && m.node(r.leader).askedAt == 0
	hearsLeader := r.leader != "" && r.heardAt > m.noLeaderFrom // so it runs, even if no scrape reaches it
	if hasLed || wasLeading || followsUnwatched || hearsLeader {
		m.noLeaderFrom = r.At
	}
}

// churn returns the figures up to a moment, or nil if counting has not begun.
func (m *sampledMeter) churn(now int64) *Churn {
	c := m.meter.Churn(now)
	if c == nil {
		return nil
	}
	unnamed := min(m.unnamedWins, c.WithoutWinner) // an election that was under way at the start has no term of its own
	c.LeaderChanges += unnamed
	c.WithoutWinner -= unnamed
	c.MayLackWinners = c.WithoutWinner > 0 && m.mayLackWins()
	c.Leaderless = m.shortest
	if m.mayHaveGap {
		c.LeaderlessAtMost = m.longest
	}
	if len(m.meter.leaders) == 0 {
		c.Leaderless = max(m.shortest, time.Duration(now-m.noLeaderFrom))
		c.LeaderlessAtMost = max(m.longest, time.Duration(now-m.lastLed))
	}
	return c
}

// mayLackWins reports whether a node may have won an election that neither a sample nor its counter shows.
func (m *sampledMeter) mayLackWins() bool {
	for _, n := range m.nodes {
		if n.isGone && m.mayHaveWonUnseen(n, m.meter.highestTerm) {
			return true
		}
	}
	return m.hasLostWins
}
