package protocol

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"
)

// Suffrage says in which majorities a member counts.
type Suffrage string

// The suffrages.
const (
	Voter   Suffrage = "voter"
	Learner Suffrage = "learner" // gets the log and never counts
	Joining Suffrage = "joining" // becomes a voter: counts only among the new voters of a joint configuration
	Leaving Suffrage = "leaving" // is being removed: counts only among the old voters
)

// Member is one server of a configuration.
type Member struct {
	ID       NodeID   `json:"id"`
	Suffrage Suffrage `json:"suffrage"`
	// Address is the address that the member advertises. Other nodes may be configured to dial another one.
	Address string `json:"address,omitempty"`
	// Directory is the id of the member's data directory. A node with this ID but a different directory is rejected, because it may
	// have lost votes and entries. Empty until the member has replied to a leader.
	Directory string `json:"directory,omitempty"`
}

// Configuration lists the members (§6). A change of voters takes three entries of the log: in the first configuration new
// members catch up, the second is joint, and the third has only voters and learners again. A configuration is current as
// soon as it is in the log.
type Configuration struct {
	Joint   bool     `json:"joint,omitempty"` // decisions need a majority of the old voters and a majority of the new voters
	Members []Member `json:"members"`         // ascending by id
}

// Limits of a configuration.
const (
	MaxMembers            = 64
	maxMemberText         = 256 // bytes of an id, an address, a directory id
	MaxConfigurationBytes = 128 << 10
)

// Bootstrap returns the configuration of a new cluster.
func Bootstrap(voters []NodeID) Configuration {
	var c Configuration
	for _, id := range slices.Sorted(slices.Values(voters)) {
		c.Members = append(c.Members, Member{ID: id, Suffrage: Voter})
	}
	return c
}

// Encode returns the configuration as JSON, for the log and for snapshots. The encoding must not change between versions:
// ParseConfiguration rejects stored data unless Encode produces exactly the same bytes.
func (c Configuration) Encode() []byte {
	data, err := json.Marshal(c)
	if err != nil {
		panic(fmt.Sprintf("encode configuration: %v", err)) // strings and booleans always encode
	}
	return data
}

// ParseConfiguration reads a configuration that Encode wrote. It rejects invalid configurations, and data that Encode would write
// differently.
func ParseConfiguration(data []byte) (Configuration, error) {
	if len(data) > MaxConfigurationBytes {
		return Configuration{}, fmt.Errorf("configuration of %d bytes: at most %d", len(data), MaxConfigurationBytes)
	}
	var c Configuration
	if err := json.Unmarshal(data, &c); err != nil {
		return Configuration{}, fmt.Errorf("configuration: %w", err)
	}
	if string(c.Encode()) != string(data) {
		return Configuration{}, errors.New("configuration: the JSON is not in the exact form that this version writes")
	}
	return c, c.validate()
}

func (c Configuration) validate() error {
	if len(c.Members) > MaxMembers {
		return fmt.Errorf("configuration of %d members: at most %d", len(c.Members), MaxMembers)
	}
	for i, m := range c.Members {
		switch {
		case m.ID == "" || !isText(string(m.ID)) || !isText(m.Address) || !isText(m.Directory):
			return fmt.Errorf("configuration: member %.40q has an empty id, or its id, address or directory is invalid UTF-8 or longer than %d bytes", m.ID, maxMemberText)
		case i > 0 && m.ID <= c.Members[i-1].ID:
			return fmt.Errorf("configuration: member %q follows %q: ids must be unique and in ascending order", m.ID, c.Members[i-1].ID)
		case !slices.Contains([]Suffrage{Voter, Learner, Joining, Leaving}, m.Suffrage):
			return fmt.Errorf("configuration: member %q has unknown suffrage %q", m.ID, m.Suffrage)
		}
	}
	if size := len(c.Encode()); size > MaxConfigurationBytes {
		return fmt.Errorf("configuration of %d bytes: at most %d", size, MaxConfigurationBytes)
	}
	for _, voters := range c.quorum() {
		if len(voters) == 0 {
			return errors.New("configuration: it has no voters")
		}
	}
	return nil
}

// isText reports whether a text may be a member's id, address or directory.
func isText(s string) bool { return len(s) <= maxMemberText && utf8.ValidString(s) }

// Member returns the member with an id.
func (c Configuration) Member(id NodeID) (Member, bool) {
	if i := c.find(id); i >= 0 {
		return c.Members[i], true
	}
	return Member{}, false
}

func (c Configuration) find(id NodeID) int {
	return slices.IndexFunc(c.Members, func(m Member) bool { return m.ID == id })
}

// IDs returns the members' ids in ascending order.
func (c Configuration) IDs() []NodeID {
	ids := make([]NodeID, 0, len(c.Members))
	for _, m := range c.Members {
		ids = append(ids, m.ID)
	}
	return ids
}

// Changing reports whether members are joining or leaving.
func (c Configuration) Changing() bool {
	return slices.ContainsFunc(c.Members, func(m Member) bool { return m.Suffrage == Joining || m.Suffrage == Leaving })
}

// Votes reports whether a member counts in some majority.
func (c Configuration) Votes(id NodeID) bool {
	m, ok := c.Member(id)
	return ok && (m.Suffrage == Voter || m.Suffrage == Leaving || c.Joint && m.Suffrage == Joining)
}

func (c Configuration) String() string {
	var words []string
	for _, m := range c.Members {
		word := string(m.ID)
		if m.Suffrage != Voter {
			word += " (" + string(m.Suffrage) + ")"
		}
		words = append(words, word)
	}
	if c.Joint {
		return "joint: " + strings.Join(words, ", ")
	}
	return strings.Join(words, ", ")
}

func (c Configuration) sameSuffrages(other Configuration) bool {
	return c.Joint == other.Joint && slices.EqualFunc(c.Members, other.Members, func(a, b Member) bool {
		return a.ID == b.ID && a.Suffrage == b.Suffrage
	})
}

// quorum returns the voters, or in a joint configuration the old and the new voters (§6).
func (c Configuration) quorum() quorum {
	var before, after []NodeID
	for _, m := range c.Members {
		if m.Suffrage == Voter || m.Suffrage == Leaving {
			before = append(before, m.ID)
		}
		if m.Suffrage == Voter || m.Suffrage == Joining {
			after = append(after, m.ID)
		}
	}
	if c.Joint {
		return quorum{before, after}
	}
	return quorum{before}
}

// Decides reports whether a set of members contains a majority of each set of voters. in(id) reports whether id is in the set.
func (c Configuration) Decides(in func(NodeID) bool) bool {
	votes := make(map[NodeID]bool, len(c.Members))
	for _, m := range c.Members {
		votes[m.ID] = in(m.ID)
	}
	won, _ := c.quorum().tally(votes)
	return won
}
