package system

import (
	"cmp"
	"slices"
	"strings"

	"whitewater/internal/network"
)

// Ability is something that a system can do, shows, or promises. A scenario runs only with a system that has the abilities that its steps
// need.
type Ability string

// The abilities. A scenario names them under the key `if` of a step.
const (
	Leader       Ability = "leader"
	Term         Ability = "term"
	Commit       Ability = "commit"
	Peers        Ability = "peer"
	Messages     Ability = "protocol"
	Loss         Ability = "loss"
	Packets      Ability = "packets"
	Proxy        Ability = "proxy"
	ClientFaults Ability = "client_faults"
	Disk         Ability = "disk"
	CheckQuorum  Ability = "check_quorum"
	StableLeader Ability = "stable_leader"
	Snapshots    Ability = "snapshots"
	Receiving    Ability = "receiving"
	Heartbeats   Ability = "heartbeat"
	Applied      Ability = "applied"
	EventLog     Ability = "events"
	Flags        Ability = "flags"
	Upkeep       Ability = "actions"
	Elections    Ability = "elections"
	FixedLeader  Ability = "fixed_leader"
	Groups       Ability = "groups"
	Processes    Ability = "processes"
	Maelstrom    Ability = "maelstrom"
	GoClient     Ability = "go_client"
	Copies       Ability = "copies"
	Services     Ability = "services"
	Majority     Ability = "majority"
	Data         Ability = "data"
	Clients      Ability = "client"
	TestCommands Ability = "tests"
	NoLoad       Ability = "no_load"

	DNS              Ability = "dns"
	DynamicAddresses Ability = "dynamic_addresses"

	SurvivesDamage Ability = "survives.damage"
	// SurvivesFailedSync promises to lose nothing if a sync fails. Linux then drops the pages, although the program can still read them,
	// also after a restart.
	SurvivesFailedSync Ability = "survives.failed_sync"
	// SurvivesLongJumps means that the checks still pass after a wall clock has jumped by days. Every other system has OnlyShortJumps.
	SurvivesLongJumps Ability = "survives.long_jumps"
	OnlyShortJumps    Ability = "only_short_jumps"
)

// The values of System.Survives.
const (
	survivesDamage     = "damage"
	survivesFailedSync = "failed_sync"
	survivesLongJumps  = "long_jumps"
)

const (
	actionPrefix  = "actions."
	rolePrefix    = "roles."
	processPrefix = "processes."
)

// HasRole returns the ability to select the nodes of a role, such as roles.replica, or one node of a service.
func HasRole(name string) Ability { return Ability(rolePrefix + name) }

// IsRole reports whether the ability is one that [HasRole] returns.
func (a Ability) IsRole() bool { return strings.HasPrefix(string(a), rolePrefix) }

// HasProcess returns the ability to act on one process of a node alone, such as processes.sentinel.
func HasProcess(name string) Ability {
	if name == MainProcess || name == OtherProcesses {
		return Processes
	}
	return Ability(processPrefix + name)
}

// IsNamed reports whether [Can], [HasRole] or [HasProcess] returns the ability for a valid name.
func (a Ability) IsNamed() bool {
	kind, name, _ := strings.Cut(string(a), ".")
	return slices.Contains([]string{actionPrefix, rolePrefix, processPrefix}, kind+".") && partName.MatchString(name) || kind+"." == rolePrefix && IsServiceName(name)
}

// Can returns the ability to carry out the action of this name, such as actions.transfer.
func Can(action string) Ability { return Ability(actionPrefix + action) }

// IsAction reports whether [Can] returns the ability for a valid name.
func (a Ability) IsAction() bool {
	name, ok := strings.CutPrefix(string(a), actionPrefix)
	return ok && partName.MatchString(name)
}

// ability says how a system file gives an Ability.
type ability struct {
	name Ability
	what string // completes "SYSTEM does not have …"
	key  string // what to write in a system file
	has  func(*System) bool
}

func abilities() []ability {
	return []ability{
		{Leader, "the leader", "status: leader", (*System).ShowsLeader},
		{Term, "terms", "status: term", (*System).ShowsTerm},
		{Commit, "the commit index", "status: commit", (*System).ShowsCommit},
		{Peers, "nodes that call each other", "peer", (*System).hasPeers},
		{Messages, "messages between nodes that the proxy understands", "protocol: msgpack-rpc", onNetwork(network.Messages)},
		{Loss, "a network that can lose single messages or packets", "protocol: msgpack-rpc, or machines: true", onNetwork(network.Loss)},
		{Packets, "a network whose faults act on packets", "machines: true", onNetwork(network.Packets)},
		{Proxy, "the proxy, for a toxic that does not run on machines", "machines: false", onNetwork(network.Streams)},
		{ClientFaults, "clients that network faults can hit", "ports", (*System).hasClientFaults},
		{Disk, "nodes that keep their data on disk", "volatile: false", func(s *System) bool { return !s.Volatile }},
		{CheckQuorum, "leaders that step down without a majority", "check_quorum", func(s *System) bool { return s.CheckQuorum }},
		{StableLeader, "a leader that stays while it reaches a majority", "stable_leader", func(s *System) bool { return s.StableLeader }},
		{Snapshots, "a setting for the time between snapshots", "snapshots", func(s *System) bool { return len(s.Snapshots) > 0 }},
		{Receiving, "a file that shows a snapshot on its way", "receiving", func(s *System) bool { return s.Receiving != "" }},
		{Heartbeats, "heartbeats that the proxy can count", "heartbeat", func(s *System) bool { return s.Heartbeat.Method != "" }},
		{Applied, "a log of what each node applied", "applied", func(s *System) bool { return cmp.Or(s.Events.File, s.Applied) != "" }},
		{EventLog, "a log of Raft's events", "events", func(s *System) bool { return s.Events.File != "" }},
		{Flags, "flags and planted bugs that a scenario chooses", "flags", func(s *System) bool { return s.Flags }},
		{SurvivesDamage, "a promise to survive damaged files", "survives: [damage]", func(s *System) bool { return slices.Contains(s.Survives, survivesDamage) }},
		{SurvivesFailedSync, "a promise to survive failed syncs", "survives: [failed_sync]", func(s *System) bool { return slices.Contains(s.Survives, survivesFailedSync) }},
		{SurvivesLongJumps, "checks that survive long jumps of the clock", "survives: [long_jumps], or client without tests", (*System).bearsLongJumps},
		{OnlyShortJumps, "checks that a long jump of the clock may break", "tests or no client, without survives: [long_jumps]", func(s *System) bool { return !s.bearsLongJumps() }},
		{Upkeep, "actions such as snapshot or compact", "actions", func(s *System) bool { return len(s.Upkeep()) > 0 }},
		{Elections, "a leader that another node can replace", "no fixed_leader", func(s *System) bool { return s.FixedLeader == "" && (!s.Roles.areServices() || s.ShowsLeader()) }},
		{FixedLeader, "a leader that is never replaced", "fixed_leader", func(s *System) bool { return s.FixedLeader != "" }},
		{Groups, "groups with a leader each", "groups, or status: group", (*System).hasGroups},
		{Processes, "several processes per node", "processes", anyKind(func(s *System) bool { return len(s.Processes) > 0 })},
		{Maelstrom, "nodes that were written for Maelstrom", "client: {driver: maelstrom}", (*System).isMaelstrom},
		{GoClient, "nodes that raftnode's Go client can call", "client: {driver: raftnode}", func(s *System) bool { return s.Client.IsRaftNode() && s.hasClients() }},
		{Copies, "nodes that are all copies of one program", "no services", func(s *System) bool { return !s.Roles.areServices() }},
		{Services, "different services", "roles without nodes", func(s *System) bool { return s.Roles.areServices() }},
		{Majority, "a service of three or more nodes that elect a leader", "status: leader", func(s *System) bool { return !s.Roles.areServices() || s.Voters() >= 3 }},
		{Data, "a service with data that is not spared", "data: true", (*System).hasData},
		{Clients, "built-in clients", "client", (*System).hasClients},
		{TestCommands, "test commands of its own", "tests", (*System).hasTests},
		{DNS, "services that find each other through a name server", "a compose file", (*System).usesDNS},
		{DynamicAddresses, "a service whose address can change", "a compose file that does not fix it by ipv4_address or a placeholder", func(s *System) bool { return len(s.Movable()) > 0 }},
		{NoLoad, "runs without load", "a compose file without client and tests", func(s *System) bool { return !s.hasClients() && !s.hasTests() }},
	}
}

func (s *System) hasPeers() bool {
	if s.Roles.areServices() {
		return s.Nodes > 1 && (s.Network().Has(network.Packets) || len(s.Peer) > 0)
	}
	return len(s.Peer) > 0 || !s.Network().Has(network.Sockets)
}

// hasClientFaults is false if all load comes from within services, where only the faults between nodes reach it.
func (s *System) hasClientFaults() bool {
	return s.Network().Has(network.ClientFaults) && !s.Traits().Piped && (s.hasClients() || s.Tests.Folder != "" || HasSuite(s))
}

// bearsLongJumps needs a promise of an application. Its sessions and keys would rightly expire, and its test commands cannot know why.
// The harness's own workloads do know.
func (s *System) bearsLongJumps() bool {
	return slices.Contains(s.Survives, survivesLongJumps) || (s.hasClients() && !s.hasTests())
}

func (s *System) hasData() bool {
	return !s.Roles.areServices() || slices.ContainsFunc(s.Roles, func(r Role) bool { return r.HasData() && r.IsExposed() })
}

// anyKind turns a question about one kind of node into one about all: see [System.Kinds].
func anyKind(has func(*System) bool) func(*System) bool {
	return func(s *System) bool { return slices.ContainsFunc(s.Kinds(), has) }
}

func onNetwork(wanted network.Abilities) func(*System) bool {
	return func(s *System) bool { return s.Network().Has(wanted) }
}

// Abilities returns all abilities but those with a name: see [Ability.IsNamed].
func Abilities() []Ability {
	var all []Ability
	for _, a := range abilities() {
		all = append(all, a.name)
	}
	return all
}

func (a Ability) definition() ability {
	if name, ok := strings.CutPrefix(string(a), actionPrefix); ok {
		return ability{a, "the action " + name, "actions: " + name, func(s *System) bool { return len(s.Actions[name]) > 0 }}
	}
	if name, ok := strings.CutPrefix(string(a), rolePrefix); ok {
		return ability{a, "the role " + name, "roles: " + name, func(s *System) bool {
			return named(s, name) >= 0 && !nodeName.MatchString(name) || slices.Contains(s.Roles.Names(), name)
		}}
	}
	if name, ok := strings.CutPrefix(string(a), processPrefix); ok {
		return ability{a, "the process " + name, "processes: " + name, anyKind(func(s *System) bool { return len(s.Processes[name].Command) > 0 })}
	}
	if name, ok := strings.CutPrefix(string(a), settingPrefix); ok {
		return ability{a, "the setting " + name, "vary: " + name, func(s *System) bool { return len(s.Vary[name].Args)+len(s.Vary[name].Env)+s.Vary[name].Nodes > 0 }}
	}
	all := abilities()
	if i := slices.IndexFunc(all, func(d ability) bool { return d.name == a }); i >= 0 {
		return all[i]
	}
	return ability{a, "an unknown ability", string(a), func(*System) bool { return false }}
}

// Key returns what a system file must contain to give the ability, such as "status: leader".
func (a Ability) Key() string { return a.definition().key }

// Describe returns words that complete "SYSTEM does not have …".
func (a Ability) Describe() string { return a.definition().what + " (" + a.Key() + ")" }

// DescribeLack is like [Ability.Describe], but names no key that the system's file cannot have.
func DescribeLack(s *System, a Ability) string {
	onlyInSystemFiles := []Ability{Messages, Heartbeats, Applied, EventLog, Flags, FixedLeader, Maelstrom, Copies}
	switch why := s.NeedsMachines(); {
	case a == Proxy && why != "":
		return a.definition().what + " (" + why + ", so choose another fault)"
	case s.Compose && slices.Contains(onlyInSystemFiles, a):
		return a.definition().what + " (not possible with a compose file)"
	}
	return a.Describe()
}

// Has reports whether the system has all of the abilities.
func (s *System) Has(all ...Ability) bool {
	return !slices.ContainsFunc(all, func(a Ability) bool { return !a.definition().has(s) })
}

// LogsRoles reports whether the nodes log each change of their term and role, as raftnode and the node of a lab do.
func (s *System) LogsRoles() bool { return s.Has(EventLog) || (s.Has(Applied) && s.Metrics != "") }
