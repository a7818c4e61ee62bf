package view

import (
	"time"

	"whitewater/internal/check"
	"whitewater/internal/network/request"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/load"
)

// Run is one run of a scenario.
type Run struct {
	Workload string `json:"workload,omitempty"` // what the clients do; it completes "The clients …"
	Model    string `json:"model,omitempty"`    // set only for a history of another program, which has no nodes, seed or scenario file

	IsObserved bool `json:"-"` // the harness has not started the cluster, so there is no seed, scenario file or list of faults

	Promises []string `json:"promises,omitempty"` // what the run was judged by; none: the default of the workload

	Scenario    string `json:"scenario"`
	File        string `json:"file,omitempty"` // path of the scenario file; "": from the catalogue
	Description string `json:"description"`    // what the scenario shows
	Source      string `json:"source"`         // text of the scenario file
	Seed        uint64 `json:"seed,string"`    // a string, because JavaScript cannot hold every uint64
	Again       string `json:"again"`          // the command that runs the scenario again with this seed
	Folder      string `json:"folder"`
	Index       string `json:"-"` // link to the page that lists this run among others; "": there is none

	Plan     string    `json:"plan,omitempty"` // the scenario as it ran, with settings and time limits; "": the same as Source
	Programs []Program `json:"programs,omitempty"`
	// NoMachines is why the nodes used the proxy, although their system file asks for machines.
	NoMachines string `json:"noMachines,omitempty"`

	Started time.Time     `json:"started"`
	Took    time.Duration `json:"took"`
	Clock   int64         `json:"clock,string"` // CLOCK_MONOTONIC in nanoseconds at time 0
	End     time.Duration `json:"end"`          // when the clients ended

	Verdict    check.Verdict `json:"verdict"`
	Unknown    string        `json:"-"`                     // see runfolder.KindOfUnknown
	Summary    string        `json:"summary"`               // the summary line that the harness printed
	Story      string        `json:"story"`                 // one sentence for a reader who does not know the project
	Control    string        `json:"-"`                     // what control runs say about the failure; "": there were none
	PlantedBug string        `json:"planted_bug,omitempty"` // the nodes ran with this bug, and a check must find it
	CaughtBy   string        `json:"caught_by,omitempty"`   // the check that found the planted bug

	Warnings []runfolder.Warning `json:"warnings,omitempty"`

	Course        []Moment       `json:"course"` // what happened, by time
	Focus         *Range         `json:"focus"`  // the time to look at first; nil: nothing failed at a known time
	Checks        []Check        `json:"checks"` // the one that Story is about comes first
	Faults        []Fault        `json:"faults"`
	Nodes         []Node         `json:"nodes"`
	Acknowledged  map[string]int `json:"acknowledged"`         // operations by kind
	Refused       int            `json:"refused,omitempty"`    // operations that had no effect
	Unanswered    int            `json:"unanswered,omitempty"` // operations of unknown outcome
	Elections     []Election     `json:"elections"`
	Heartbeats    *Heartbeats    `json:"heartbeats,omitempty"`
	Figures       Figures        `json:"-"`
	Operations    []Operation    `json:"operations"`              // by the time of their call
	Sampled       int            `json:"sampled"`                 // n: Operations keeps only every n-th of the acknowledged ones
	Lost          []LostWrite    `json:"lost,omitempty"`          // by time
	LostCount     int            `json:"lost_count,omitempty"`    // all lost writes; Lost may list fewer
	Contradiction *Contradiction `json:"contradiction,omitempty"` // nil: the clients' operations can be explained, or were not judged
	Messages      []Message      `json:"messages"`                // between the nodes, by time
	Logs          []Line         `json:"logs"`                    // by time
	Missing       []string       `json:"missing"`                 // what the run does not show, one sentence each

	Commands     []Command `json:"commands,omitempty"` // the user's test commands, in the order in which they begin
	Quiet        []Range   `json:"quiet,omitempty"`    // the times without faults that they have asked for
	NoLoad       bool      `json:"-"`                  // the run had neither clients nor test commands
	OnlyCommands bool      `json:"-"`                  // the run had no built-in clients

	Files   []ChangedFile `json:"-"` // see ChangedFiles
	Printed *Printed      `json:"-"`

	Skips []Skip `json:"skips,omitempty"`

	Requests Requests `json:"-"`
	Links    []*Link  `json:"links,omitempty"`

	listed bool // Summary only lists the checks that have the verdict
}

// Program is a program that took part in a run.
type Program struct {
	Role     string    `json:"role"` // harness, proxy, node or client
	Path     string    `json:"path"`
	Version  string    `json:"version,omitempty"` // "": the program does not tell
	Bytes    int64     `json:"bytes"`
	Modified time.Time `json:"modified"`
}

// Range is a part of the run.
type Range struct {
	From time.Duration `json:"from"`
	To   time.Duration `json:"to"`
}

// Check is the result of one check.
type Check struct {
	Name       string         `json:"name"`
	Property   string         `json:"property,omitempty"` // what must hold
	Verdict    check.Verdict  `json:"verdict"`
	Summary    string         `json:"summary"`
	At         *time.Duration `json:"at,omitempty"`    // the earliest failure; nil: it has no single moment
	Seen       *time.Duration `json:"seen,omitempty"`  // when that failure came to light, if that was later
	Count      int            `json:"count,omitempty"` // number of failures; 0: not recorded
	Node       string         `json:"node,omitempty"`
	Evidence   []string       `json:"evidence,omitempty"`
	Operations []int          `json:"operations,omitempty"` // ids of the operations that show the failure
	Allowed    []string       `json:"-"`                    // linearizability only: see Contradiction.Allowed
	Plots      []check.Plot   `json:"-"`                    // the series of a broken rule about metrics
	Cycle      *check.Cycle   `json:"-"`                    // see Run.Cycle

	Anomaly string `json:"anomaly,omitempty"` // the kind of a wrong answer, as in "stale read"

	finding check.Finding
}

// Fault is a fault and the time in which it was active.
type Fault struct {
	Name   string             `json:"name"`
	Kind   string             `json:"kind"`
	Text   string             `json:"text"`             // what it did, as in "n1 was killed"
	Target string             `json:"target,omitempty"` // as the scenario names it
	Then   string             `json:"then,omitempty"`   // what a failpoint did
	Nodes  []string           `json:"nodes,omitempty"`
	Links  [][2]string        `json:"links,omitempty"` // affected links, as caller and callee
	On     []string           `json:"on"`              // affected nodes; for a partition, those that were cut off
	From   time.Duration      `json:"from"`
	To     time.Duration      `json:"to"` // the end of the run if the fault never ended
	Effect map[string]float64 `json:"effect,omitempty"`

	Details []string `json:"details,omitempty"` // what exactly it did, besides Run.Files

	how       string // see check.Fault.How
	direction string // see check.Fault.Direction
	hit       *request.Hit
	carries   string // the identifier of a trail that its request is part of
}

// AtRequest reports whether the fault was aimed at a single request.
func (f Fault) AtRequest() bool { return f.hit != nil }

// Node is what one node did.
type Node struct {
	ID      string  `json:"id"`
	Spans   []Span  `json:"spans"`   // in order, without gaps, from the node's first start
	Commit  []Point `json:"commit"`  // the commit index, whenever it changed
	Applied []Point `json:"applied"` // the index of the last applied entry
	Events  []Event `json:"events"`  // votes, snapshots and other events that a reader looks for
}

// The roles of a node beside follower, pre_candidate, candidate and leader.
const (
	Down    = "down"    // it has no process
	Running = "running" // the system does not show who leads
)

// Span is a time in which neither the role nor the term of a node changed.
type Span struct {
	From time.Duration `json:"from"`
	To   time.Duration `json:"to"`
	Role string        `json:"role"`
	Term uint64        `json:"term"`
}

// Point is the value of an index from a moment on.
type Point struct {
	At    time.Duration `json:"at"`
	Value int64         `json:"value"` // -1: the node was down
}

// Event is something that happened on a node.
type Event struct {
	At   time.Duration `json:"at"`
	Kind string        `json:"kind"` // as in docs/raftnode/metrics.md
	Text string        `json:"text"`
}

// Election is the election of a leader.
type Election struct {
	At    time.Duration `json:"at"`
	Node  string        `json:"node"`
	Term  uint64        `json:"term"`
	Group string        `json:"group,omitempty"` // in a system whose groups have a leader each
}

// Operation is one operation of a client.
type Operation struct {
	ID       int           `json:"id"`
	Client   string        `json:"client"`
	Kind     load.Kind     `json:"kind"`
	Key      string        `json:"key,omitempty"`
	Input    string        `json:"input,omitempty"`
	Output   string        `json:"output,omitempty"`  // set only if a failed check names the operation, to keep the Run small
	Found    bool          `json:"found,omitempty"`   // get, delete: the key existed
	NoSwap   bool          `json:"no_swap,omitempty"` // cas: it was answered, and changed nothing
	Node     string        `json:"node,omitempty"`    // the node that received the last attempt
	Call     time.Duration `json:"call"`
	Return   time.Duration `json:"return"` // when the response arrived or the client gave up
	Outcome  load.Outcome  `json:"outcome"`
	Error    string        `json:"error,omitempty"`
	Index    uint64        `json:"index,omitempty"`    // index of the log entry
	Revision uint64        `json:"revision,omitempty"` // the key's revision: the index of its last write
	Term     uint64        `json:"term,omitempty"`
	Final    bool          `json:"final,omitempty"` // one of the reads that the harness makes at the end

	Transaction string `json:"transaction,omitempty"` // its parts, such as "append x 3, r y [1 2]"
	Statements  string `json:"statements,omitempty"`  // what the client sent for it, one in each line; set like Output
	Expected    string `json:"-"`                     // cas: a quoted value, "revision 7" or "no value"
}

// Line is one line of a log.
type Line struct {
	At    time.Duration `json:"at"`
	From  string        `json:"from"` // a node, "proxy" or "harness"
	Level string        `json:"level,omitempty"`
	Text  string        `json:"text"`
}
