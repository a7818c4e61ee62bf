package protocol

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// Change adds and removes any number of members in one step of joint consensus (§6).
type Change struct {
	Add    []Member // each becomes a voter once it has caught up, unless its Suffrage is Learner; Directory is ignored
	Remove []NodeID

	// AliveSince guards against removing the wrong voter. Unless it is zero, the change is refused with ErrNoQuorum if no majority of the
	// remaining voters has replied since then. One that lacks committed entries must also have stored some. Added voters count as alive,
	// because the change waits until they have caught up.
	AliveSince time.Time
}

// begin returns the first configuration of a change. If voters are added, this configuration is not joint yet, because the new voters must
// catch up first. Otherwise it is joint if voters are removed, and final if only learners change.
func (c Configuration) begin(change Change) (Configuration, error) {
	if len(change.Add)+len(change.Remove) == 0 {
		return c, fmt.Errorf("%w: it adds and removes no member", ErrChange)
	}
	next := Configuration{Members: slices.Clone(c.Members)}
	for _, id := range change.Remove {
		i := next.find(id)
		switch {
		case i < 0:
			return c, fmt.Errorf("%w: %q is not a member", ErrChange, id)
		case next.Members[i].Suffrage == Leaving:
			return c, fmt.Errorf("%w: %q is already being removed", ErrChange, id)
		case next.Members[i].Suffrage == Learner:
			next.Members = slices.Delete(next.Members, i, i+1)
		default:
			next.Members[i].Suffrage = Leaving
		}
	}
	for _, m := range change.Add {
		if err := next.add(m); err != nil {
			return c, err
		}
	}
	slices.SortFunc(next.Members, func(a, b Member) int { return strings.Compare(string(a.ID), string(b.ID)) })
	joining := slices.ContainsFunc(next.Members, func(m Member) bool { return m.Suffrage == Joining })
	next.Joint = next.Changing() && !joining
	if len(next.finished().quorum()[0]) == 0 {
		return c, fmt.Errorf("%w: no voter would be left", ErrChange)
	}
	if err := next.validate(); err != nil {
		return c, fmt.Errorf("%w: %w", ErrChange, err)
	}
	return next, nil
}

// add adds a member, or makes a learner a voter.
func (c *Configuration) add(m Member) error {
	suffrage := Joining
	if m.Suffrage == Learner {
		suffrage = Learner
	}
	switch i := c.find(m.ID); {
	case i < 0:
		c.Members = append(c.Members, Member{ID: m.ID, Suffrage: suffrage, Address: m.Address})
	case c.Members[i].Suffrage == Learner && suffrage == Joining:
		c.Members[i].Suffrage = Joining
		if m.Address != "" {
			c.Members[i].Address = m.Address
		}
	default:
		return fmt.Errorf("%w: %q is a member already (%s)", ErrChange, m.ID, c.Members[i].Suffrage)
	}
	return nil
}

// joint returns the next configuration, once the joining members have caught up.
func (c Configuration) joint() Configuration {
	return Configuration{Joint: true, Members: slices.Clone(c.Members)}
}

// finished returns the last configuration of a change, once the joint one is committed.
func (c Configuration) finished() Configuration {
	return c.settled(Joining, Leaving)
}

// canceled returns the configuration without the change, which must not be joint yet.
func (c Configuration) canceled() Configuration {
	return c.settled(Leaving, Joining)
}

// settled turns the members of one suffrage into voters and removes those of another.
func (c Configuration) settled(stays, goes Suffrage) Configuration {
	var next Configuration
	for _, m := range c.Members {
		switch m.Suffrage {
		case goes:
			continue
		case stays:
			m.Suffrage = Voter
		}
		next.Members = append(next.Members, m)
	}
	return next
}

// cancels reports whether a new change cancels the running one: the new one only removes joining members, and c is not joint yet.
func (c Configuration) cancels(change Change) bool {
	if c.Joint || len(change.Add) > 0 || len(change.Remove) == 0 {
		return false
	}
	return !slices.ContainsFunc(change.Remove, func(id NodeID) bool {
		m, _ := c.Member(id)
		return m.Suffrage != Joining
	})
}
