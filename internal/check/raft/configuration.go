package raft

import (
	"cmp"
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

// configuration is the set of members that one log entry defines.
type configuration struct {
	index   uint64 // index of that log entry
	joint   bool
	members []observe.Member // ascending by id
}

// configurationReport is a configuration as a node reported it.
type configurationReport struct {
	configuration
	committed bool
	node      string
	mono      int64
}

func configurationOf(e observe.Event) configuration {
	return configuration{index: e.Index, joint: e.Joint, members: e.Members}
}

// configurations returns all reported configurations in order of time. A node that waits to be added reports an empty one,
// which is left out.
func configurations(r *check.Run) []configurationReport {
	var all []configurationReport
	for _, node := range r.Nodes {
		for e := range r.EventsOf(node).Rare() {
			if e.Event == observe.EventConfiguration && len(e.Members) > 0 {
				all = append(all, configurationReport{configurationOf(e), e.Committed, node, e.Mono})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b configurationReport) int { return cmp.Compare(a.mono, b.mono) })
	return all
}

// newestCommitted returns the committed configuration with the highest index among those reported at the given time or earlier.
func newestCommitted(reports []configurationReport, by int64) (newest configurationReport, found bool) {
	for _, c := range reports {
		if c.committed && c.mono <= by && (!found || c.index > newest.index) {
			newest, found = c, true
		}
	}
	return newest, found
}

// allVoters is the configuration of a system that reports none: every node is a voter.
func allVoters(r *check.Run) configuration {
	var c configuration
	for _, n := range r.Nodes {
		c.members = append(c.members, observe.Member{ID: n, Suffrage: observe.Voter})
	}
	return c
}

// currentBetween returns the configurations that some node may have used in an interval: the newest one committed by the interval's start,
// and every newer one reported before its end.
func currentBetween(r *check.Run, reports []configurationReport, from, to int64) []configuration {
	var current []configuration
	base, known := newestCommitted(reports, from)
	if known {
		current = append(current, base.configuration)
	}
	for _, c := range reports {
		same := func(other configuration) bool { return other.index == c.index && other.same(c.configuration) }
		if c.mono < to && (!known || c.index > base.index) && !slices.ContainsFunc(current, same) {
			current = append(current, c.configuration)
		}
	}
	if len(current) == 0 {
		return []configuration{allVoters(r)}
	}
	return current
}

// same reports whether c and other have the same members in the same state.
func (c configuration) same(other configuration) bool {
	return c.joint == other.joint && slices.Equal(c.members, other.members)
}

// suffrage returns the suffrage of a member, or "" if the node is not a member.
func (c configuration) suffrage(node string) string {
	for _, m := range c.members {
		if m.ID == node {
			return m.Suffrage
		}
	}
	return ""
}

// voterSets returns the sets of voters; a decision needs a majority of each. A joint configuration has two sets: the old and the
// new voters (§6).
func (c configuration) voterSets() [][]string {
	var before, after []string
	for _, m := range c.members {
		if m.Suffrage == observe.Voter || m.Suffrage == observe.Leaving {
			before = append(before, m.ID)
		}
		if m.Suffrage == observe.Voter || m.Suffrage == observe.Joining {
			after = append(after, m.ID)
		}
	}
	if c.joint {
		return [][]string{before, after}
	}
	return [][]string{before}
}

// votes reports whether a node belongs to a voter set.
func (c configuration) votes(node string) bool {
	return slices.ContainsFunc(c.voterSets(), func(voters []string) bool { return slices.Contains(voters, node) })
}

// majority reports whether the nodes for which agrees(node) is true are a majority of each voter set.
func (c configuration) majority(agrees func(node string) bool) bool {
	for _, voters := range c.voterSets() {
		count := 0
		for _, node := range voters {
			if agrees(node) {
				count++
			}
		}
		if count <= len(voters)/2 {
			return false
		}
	}
	return true
}

func (c configuration) has(suffrage string) bool {
	return slices.ContainsFunc(c.members, func(m observe.Member) bool { return m.Suffrage == suffrage })
}

// changing reports whether a change of voters is under way.
func (c configuration) changing() bool { return c.has(observe.Joining) || c.has(observe.Leaving) }

// completed returns the configuration that results if the current change completes.
func (c configuration) completed() configuration { return c.resolve(observe.Joining, observe.Leaving) }

// rolledBack returns the configuration that results if the current change is rolled back.
func (c configuration) rolledBack() configuration { return c.resolve(observe.Leaving, observe.Joining) }

// resolve returns a copy of c with two changes. Members whose suffrage equals "keep" become voters. Members whose suffrage equals "remove"
// are left out.
func (c configuration) resolve(keep, remove string) configuration {
	var next configuration
	for _, m := range c.members {
		if m.Suffrage == remove {
			continue
		}
		if m.Suffrage == keep {
			m.Suffrage = observe.Voter
		}
		next.members = append(next.members, m)
	}
	return next
}

// leadsTo reports whether next may follow c: nothing changes, a change begins, or the one under way takes its next step or
// is rolled back.
func (c configuration) leadsTo(next configuration) bool {
	switch {
	case c.same(next):
		return true
	case c.joint:
		return next.same(c.completed())
	case c.changing():
		joint := configuration{joint: true, members: c.members}
		return c.has(observe.Joining) && next.same(joint) || next.same(c.rolledBack())
	}
	return c.begins(next)
}

// begins reports whether next is a valid first step of a membership change from c. No change may be under way in c. Each voter of c must
// be a voter or leaving in next. Every other node must be a learner, joining or absent in next.
func (c configuration) begins(next configuration) bool {
	for _, m := range c.members {
		if now := next.suffrage(m.ID); m.Suffrage == observe.Voter && now != observe.Voter && now != observe.Leaving {
			return false
		}
	}
	for _, m := range next.members {
		if c.suffrage(m.ID) != observe.Voter && m.Suffrage != observe.Learner && m.Suffrage != observe.Joining {
			return false
		}
	}
	return next.joint == (next.changing() && !next.has(observe.Joining))
}

// String returns the members as in "joint: n1, n2 (leaving)".
func (c configuration) String() string {
	var words []string
	for _, m := range c.members {
		word := m.ID
		if m.Suffrage != observe.Voter {
			word += " (" + m.Suffrage + ")"
		}
		words = append(words, word)
	}
	text := strings.Join(words, ", ")
	if c.joint {
		return "joint: " + text
	}
	return text
}
