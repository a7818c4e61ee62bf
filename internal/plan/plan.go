package plan

import (
	"strings"

	"whitewater/internal/base/yamlfile"
	"whitewater/pkg/harness/load"
)

// Plan is one scenario: a cluster, its load, what is done to it, and what must hold.
type Plan struct {
	Name        string         `yaml:"name"` // lower-case words joined by dashes
	Description string         `yaml:"description"`
	Part        string         `yaml:"part"`  // for a test from the course's lab: its part, 2A to 2D
	Notes       []int          `yaml:"notes"` // numbers of the related notes in scenarios/lab/notes.md
	Cluster     ClusterSpec    `yaml:"cluster"`
	Requires    yamlfile.Words `yaml:"needs"`        // abilities that a system must have, besides those that the steps need
	CheckQuorum bool           `yaml:"check_quorum"` // a leader must step down while it cannot reach a majority
	// CheckHeartbeats makes more than ten heartbeats a second a failure. A system that writes Raft's events is always held to that.
	CheckHeartbeats bool `yaml:"check_heartbeats"`
	// Failover makes the scenario general: its times suit a system with this failover time, and are stretched for a slower one. A general
	// scenario holds a system only to what the system's file promises. With 0, the times are the scenario's own demands.
	Failover   yamlfile.Duration `yaml:"failover"`
	Load       LoadSpec          `yaml:"load"`
	Timeline   []Step            `yaml:"timeline"`
	KeepGoing  bool              `yaml:"keep_going"`  // a step that fails is recorded, and the later steps still run
	BestEffort bool              `yaml:"best_effort"` // a step that cannot be carried out in its time is skipped, and the first failure ends the run
	Expect     Expect            `yaml:"expect"`
	ExpectFail *ExpectFail       `yaml:"expect_fail"` // set: one of these checks must fail

	source []byte
}

// Source returns the text of the file; nil for a plan that was built in code.
func (s *Plan) Source() []byte { return s.source }

// Summary returns the first sentence of the description, without its full stop. If Part is set and that sentence is only the name of the
// lab's test, Summary adds the second sentence.
func (s *Plan) Summary() string {
	what, rest, _ := strings.Cut(strings.Join(strings.Fields(s.Description), " "), ". ")
	if s.Part != "" && !strings.Contains(what, " ") {
		sentence, _, _ := strings.Cut(rest, ". ")
		what += ": " + sentence
	}
	return strings.TrimSuffix(what, ".")
}

// ClusterSpec is the cluster to start.
type ClusterSpec struct {
	Nodes  int               `yaml:"nodes"`  // the first members: n1, n2, …; 0: as many as the system file says
	Spares int               `yaml:"spares"` // further nodes, which do not run until a `start` step
	Flags  map[string]string `yaml:"flags"`  // flags of the nodes, without leading dashes
	// Snapshots is the number of entries between two snapshots of a node; 0: its default.
	Snapshots int    `yaml:"snapshots"`
	Mutant    string `yaml:"mutant"` // the planted bug that the nodes run with
	// Vary names settings of the system file that the nodes run with.
	Vary yamlfile.Words `yaml:"vary"`
	// Instruments are those that the nodes run under even if no step needs them.
	Instruments yamlfile.Words `yaml:"instruments"`
	// TrueTime keeps the system's longest_timeout from putting the nodes under the tracer.
	TrueTime bool `yaml:"true_time"`
	// ExactSkips lets the system's longest_timeout pass without a stride, however long that takes.
	ExactSkips bool `yaml:"exact_skips"`
}

// LoadSpec is the load. Zero values are the defaults of package load.
type LoadSpec struct {
	Off            bool              `yaml:"off"` // clients do nothing
	Clients        int               `yaml:"clients"`
	Keys           int               `yaml:"keys"`            // keys of each type (register, append-only) in use at a time
	Rate           float64           `yaml:"rate"`            // operations per second of all clients together; 0: no limit
	Mix            map[string]int    `yaml:"mix"`             // weight by kind of operation
	RequestTimeout yamlfile.Duration `yaml:"request_timeout"` // time limit of one attempt
	Deadline       yamlfile.Duration `yaml:"deadline"`        // an operation is not retried after this time
	Workload       string            `yaml:"workload"`        // "": the default of the system
	Template       string            `yaml:"template"`        // the subfolder of the system's tests whose commands run; "": any one

	Data         load.Data         `yaml:"data"`           // sizes and bytes of keys and values
	Skew         float64           `yaml:"skew"`           // the share of operations that go to one hot key
	Preload      int               `yaml:"preload"`        // keys that are written first, and read at the end
	OpsPerKey    int               `yaml:"ops_per_key"`    // operations after which a new key replaces an old one
	OpsPerClient int               `yaml:"ops_per_client"` // operations after which a new client replaces an old one
	Readers      int               `yaml:"readers"`        // clients that only read, each from one node
	Bursts       yamlfile.Duration `yaml:"bursts"`         // the operations of each such period are all due at its beginning

	// SharedClient makes all clients call raftnode through one value of its Go client.
	SharedClient bool `yaml:"shared_client"`

	// LikeJepsen makes each client stay with one node and make one attempt for each operation, at random moments.
	LikeJepsen      bool              `yaml:"like_jepsen"`
	MaxTxnLength    int               `yaml:"max_txn_length"`     // the most parts of a transaction, in Maelstrom's workloads
	MaxWritesPerKey int               `yaml:"max_writes_per_key"` // the writes after which these replace a key
	Settle          yamlfile.Duration `yaml:"settle"`             // the time without clients and faults before the final reads
}

// Expect is what must hold besides the built-in checks.
type Expect struct {
	OK        map[string]int    `yaml:"ok"`        // minimum number of acknowledged operations by kind; with fewer the run is unknown
	Elections *Bounds           `yaml:"elections"` // leaders elected after the first one
	Recovery  yamlfile.Duration `yaml:"recovery"`  // time for every node to catch up after the timeline; default 10s
	// Availability is the share of all requests that must succeed, from 0 to 1.
	Availability float64 `yaml:"availability"`
	// Latency is the time after which a request no longer counts as a success for Availability; 0: no limit.
	Latency yamlfile.Duration `yaml:"latency"`
	// LongestOutage is how long a service may serve none of its requests; 0: no limit.
	LongestOutage yamlfile.Duration `yaml:"longest_outage"`
}

// Bounds are inclusive.
type Bounds struct {
	Min int  `yaml:"min"` // with fewer the run is unknown
	Max *int `yaml:"max"` // with more it fails
}

// ExpectFail inverts the verdict: the run passes if one of the checks fails.
type ExpectFail struct {
	Checks  []string          `yaml:"checks"`
	Saying  string            `yaml:"saying"`  // text that the summary of the failure must contain; "": any failure counts
	Witness string            `yaml:"witness"` // a rule of the proxy's witness that must be violated, too
	Within  yamlfile.Duration `yaml:"within"`  // time limit from the start of the load to the failure; 0: any time
}
