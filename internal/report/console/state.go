package console

import (
	"slices"
	"time"

	"whitewater/internal/driver"
	"whitewater/internal/evidence/churn"
)

// State is everything that the page shows.
type State struct {
	At       time.Time `json:"at"`
	Headline string    `json:"headline"` // one sentence
	Tone     Tone      `json:"tone"`
	Problems []Problem `json:"problems"` // the most important first
	Nodes    []Node    `json:"nodes"`
	Links    []Link    `json:"links"`
	Clients  []Second  `json:"clients"` // operations of the last minute
	Load     string    `json:"load"`    // state of the clients: "running" or "stopped"; "": there are no clients
	Events   []Event   `json:"events"`  // the newest first

	HeartbeatLimit int          `json:"heartbeat_limit"`
	Churn          *churn.Churn `json:"churn,omitempty"`      // since the console started; nil: the system does not show it, or nobody has led
	ChurnText      string       `json:"churn_text,omitempty"` // the same in words

	Facts   []string `json:"facts"`   // what nodes say about themselves: leader, term, committed, applied
	Hidden  string   `json:"hidden"`  // a sentence that lists the facts that nodes do not report; "": they report all
	Actions []string `json:"actions"` // what can be done to this system
	Spare   string   `json:"spare"`   // a node that does not run and can be added; "": none

	Faults []Offer `json:"faults"` // those of the actions that start a fault on a node

	Scenarios []Offer `json:"scenarios,omitempty"`
	Run       *Run    `json:"run,omitempty"` // the scenario that runs, or the last one

	linksUnknown bool // the proxy has not answered
}

// Tone says how serious a state is.
type Tone string

// The tones.
const (
	Good     Tone = "pass"
	Degraded Tone = "unknown" // clients are served, but something is broken
	Bad      Tone = "fail"    // clients cannot write
)

// Problem is something that is wrong, and the action that ends it.
type Problem struct {
	Text   string  `json:"text"`
	Remedy *Action `json:"remedy,omitempty"`
}

// Role is what a node does.
type Role string

// The roles. The first three are Raft's. If a system does not report roles, its running nodes have the role Runs.
const (
	Leader    Role = "leader"
	Follower  Role = "follower"
	Candidate Role = "candidate"
	Runs      Role = "runs"
	Paused    Role = "paused"
	Down      Role = "down"
	Silent    Role = "silent" // its process runs, but it does not answer
)

// Node is the state of one node. If the node does not answer, the numbers are the last ones that it reported.
type Node struct {
	ID      string   `json:"id"`
	URL     string   `json:"url"`
	Role    Role     `json:"role"`
	Term    uint64   `json:"term"`
	Leader  string   `json:"leader"` // the leader that this node follows; "": none
	Last    uint64   `json:"last"`   // index of the last entry of its log
	Commit  uint64   `json:"commit"`
	Applied uint64   `json:"applied"`
	Members []string `json:"members"` // the members according to this node
	Member  bool     `json:"member"`  // whether this node is a member
	Past    []Span   `json:"past"`    // its roles in the last minute

	Heartbeats driver.Heartbeats `json:"heartbeats,omitzero"` // zero if it does not answer
}

// answers reports whether the node is running and not silent.
func (n Node) answers() bool {
	return slices.Contains([]Role{Leader, Follower, Candidate, Runs}, n.Role)
}

// Span is a time in which a node had one role. It ends when the next one begins.
type Span struct {
	From time.Time `json:"from"`
	Role Role      `json:"role"`
	Term uint64    `json:"term"`
}

// Link is one direction between two nodes.
type Link struct {
	From   string   `json:"from"`
	To     string   `json:"to"`
	Cut    bool     `json:"cut"`              // nothing that From sends reaches To
	Faults []string `json:"faults,omitempty"` // other faults, in words
}

// Second counts the operations of clients that ended in one second.
type Second struct {
	Unix   int64 `json:"unix"`
	OK     int   `json:"ok"`
	Failed int   `json:"failed"` // includes operations whose outcome is unknown
}

// Event is something that has happened.
type Event struct {
	At   time.Time `json:"at"`
	Text string    `json:"text"`
	*Shown
}

// Shown holds the shell commands that are equivalent to an action, for the page to display.
type Shown struct {
	Commands []string `json:"commands"` // in a shell
	Calls    []string `json:"calls"`    // the same with curl
}

// Offer is a scenario or a fault that can be started.
type Offer struct {
	Name    string `json:"name"`
	Text    string `json:"text"`              // what it does
	Planted bool   `json:"planted,omitempty"` // its nodes have a planted bug
}

// Run is a scenario that runs or has run.
type Run struct {
	Name string `json:"name"`
	Text string `json:"text"`           // what it does
	Now  string `json:"now,omitempty"`  // the current step, or the phase outside the steps; "": the run has ended
	Line int    `json:"line,omitempty"` // line of the current step in File; 0: no step
	File string `json:"file,omitempty"` // text of the scenario's file; only /api/scenario has it

	Verdict Tone   `json:"verdict,omitempty"`
	Story   string `json:"story,omitempty"`  // the verdict in words
	Report  string `json:"report,omitempty"` // path of the report on disk
	Link    string `json:"link,omitempty"`   // URL of the report, relative to the page

	Shown // how to start the run from a shell
}

// node returns the node with this id, or nil.
func (s *State) node(id string) *Node {
	i := slices.IndexFunc(s.Nodes, func(n Node) bool { return n.ID == id })
	if i < 0 {
		return nil
	}
	return &s.Nodes[i]
}

// cut reports whether all messages from the first node to the second are dropped.
func (s *State) cut(from, to string) bool {
	return slices.ContainsFunc(s.Links, func(l Link) bool { return l.Cut && l.From == from && l.To == to })
}
