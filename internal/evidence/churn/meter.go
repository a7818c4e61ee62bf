package churn

import (
	"slices"
	"time"
)

// Sighting is what is known of a node at one moment. Of a node that is down or frozen, only At and Node are known.
type Sighting struct {
	At    int64 // in nanoseconds, by any clock
	Node  string
	Term  uint64
	Leads bool
	Won   uint64 // a term that this node knows to have had a winner; 0: none
}

// Meter measures the churn of one cluster. The zero value is ready.
type Meter struct {
	firstTerm   uint64          // elections up to this term do not count; 0: none counts yet
	highestTerm uint64          // of any node
	won         map[uint64]bool // the terms after firstTerm that had a winner

	hasBegun        bool
	leaderlessSince int64 // valid while hasBegun, and nobody leads
	longest         time.Duration

	reigns  []Reign
	leaders map[string]int // the nodes that lead now, with the positions of their reigns
}

// Begin starts to count now, for a cluster that was running before. If it has no leader, the time without one begins here.
func (m *Meter) Begin(at int64) {
	m.hasBegun = true
	m.leaderlessSince = at
	m.firstTerm = m.highestTerm
	m.longest = 0
	clear(m.won)
}

// See takes a sighting. Call it in the order of their times.
func (m *Meter) See(s Sighting) {
	m.highestTerm = max(m.highestTerm, s.Term)
	position, wasLeader := m.leaders[s.Node]
	if wasLeader && s.Leads && m.reigns[position].Term == s.Term {
		return
	}
	if wasLeader {
		m.reigns[position].To = s.At
		delete(m.leaders, s.Node)
		m.leaderlessSince = s.At
	}
	m.noteWinner(s.Won)
	if s.Leads {
		m.beginReign(s)
	}
}

func (m *Meter) beginReign(s Sighting) {
	m.longest = m.longestUntil(s.At)
	m.hasBegun = true
	if m.firstTerm == 0 {
		m.firstTerm = s.Term
	}
	m.noteWinner(s.Term)
	if m.leaders == nil {
		m.leaders = map[string]int{}
	}
	m.leaders[s.Node] = len(m.reigns)
	m.reigns = append(m.reigns, Reign{Node: s.Node, Term: s.Term, From: s.At})
}

// counts reports whether the election of a term is a part of the churn.
func (m *Meter) counts(term uint64) bool { return m.firstTerm > 0 && term > m.firstTerm }

func (m *Meter) noteWinner(term uint64) {
	if !m.counts(term) {
		return
	}
	if m.won == nil {
		m.won = map[uint64]bool{}
	}
	m.won[term] = true
}

// longestUntil returns the longest time without a leader, including one that has not ended.
func (m *Meter) longestUntil(now int64) time.Duration {
	if !m.hasBegun || len(m.leaders) > 0 {
		return m.longest
	}
	return max(m.longest, time.Duration(now-m.leaderlessSince))
}

// Churn returns the figures up to a moment, or nil if counting has not begun. An election that is under way has no winner yet.
func (m *Meter) Churn(now int64) *Churn {
	if !m.hasBegun {
		return nil
	}
	c := &Churn{LeaderChanges: len(m.won), Leaderless: m.longestUntil(now)}
	if m.firstTerm > 0 {
		c.WithoutWinner = int(m.highestTerm-m.firstTerm) - len(m.won)
	}
	return c
}

// Reigns returns who has led up to a moment, by the beginning of the reign. Two overlap while a leader does not know its successor.
func (m *Meter) Reigns(now int64) []Reign {
	reigns := slices.Clone(m.reigns)
	for _, position := range m.leaders {
		reigns[position].To = now
	}
	return reigns
}
