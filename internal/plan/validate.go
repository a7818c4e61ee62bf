package plan

import (
	"math"
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
	"whitewater/internal/workload"
	"whitewater/pkg/chaos/witness"
	"whitewater/pkg/harness/load"
)

// Limits of a scenario.
const (
	maxKeys      = 10_000
	maxPreload   = 100_000
	maxOps       = 100_000
	maxRate      = 100_000
	maxWeight    = 1000
	maxTxnLength = 1000
	maxWrites    = math.MaxInt32
	maxNote      = 25
	maxSnapshots = 1_000_000
)

var (
	scenarioName = regexp.MustCompile(`^[a-z0-9]+(-[a-z0-9]+)*$`)
	flagName     = regexp.MustCompile(`^[a-z]+(-[a-z]+)*$`)
	// reservedFlags are set by package cluster.
	reservedFlags = []string{"id", "peers", "local", "rpc-listen", "http-listen", "http-advertise", "data-dir", "cluster-id", "event-log", "mutant", "join", "bootstrap", "rpc-advertise"}
)

func (s *Plan) validate(v stage.Value) {
	if !scenarioName.MatchString(s.Name) {
		v.At("name").Wrong("%q: use lower-case words joined by dashes, such as leader-kill", s.Name)
	}
	if s.Part != "" {
		yamlfile.OneOf(v.At("part").Value, "part of the lab", s.Part, []string{"2A", "2B", "2C", "2D"})
	}
	for i, note := range s.Notes {
		v.At("notes", i).Between(note, 1, maxNote)
	}
	validateAbilities(v.At("needs"), s.Requires)
	s.Cluster.validate(v.At("cluster"))
	s.Cluster.validateInstruments(v.At("cluster", "instruments"))
	if s.Cluster.Mutant != "" && s.ExpectFail == nil {
		v.At("cluster", "mutant").Wrong("a planted bug needs expect_fail with the checks that must catch it")
	}
	if s.BestEffort && s.KeepGoing {
		v.At("best_effort").Wrong("skips the steps that keep_going records as failures: remove one of the two keys")
	}
	s.Load.validate(v.At("load"))
	v.File.Nodes, v.File.Spares = s.Cluster.Nodes, s.Cluster.Spares
	(&timeline{seeds: map[string]int{}}).validate(v.At("timeline"), s.Timeline)
	if s.Load.SharedClient && s.namesClients() {
		v.At("load", "shared_client").Wrong("no fault can hit the shared client: remove the key, or the faults that name clients")
	}
	s.Expect.validate(v.At("expect"), s.Load.Off || slices.Contains(s.Requires, string(system.TestCommands)) || slices.Contains(s.Requires, string(system.NoLoad)))
	if s.ExpectFail != nil {
		s.ExpectFail.validate(v.At("expect_fail"))
	}
}

func (c ClusterSpec) validate(v stage.Value) {
	if at := v.At("nodes"); at.Given() {
		at.Between(c.Nodes, 1, system.MaxSwitchedNodes) // Missing knows the limit of each system
	}
	v.At("snapshots").Between(c.Snapshots, 0, maxSnapshots)
	v.At("spares").Between(c.Spares, 0, max(0, system.MaxSwitchedNodes-max(c.Nodes, 1)))
	for flag := range c.Flags {
		if !flagName.MatchString(flag) {
			v.At("flags", flag).Wrong("%q is not a flag of a node: write it without dashes in front", flag)
		} else if slices.Contains(reservedFlags, flag) {
			v.At("flags", flag).Wrong("the harness sets --%s itself: leave it out", flag)
		}
	}
}

func (l LoadSpec) validate(v stage.Value) {
	if l.Workload != "" {
		yamlfile.OneOf(v.At("workload").Value, "workload", l.Workload, workload.Names())
	}
	v.At("clients").Between(l.Clients, 0, stage.MaxClients)
	v.At("keys").Between(l.Keys, 0, maxKeys)
	v.At("preload").Between(l.Preload, 0, maxPreload)
	v.At("ops_per_key").Between(l.OpsPerKey, 0, maxOps)
	v.At("ops_per_client").Between(l.OpsPerClient, 0, maxOps)
	v.At("readers").Between(l.Readers, 0, stage.MaxClients)
	if err := l.Data.Validate(); err != nil {
		v.At("data").Wrong("%v", err)
	}
	if !(l.Skew >= 0 && l.Skew <= 1) {
		v.At("skew").Wrong("%v: must be from 0 to 1", l.Skew)
	}
	if l.Bursts > 0 && l.Rate == 0 {
		v.At("bursts").Wrong("needs a rate: without one, the clients never wait")
	}
	v.At("max_txn_length").Between(l.MaxTxnLength, 0, maxTxnLength)
	v.At("max_writes_per_key").Between(l.MaxWritesPerKey, 0, maxWrites)
	if !(l.Rate >= 0 && l.Rate <= maxRate) {
		v.At("rate").Wrong("%v: must be from 0 (no limit) to %v operations per second", l.Rate, maxRate)
	}
	validateKinds(v.At("mix"), l.Mix, maxWeight)
	total := 0
	for _, weight := range l.Mix {
		total += weight
	}
	if len(l.Mix) > 0 && total <= 0 {
		v.At("mix").Wrong("all weights are 0: give one kind of operation a positive weight")
	}
}

func (e Expect) validate(v stage.Value, noClients bool) {
	if len(e.OK) == 0 && !noClients {
		v.Wrong("ok is missing: set a minimum number of operations, such as ok: {get: 50}")
	}
	validateKinds(v.At("ok"), e.OK, 1<<30)
	if !(e.Availability >= 0 && e.Availability <= 1) {
		v.At("availability").Wrong("%v: must be from 0 to 1", e.Availability)
	}
	if e.Latency > 0 && e.Availability == 0 {
		v.At("latency").Wrong("needs the share of requests that must be so fast: add one, such as availability: 0.99")
	}
	if b := e.Elections; b != nil && (b.Min < 0 || b.Max != nil && *b.Max < b.Min) {
		v.At("elections").Wrong("must be 0 ≤ min ≤ max")
	}
}

// validateKinds checks that each key is a kind of operation, and that each number is in [0, most].
func validateKinds(v stage.Value, numbers map[string]int, most int) {
	for kind, n := range numbers {
		yamlfile.OneOf(v.At(kind).Value, "kind of operation", load.Kind(kind), workload.Kinds())
		v.At(kind).Between(n, 0, most)
	}
}

// Names of findings about the course of a run, beside those of package check.
const (
	FindStart    = "start"
	FindRecovery = "recovery"
	FindTimeline = "timeline"
	FindOutage   = "write-outage"
	FindExit     = "node-exit"
	FindOutput   = "node-output"
	FindRestart  = "node-restart"
	FindCommand  = "test-command"
	FindHealthy  = "healthy"
	FindFailover = "failover"

	FindAssertions = "assertions"
	FindMetrics    = "metrics"
)

// OfTimeline reports whether a finding is the failure of a step.
func OfTimeline(f check.Finding) bool { return f.Check == FindTimeline || f.Place.Step != "" }

// FailingChecks returns the names that are allowed in [ExpectFail.Checks].
func FailingChecks() []string { return check.Rows().Failing() }

func (x ExpectFail) validate(v stage.Value) {
	known := FailingChecks()
	if len(x.Checks) == 0 {
		v.Wrong("checks is missing: list checks; at least one of them must fail. Choose from %s", strings.Join(known, ", "))
	}
	for i, name := range x.Checks {
		yamlfile.OneOf(v.At("checks", i).Value, "check", name, known)
	}
	if x.Witness != "" {
		yamlfile.OneOf(v.At("witness").Value, "rule of the witness", x.Witness, witness.Rules())
	}
}
