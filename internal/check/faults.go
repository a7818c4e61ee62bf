package check

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"whitewater/internal/base/methodname"
	requests "whitewater/internal/network/request"
	"whitewater/pkg/harness/record"
)

// Kinds of faults that the checks distinguish. Any other kind makes calls over its Links unreliable.
const (
	FaultPartition = "partition" // Links are cut
	FaultKill      = "kill"      // Nodes are down
	FaultPower     = "power"     // Nodes are down and have lost unsynced data
	FaultStop      = "stop"      // Nodes are down after a clean stop
	FaultRestart   = "restart"   // Nodes are down
	FaultPause     = "pause"     // Nodes are stopped with SIGSTOP
	FaultDisk      = "disk"      // Nodes have a slow, faulty or full disk; a leader among them need not commit
	FaultDamage    = "damage"    // Nodes have a damaged file, and need not work
	FaultClock     = "clock"     // Nodes have a wrong wall clock
	FaultDrift     = "drift"     // Nodes have clocks that run at Rate
	FaultFailpoint = "failpoint" // Target is a point in the program, and Then says what happened to Nodes there
	FaultReaddress = "readdress" // Nodes are down, and get other addresses
	FaultDNS       = "dns"       // Nodes get late or wrong answers from the name server
	FaultRequest   = "request"   // one request over Links, or its reply, has gone wrong
)

// What a failpoint can do, besides FaultKill and FaultPower.
const (
	ThenStall = "stall" // a call hangs, and perhaps the whole node
	ThenError = "error" // a call has failed, so the node may exit
)

// Directions of a partition.
const (
	DirectionBoth    = "both"    // requests and replies are lost; "" means the same
	DirectionCall    = "call"    // like DirectionBoth, but calls in the opposite direction still work
	DirectionPackets = "packets" // on a link {a, b}, everything that a sends to b is lost, both requests and replies
)

// Fault is one fault and the time in which it was active.
type Fault struct {
	Name   string   `json:"name"`
	Kind   string   `json:"kind"`
	Target string   `json:"target,omitempty"` // as the scenario names it: "leader", "minority", "n2"
	Nodes  []string `json:"nodes,omitempty"`  // the nodes of the target
	Then   string   `json:"then,omitempty"`   // failpoints only
	Rate   float64  `json:"rate,omitempty"`   // drifts only: the nodes' seconds in one true second

	From      int64       `json:"from"`
	To        int64       `json:"to,omitempty"`        // 0: until the end of the run
	Links     [][2]string `json:"links,omitempty"`     // affected links as {caller, callee}
	Direction string      `json:"direction,omitempty"` // partitions only: one of the Direction constants

	Effect    map[string]float64 `json:"effect,omitempty"`     // measured effects by name: frames dropped, leader changes, …
	MinEffect map[string]float64 `json:"min_effect,omitempty"` // with a smaller Effect, the run is unknown
	Bypassed  bool               `json:"bypassed,omitempty"`   // the nodes had a way around this fault of links

	// How says how a toxic, a preset or a trigger disturbed the network, as in "a delay of 50 ms". Older folders lack it.
	How string `json:"how,omitempty"`

	// UnseenMethod is set if the fault selects a method that no message of the run had until the fault ended.
	UnseenMethod *methodname.Miss `json:"unseen_method,omitempty"`

	// Request is the one at which the fault acted. A kill or a pause can have one, too.
	Request *requests.Hit `json:"request,omitempty"`

	Details []string `json:"details,omitempty"` // what exactly it did, one line each
	Outages []Outage `json:"outages,omitempty"`

	// Erred has, for each node of a disk fault that has ended, when its first call failed or was lost; 0: none did. Releases up to
	// 6b66484d did not record it.
	Erred map[string]int64 `json:"erred,omitempty"`

	Files []FileChange `json:"files,omitempty"` // each also has a line in Details
}

// FileChange is what a power loss did to one file.
type FileChange struct {
	Node   string `json:"node"`
	File   string `json:"file"` // in the node's data directory
	Change string `json:"change"`
}

// String returns the change as a line of Fault.Details.
func (c FileChange) String() string { return c.Node + " " + c.File + ": " + c.Change }

// OtherDetails returns the Details that are not in Files.
func (f Fault) OtherDetails() []string {
	return slices.DeleteFunc(slices.Clone(f.Details), func(line string) bool {
		return slices.ContainsFunc(f.Files, func(c FileChange) bool { return c.String() == line })
	})
}

// Outage is the time in which one node of a fault cannot answer. It is shorter than the fault, which begins before it acts, and lasts
// until all its nodes are ready again.
type Outage struct {
	Node string `json:"node"`
	From int64  `json:"from"`         // the fault was complete
	To   int64  `json:"to,omitempty"` // the node was about to be started or continued; 0: not while the fault lasted

	Sign   string `json:"sign,omitempty"` // what the harness itself saw the node do in that time, as in "accepted a connection"
	SignAt int64  `json:"sign_at,omitempty"`
}

// String returns the fault as in "kill crash of leader (n1)".
func (f Fault) String() string {
	s := f.Kind
	if f.Name != "" && f.Name != f.Kind {
		s += " " + f.Name
	}
	if f.Target != "" {
		s += " of " + f.Target
	}
	if len(f.Nodes) > 0 && !slices.Equal(f.Nodes, []string{f.Target}) {
		s += " (" + strings.Join(f.Nodes, " ") + ")"
	}
	return s
}

// End returns To, or the largest time if the fault never ended.
func (f Fault) End() int64 {
	if f.To == 0 {
		return math.MaxInt64
	}
	return f.To
}

// Kills reports whether the fault ends the processes of its nodes.
func (f Fault) Kills() bool {
	kind := cmp.Or(f.Then, f.Kind)
	return kind == FaultKill || kind == FaultPower || kind == FaultStop || kind == FaultRestart || kind == FaultReaddress
}

// HampersDisk reports whether file operations of the fault's nodes may hang or fail.
func (f Fault) HampersDisk() bool {
	return f.Kind == FaultDisk || f.Then == ThenStall || f.Then == ThenError
}

// HitsClients reports whether the fault acts on a link of the clients. That they get no answer is then no fault of the system.
func (f Fault) HitsClients() bool { return slices.ContainsFunc(f.Links, hasClients) }

// BetweenNodes reports whether the fault acts on a link between two nodes.
func (f Fault) BetweenNodes() bool {
	return slices.ContainsFunc(f.Links, func(link [2]string) bool { return !hasClients(link) })
}

func hasClients(link [2]string) bool { return slices.Contains(link[:], record.Clients) }

// Affects reports whether a node belongs to the target of a fault.
func (f Fault) Affects(node string) bool {
	return f.Target == node && len(f.Nodes) == 0 || slices.Contains(f.Nodes, node)
}

// ActiveFaults names the faults that were active at a moment, for a finding.
func (r *Run) ActiveFaults(mono int64) string {
	if r.OnlyMetrics {
		return "faults are not known"
	}
	var names []string
	for _, f := range r.Faults {
		if f.From <= mono && mono < f.End() {
			names = append(names, f.String())
		}
	}
	if len(names) == 0 {
		return "no fault active"
	}
	return "during " + strings.Join(names, ", ")
}

// HadEffect reports whether the fault had all the effect that its step demands.
func (f Fault) HadEffect() bool {
	for name, least := range f.MinEffect {
		if f.Effect[name] < least {
			return false
		}
	}
	return !f.Bypassed
}
