package scenario

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"whitewater/pkg/chaos/witness"
	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/load"
	"whitewater/pkg/harness/yamlfile"
)

// Scenario is one scenario file.
type Scenario struct {
	Name        string      `yaml:"name"` // lower-case words joined by dashes
	Description string      `yaml:"description"`
	Part        string      `yaml:"part"`  // for a test from the course's lab: its part, 2A to 2D
	Notes       []int       `yaml:"notes"` // numbers of the related notes in scenarios/lab/notes.md
	Cluster     ClusterSpec `yaml:"cluster"`
	CheckQuorum bool        `yaml:"check_quorum"` // a leader must step down while it cannot reach a majority
	Load        LoadSpec    `yaml:"load"`
	Timeline    []Step      `yaml:"timeline"`
	Expect      Expect      `yaml:"expect"`
	ExpectFail  *ExpectFail `yaml:"expect_fail"` // set: one of these checks must fail

	source []byte
}

// Source returns the text of the file.
func (s *Scenario) Source() []byte { return s.source }

// Summary returns the first sentence of the description, without its full stop. If Part is set and that sentence is only the name of the
// lab's test, Summary adds the second sentence.
func (s *Scenario) Summary() string {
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
	Flags  map[string]string `yaml:"flags"`  // flags of raftnode, without leading dashes
	// Snapshots is the number of entries between two snapshots of a node; 0: its default.
	Snapshots int    `yaml:"snapshots"`
	Mutant    string `yaml:"mutant"` // the planted bug that the nodes run with
}

// LoadSpec is the load. Zero values are the defaults of package load.
type LoadSpec struct {
	Off            bool           `yaml:"off"` // clients do nothing
	Clients        int            `yaml:"clients"`
	Keys           int            `yaml:"keys"`            // keys of each type (register, append-only) in use at a time
	Rate           float64        `yaml:"rate"`            // operations per second of all clients together; 0: no limit
	Mix            map[string]int `yaml:"mix"`             // weight by kind of operation
	RequestTimeout Duration       `yaml:"request_timeout"` // time limit of one attempt
	Deadline       Duration       `yaml:"deadline"`        // an operation is not retried after this time
}

// Expect is what must hold besides the built-in checks.
type Expect struct {
	OK        map[string]int `yaml:"ok"`        // minimum number of acknowledged operations by kind; with fewer the run is unknown
	Elections *Bounds        `yaml:"elections"` // leaders elected after the first one
	Recovery  Duration       `yaml:"recovery"`  // time for every node to catch up after the timeline; default 10s
}

// Bounds are inclusive.
type Bounds struct {
	Min int  `yaml:"min"` // with fewer the run is unknown
	Max *int `yaml:"max"` // with more it fails
}

// ExpectFail inverts the verdict: the run passes if one of the checks fails.
type ExpectFail struct {
	Checks  []string `yaml:"checks"`
	Saying  string   `yaml:"saying"`  // text that the summary of the failure must contain; "": any failure counts
	Witness string   `yaml:"witness"` // a rule of the proxy's witness that must be violated, too
	Within  Duration `yaml:"within"`  // time limit from the start of the load to the failure; 0: any time
}

// Duration is a time.Duration written like 500ms or 2s.
type Duration = yamlfile.Duration

func milliseconds(d Duration) float64 { return float64(d) / float64(time.Millisecond) }

// Limits of a scenario.
const (
	maxNodes     = 9
	maxClients   = 256
	maxKeys      = 10_000
	maxRate      = 100_000
	maxWeight    = 1000
	maxNote      = 25
	maxSnapshots = 1_000_000
)

var (
	scenarioName = regexp.MustCompile(`^[a-z0-9]+(-[a-z0-9]+)*$`)
	flagName     = regexp.MustCompile(`^[a-z]+(-[a-z]+)*$`)
	// reservedFlags are set by package cluster.
	reservedFlags = []string{"id", "peers", "local", "rpc-listen", "http-listen", "http-advertise", "data-dir", "cluster-id", "event-log", "mutant", "join", "bootstrap", "rpc-advertise"}
)

func (s *Scenario) validate(v value) {
	if !scenarioName.MatchString(s.Name) {
		v.at("name").Wrong("%q: use lower-case words joined by dashes, such as leader-kill", s.Name)
	}
	if s.Part != "" {
		yamlfile.OneOf(v.at("part").Value, "part of the lab", s.Part, []string{"2A", "2B", "2C", "2D"})
	}
	for i, note := range s.Notes {
		v.at("notes", i).Between(note, 1, maxNote)
	}
	s.Cluster.validate(v.at("cluster"))
	if s.Cluster.Mutant != "" && s.ExpectFail == nil {
		v.at("cluster", "mutant").Wrong("a planted bug needs expect_fail with the checks that must catch it")
	}
	s.Load.validate(v.at("load"))
	for i := range s.Timeline {
		s.Timeline[i].validate(v.at("timeline", i), i)
	}
	s.Expect.validate(v.at("expect"))
	if s.ExpectFail != nil {
		s.ExpectFail.validate(v.at("expect_fail"))
	}
}

func (c ClusterSpec) validate(v value) {
	if at := v.at("nodes"); at.Given() {
		at.Between(c.Nodes, 1, maxNodes)
	}
	v.at("snapshots").Between(c.Snapshots, 0, maxSnapshots)
	v.at("spares").Between(c.Spares, 0, maxNodes-min(max(c.Nodes, 1), maxNodes))
	for flag := range c.Flags {
		if !flagName.MatchString(flag) {
			v.at("flags", flag).Wrong("%q is not a flag of raftnode: write it without dashes in front", flag)
		} else if slices.Contains(reservedFlags, flag) {
			v.at("flags", flag).Wrong("the harness sets --%s itself: leave it out", flag)
		}
	}
}

func (l LoadSpec) validate(v value) {
	v.at("clients").Between(l.Clients, 0, maxClients)
	v.at("keys").Between(l.Keys, 0, maxKeys)
	if !(l.Rate >= 0 && l.Rate <= maxRate) {
		v.at("rate").Wrong("%v: must be from 0 (no limit) to %v operations per second", l.Rate, maxRate)
	}
	v.at("mix").kinds(l.Mix, maxWeight)
	total := 0
	for _, weight := range l.Mix {
		total += weight
	}
	if len(l.Mix) > 0 && total <= 0 {
		v.at("mix").Wrong("all weights are 0: give one kind of operation a positive weight")
	}
}

func (e Expect) validate(v value) {
	if len(e.OK) == 0 && !v.file.scenario.Load.Off {
		v.Wrong("ok is missing: set a minimum number of operations, such as ok: {get: 50}")
	}
	v.at("ok").kinds(e.OK, 1<<30)
	if b := e.Elections; b != nil && (b.Min < 0 || b.Max != nil && *b.Max < b.Min) {
		v.at("elections").Wrong("must be 0 ≤ min ≤ max")
	}
}

// kinds checks that each key is a kind of operation, and that each number is in [0, most].
func (v value) kinds(numbers map[string]int, most int) {
	for kind, n := range numbers {
		yamlfile.OneOf(v.at(kind).Value, "kind of operation", load.Kind(kind), slices.Concat(load.Kinds(), load.KeylessKinds()))
		v.at(kind).Between(n, 0, most)
	}
}

// FailingChecks returns the names that are allowed in [ExpectFail.Checks].
func FailingChecks() []string {
	known := []string{findTimeline, findOutage, findExit}
	for _, c := range append(check.All(), check.Keyless()...) {
		known = append(known, c.Name)
	}
	return known
}

func (x ExpectFail) validate(v value) {
	known := FailingChecks()
	if len(x.Checks) == 0 {
		v.Wrong("checks is missing: list checks; at least one of them must fail. Choose from %s", strings.Join(known, ", "))
	}
	for i, name := range x.Checks {
		yamlfile.OneOf(v.at("checks", i).Value, "check", name, known)
	}
	if x.Witness != "" {
		yamlfile.OneOf(v.at("witness").Value, "rule of the witness", x.Witness, witness.Rules())
	}
}
