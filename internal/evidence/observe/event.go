package observe

import (
	"encoding/json"
	"fmt"
)

// Names of events.
const (
	EventStart         = "start"
	EventRole          = "role"
	EventLeader        = "leader"
	EventVote          = "vote"
	EventAppend        = "append"
	EventDurable       = "durable"
	EventTruncate      = "truncate"
	EventCommit        = "commit"
	EventApply         = "apply"
	EventSnapshot      = "snapshot"
	EventInstall       = "install"
	EventConfiguration = "configuration"
	EventStop          = "stop"
	EventWipe          = "wipe" // written by the harness when it deletes the node's data directory
)

// RoleLeader is the role of a leader. The other roles are follower, pre_candidate and candidate.
const RoleLeader = "leader"

// Entry is what an event reports of a log entry: its term and its checksum (CRC-32C over kind, term, index and data).
type Entry [2]uint64

// Term returns the entry's term.
func (e Entry) Term() uint64 { return e[0] }

// Checksum returns the entry's checksum.
func (e Entry) Checksum() uint64 { return e[1] }

func (e Entry) String() string {
	if e.Term() == 0 { // not known
		return fmt.Sprintf("checksum %08x", e.Checksum())
	}
	return fmt.Sprintf("term %d, checksum %08x", e[0], e[1])
}

// Event is one line of a node's event log. A comment such as "role, stop" lists the events that set the field.
type Event struct {
	Seq   uint64 `json:"seq"`  // 1, 2, 3 … within the incarnation
	Inc   string `json:"inc"`  // incarnation: one process of the node
	Mono  int64  `json:"mono"` // CLOCK_MONOTONIC nanoseconds
	Node  string `json:"node"`
	Term  uint64 `json:"term"` // the node's current term
	Event string `json:"event"`

	VotedFor string `json:"voted_for,omitempty"` // start
	LastTerm uint64 `json:"last_term,omitempty"` // start, snapshot, install

	Role    string `json:"role,omitempty"`   // role, commit
	OldRole string `json:"-"`                // role: "from" in the file
	Reason  string `json:"reason,omitempty"` // role, stop

	Leader    string `json:"leader,omitempty"`    // leader
	Candidate string `json:"candidate,omitempty"` // vote
	Granted   bool   `json:"granted,omitempty"`   // vote

	// First and Last are log indexes. In append, durable, commit and apply events, they are the range of entries. In a start event, they
	// are the range of the recovered log. In a snapshot event, the snapshot ends at Last and the log now begins after First. In an
	// install event, the log now begins after Last.
	First   uint64  `json:"first,omitempty"`
	Last    uint64  `json:"last,omitempty"`
	Entries []Entry `json:"entries,omitempty"` // append, commit, apply: First to Last
	Durable bool    `json:"durable,omitempty"` // append
	From    uint64  `json:"-"`                 // truncate: the first index that was removed; "from" in the file

	// Index is the index of the configuration's log entry. If the configuration comes from a snapshot, Index is that snapshot's last index.
	// The first configuration has index 0.
	Index     uint64   `json:"index,omitempty"`     // configuration
	Committed bool     `json:"committed,omitempty"` // configuration
	Joint     bool     `json:"joint,omitempty"`     // configuration
	Members   []Member `json:"members,omitempty"`   // configuration
	Directory string   `json:"directory,omitempty"` // wipe: the id of the deleted data directory; "" if no running node knew the id
}

// Member is one member of a configuration.
type Member struct {
	ID       string `json:"id"`
	Suffrage string `json:"suffrage"`
}

// The values of Member.Suffrage.
const (
	Voter   = "voter"
	Learner = "learner" // does not vote
	Joining = "joining" // catches up, and votes in the new half of a joint configuration
	Leaving = "leaving" // votes in the old half only
)

// UnmarshalJSON reads the field "from" into OldRole if it is a string, else into From.
func (e *Event) UnmarshalJSON(data []byte) error {
	type plain Event
	line := struct {
		*plain
		From json.RawMessage `json:"from"`
	}{plain: (*plain)(e)}
	if err := json.Unmarshal(data, &line); err != nil {
		return err
	}
	if len(line.From) == 0 {
		return nil
	}
	var into any = &e.From
	if line.From[0] == '"' {
		into = &e.OldRole
	}
	if err := json.Unmarshal(line.From, into); err != nil {
		return fmt.Errorf("field from: %w", err)
	}
	return nil
}
