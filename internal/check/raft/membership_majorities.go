package raft

import (
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

// majorities judges elections and commits in order of time: each needs a majority of the configuration that was current on
// the leader at that moment.
//
// A node records a vote or a durable append in its event log before it replies. So the events show every vote and every stored entry
// that a leader could have counted.
//
// After its disk is wiped, a node does not count towards a majority until it is removed from the cluster and added again. Exception: if
// the members did not know the id of its old data directory, they cannot notice the wipe, so the node still counts.
type majorities struct {
	*check.Result
	committed          []configurationReport
	nodes              map[string]*member
	votes              map[candidacy][]string // the nodes that granted their vote
	elections, commits int
}

// member is what one node has reported so far.
type member struct {
	log     nodeLog
	current *configuration       // the configuration that this node uses; nil: not known
	wiped   *configurationReport // the newest committed configuration when its disk was wiped; nil: never wiped
}

// candidacy is one candidate in one term.
type candidacy struct {
	term      uint64
	candidate string
}

func judgeMajorities(r *check.Result, committed []configurationReport) (elections, commits int) {
	m := majorities{Result: r, committed: committed, nodes: map[string]*member{}, votes: map[candidacy][]string{}}
	for e := range eventsByTime(r.Run) {
		m.event(e)
	}
	return m.elections, m.commits
}

func (m *majorities) node(id string) *member {
	if m.nodes[id] == nil {
		m.nodes[id] = &member{}
	}
	return m.nodes[id]
}

func (m *majorities) event(e observe.Event) {
	n := m.node(e.Node)
	switch e.Event {
	case observe.EventWipe:
		n.current = nil
		if e.Directory != "" {
			newest, _ := newestCommitted(m.committed, e.Mono)
			n.wiped = &newest
		}
	case observe.EventStart:
		n.current = nil
	case observe.EventConfiguration:
		c := configurationOf(e)
		n.current = &c
	case observe.EventVote:
		if c := (candidacy{e.Term, e.Candidate}); e.Granted {
			m.votes[c] = append(m.votes[c], e.Node)
		}
	case observe.EventRole:
		if e.Role == observe.RoleLeader && n.current != nil {
			m.elected(*n.current, e)
		}
	case observe.EventCommit:
		if e.Role == observe.RoleLeader && n.current != nil && len(e.Entries) > 0 {
			m.commit(*n.current, e)
		}
	}
	n.log.apply(e)
}

func (m *majorities) elected(current configuration, e observe.Event) {
	m.elections++
	votes := m.votes[candidacy{e.Term, e.Node}]
	voted := func(id string) bool { return slices.Contains(votes, id) }
	if counted, excluded := m.count(current, voted); !counted.majorityOf(current) {
		failEvent(m.Result, e, "%s became leader of term %d with the votes of %v%s; it needs those of a majority of the members (%v, as of entry %d)",
			e.Node, e.Term, counted, excluded.wipedNote(), current, current.index)
	}
}

// commit checks that a majority had the leader's newest committed entry on disk.
func (m *majorities) commit(current configuration, e observe.Event) {
	m.commits++
	entry := knownSlot(e.Entries[len(e.Entries)-1])
	holds := func(id string) bool {
		n := m.node(id)
		return n.log.durable >= e.Last && n.log.at(e.Last).matches(entry)
	}
	if counted, excluded := m.count(current, holds); !counted.majorityOf(current) {
		failEvent(m.Result, e, "%s committed entry %d, which only %v had on disk%s; a majority of the members must have it (%v, as of entry %d)",
			e.Node, e.Last, counted, excluded.wipedNote(), current, current.index)
	}
}

// count returns the members that agree. A member whose disk was wiped is returned in "excluded" instead of "counted".
func (m *majorities) count(c configuration, agrees func(id string) bool) (counted, excluded nodeList) {
	for _, member := range c.members {
		switch {
		case !agrees(member.ID):
		case m.lostDisk(member.ID, c):
			excluded = append(excluded, member.ID)
		default:
			counted = append(counted, member.ID)
		}
	}
	return counted, excluded
}

// lostDisk reports whether a node's disk was wiped since it became a member of c. It returns false if the node was removed after the wipe
// and then added again.
func (m *majorities) lostDisk(id string, c configuration) bool {
	wiped := m.node(id).wiped
	if wiped == nil || wiped.suffrage(id) == "" {
		return false
	}
	return !slices.ContainsFunc(m.committed, func(later configurationReport) bool {
		return later.index > wiped.index && later.index <= c.index && later.suffrage(id) == ""
	})
}

// nodeList is a list of nodes in a finding.
type nodeList []string

func (l nodeList) majorityOf(c configuration) bool {
	return c.majority(func(id string) bool { return slices.Contains(l, id) })
}

func (l nodeList) String() string {
	if len(l) == 0 {
		return "no node"
	}
	return strings.Join(l, ", ")
}

func (l nodeList) wipedNote() string {
	if len(l) == 0 {
		return ""
	}
	return " (without " + l.String() + ", whose disk was wiped after it had become a member)"
}
